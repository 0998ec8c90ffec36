using System.Diagnostics;
using System.Reflection;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

/// <summary>
/// The published program in artifacts/published, also under the name <c>nomad</c>. It uses the libraries that were built for the tests, so
/// that nothing large is compiled again.
/// </summary>
public sealed class PublishedAgent : IAsyncLifetime
{
    /// <summary>Of the tests that share it.</summary>
    internal const string Collection = "published agent";

    private readonly DirectoryInfo _links = Directory.CreateTempSubdirectory("nomadnodes-link-");

    /// <summary>What `dotnet publish` made.</summary>
    internal static string Folder { get; } = Repository.PathOf("artifacts", "published");

    /// <summary>Where its processes find the runtime that runs the tests, if that is not in the place that every program knows.</summary>
    internal static IReadOnlyDictionary<string, string> RuntimeEnvironment { get; } =
        Path.GetDirectoryName(Dotnet) is { Length: > 0 } root ? new Dictionary<string, string> { ["DOTNET_ROOT"] = root } : [];

    public async Task InitializeAsync()
    {
        // Servers of the build that outlive it would keep its output open, and the wait for it with them.
        var start = new ProcessStartInfo(Dotnet, [
            "publish", Project, "-c", Configuration, "-o", Folder, "--no-restore",
            "--disable-build-servers", "-v", "quiet", "-p:BuildProjectReferences=false",
        ])
        {
            RedirectStandardOutput = true,
        };
        using var publish = Process.Start(start)!;
        var output = await publish.StandardOutput.ReadToEndAsync();
        await publish.WaitForExitAsync();
        Assert.True(publish.ExitCode == 0, $"dotnet publish failed:\n{output}");
        var program = Path.Combine(Folder, Executable.FileName("nomadnodes"));
        if (OperatingSystem.IsWindows())
        {
            File.Copy(program, Nomad, overwrite: true);
        }
        else
        {
            File.CreateSymbolicLink(Nomad, program);
        }
    }

    public Task DisposeAsync()
    {
        _links.Delete(recursive: true);
        return Task.CompletedTask;
    }

    /// <summary>A directory whose processes are started as <c>nomad</c>, with no other configuration than Nomad's.</summary>
    internal AgentDirectory CreateDirectory()
    {
        var directory = new AgentDirectory { Program = [Nomad] };
        directory.Environment.Remove("NOMADNODES_Http__Port");
        foreach (var (name, value) in RuntimeEnvironment)
        {
            directory.Environment[name] = value;
        }

        return directory;
    }

    // Ordinary users of Windows cannot create links, and a copy finds the libraries only beside it.
    private string Nomad => Path.Combine(OperatingSystem.IsWindows() ? Folder : _links.FullName, Executable.FileName("nomad"));

    private static string Dotnet => Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";

    private static string Configuration =>
        typeof(PublishedAgent).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()!.Configuration;

    private static string Project => Repository.PathOf("src", "NomadNodes.Agent");
}
