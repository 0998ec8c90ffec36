using System.Diagnostics;
using System.Reflection;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Processes;

/// <summary>
/// The program that tests start as a process. It is compiled ahead, so it starts faster than the build. The first test that needs it
/// publishes it, unless PUBLISHED_SERVER names the folder of a published program.
/// </summary>
internal static class PublishedProgram
{
    private static readonly Lazy<string> Published = new(
        () => Environment.GetEnvironmentVariable("PUBLISHED_SERVER") is { Length: > 0 } folder ? folder : Publish());

    public static string Dotnet => Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet";

    /// <summary>Gets the folder that <c>dotnet publish</c> made.</summary>
    public static string Folder => Published.Value;

    /// <summary>Gets the variable with which the executable finds the runtime of the tests outside of its default folder.</summary>
    public static IReadOnlyDictionary<string, string> RuntimeEnvironment { get; } =
        Path.GetDirectoryName(Dotnet) is { Length: > 0 } root ? new Dictionary<string, string> { ["DOTNET_ROOT"] = root } : [];

    /// <summary>Uses the libraries that were built for the tests, so that nothing large is built again.</summary>
    private static string Publish()
    {
        var folder = Repository.PathOf("artifacts", "published");
        var configuration = typeof(PublishedProgram).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()!.Configuration;
        // A build server would outlive the command, and keep its output open.
        var start = new ProcessStartInfo(Dotnet, [
            "publish", Repository.PathOf("src", "NomadNodes.Agent"), "-c", configuration, "-o", folder, "--no-restore",
            "--disable-build-servers", "-v", "quiet", "-p:BuildProjectReferences=false",
        ])
        {
            RedirectStandardOutput = true,
        };
        using var publish = Process.Start(start)!;
        var output = publish.StandardOutput.ReadToEnd();
        publish.WaitForExit();
        Assert.True(publish.ExitCode == 0, $"dotnet publish failed:\n{output}");
        return folder;
    }
}
