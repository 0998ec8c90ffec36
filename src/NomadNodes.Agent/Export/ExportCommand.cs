using System.Security.Authentication;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace NomadNodes.Cli.Export;

/// <summary>
/// Runs <c>nomadnodes export --from URL</c>, which reads a cluster over its public API and writes a seed. The exit code is 0, or 1 with the
/// reason on standard error.
/// </summary>
internal static class ExportCommand
{
    public const string Name = "export";

    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static Task<int> RunAsync(string[] args) =>
        RunAsync(args, Environment.GetEnvironmentVariable, TimeProvider.System, Console.Out, Console.Error);

    /// <summary>Runs the command.</summary>
    /// <param name="args">The arguments after the name of the command.</param>
    /// <param name="environment">
    /// Reads Nomad's environment variables, such as NOMAD_ADDR, NOMAD_TOKEN, NOMAD_REGION and NOMAD_CACERT.
    /// </param>
    /// <param name="time">Measures the pauses before retries, and the remaining time of drains.</param>
    /// <param name="output">Receives the seed, unless it is written to a file.</param>
    /// <param name="errors">Receives a summary of the export, or the error.</param>
    public static Task<int> RunAsync(
        string[] args, Func<string, string?> environment, TimeProvider time, TextWriter output, TextWriter errors)
    {
        var command = new ExportCommandLine();
        command.SetAction((parsed, _) => ExportAsync(() => command.Read(parsed, environment), time, output, errors));
        return CommandLine.RunAsync(command, args, output, errors);
    }

    private static async Task<int> ExportAsync(Func<ExportOptions> readOptions, TimeProvider time, TextWriter output, TextWriter errors)
    {
        try
        {
            var options = readOptions();
            using var cluster = new RemoteCluster(options, time);
            var seed = await new SeedReader(cluster, options, time).ReadAsync();
            var text = seed.Document.ToJsonString(Indented) + "\n";
            if (options.Output.Length == 0)
            {
                await output.WriteAsync(text);
            }
            else
            {
                await File.WriteAllTextAsync(options.Output, text);
            }

            await errors.WriteEscapedLineAsync(seed.Summary);
            return 0;
        }
        catch (Exception error) when (error is ExportException or AuthenticationException or IOException or UnauthorizedAccessException)
        {
            await errors.WriteEscapedLineAsync(error.Message);
            return 1;
        }
    }
}

/// <summary>The exception that is thrown when the export fails. The message is for the user.</summary>
internal sealed class ExportException(string message) : Exception(message);
