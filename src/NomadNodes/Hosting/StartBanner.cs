using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes;

/// <summary>The text that the program prints after the start of the server.</summary>
internal static class StartBanner
{
    public static string Of(ServerApp app)
    {
        var settings = app.Settings;
        var lines = new List<string>
        {
            $"NomadNodes {ProductVersion.Text} answers at {app.ClientAddress.ToString().TrimEnd('/')}",
            $"  data     {DescribeData(app)}",
            $"  nodes    {app.ClientAddress}v1/nodes",
            $"  control  {DescribeControl(app)}",
            settings.Control.Access is not ControlAccess.Off
                ? $"  browser  {app.ClientAddress}_emulator/ui/ shows the cluster"
                : $"  browser  {app.ClientAddress} has a link to the API description",
            $"  edition  {settings.Edition.ToString().ToLowerInvariant()}, ACLs {(settings.Acl.Enabled ? "on" : "off")}",
        };
        if (app.Address != app.ClientAddress)
        {
            lines.Add($"  listens  on all addresses of this machine ({app.Address.Host})");
        }

        if (TlsFolder.Of(settings) is { } files)
        {
            lines.AddRange(files.ClientVariables(app.ClientAddress)
                .Select((variable, index) => $"  {(index == 0 ? "clients" : ""),-7}  {variable.Key}={variable.Value}"));
        }

        var version = EmulatedVersion.Parse(settings.NomadVersion);
        if (version is { Api: not ApiVersion.Default })
        {
            lines.Add($"  version  Nomad {version.Label} for nodes, node pools and scheduling, and in part for jobs and event streams");
        }

        if (version is { HasLinuxJson: false } && !version.Api.Has(VersionRules.LinuxHasTheJsonOfOtherSystems))
        {
            lines.Add("  JSON     as Nomad for macOS and Windows sends it, with more nulls than on Linux");
        }

        if (FindWarning(settings) is { } warning)
        {
            lines.Add($"  WARNING  {warning}");
        }

        return string.Join(Environment.NewLine, lines.Select(PrintableText.Escape));
    }

    /// <summary>Returns a warning if the settings make a cluster look protected although it is not, or null.</summary>
    internal static string? FindWarning(ServerSettings settings) =>
        settings is { Acl.Enabled: true, Control: { Access: ControlAccess.Any, Token: "" } }
            ? "ACLs do not apply to /_emulator, so every client can read the management token there. Set Control:Token to prevent that."
            : null;

    private static string DescribeData(ServerApp app)
    {
        var settings = app.Settings;
        var nodes = app.NodeCount == 1 ? "1 node" : $"{app.NodeCount} nodes";
        var seed = settings.Seed == SeedFiles.Demo ? "the demo fleet" : $"the seed {settings.Seed}";
        if (settings.Data.Directory.Length == 0)
        {
            return $"{nodes} from {seed}, in memory only";
        }

        var directory = Shorten(settings.Data.Directory);
        if (app.IsFromSeed)
        {
            return $"{nodes} from {seed}, stored in {directory}";
        }

        var reset = settings.Control.Access is ControlAccess.Off ? "" : $"; POST /_emulator/reset restores {seed}";
        return $"{nodes} from {directory} (stored earlier{reset})";
    }

    // A path inside the current directory is shown as a relative path.
    private static string Shorten(string directory)
    {
        var full = Path.GetFullPath(directory);
        var relative = Path.GetRelativePath(Environment.CurrentDirectory, full);
        return relative == full || relative.StartsWith("..", StringComparison.Ordinal) ? full
            : relative == "." ? relative : $".{Path.DirectorySeparatorChar}{relative}";
    }

    private static string DescribeControl(ServerApp app)
    {
        var control = app.Settings.Control;
        var token = control.Token.Length > 0 ? ", with X-Emulator-Token" : "";
        var reached = app.Address == app.ClientAddress ? "this address" : "this port";
        return control.Access switch
        {
            ControlAccess.Off => "off",
            ControlAccess.Any => $"{app.ClientAddress}_emulator (open to ANY machine that reaches {reached}{token})",
            _ => $"{app.ClientAddress}_emulator (for this machine only{token})",
        };
    }
}
