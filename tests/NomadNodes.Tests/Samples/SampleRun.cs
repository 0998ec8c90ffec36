using System.Diagnostics;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Samples;

/// <summary>Runs a program of a sample as its user would.</summary>
internal static class SampleRun
{
    /// <param name="folder">Where it runs.</param>
    /// <param name="environment">The variables that the user sets. Requests to this machine never use a proxy.</param>
    /// <param name="command">The program, looked for on PATH, and its arguments.</param>
    internal static async Task<(int Code, string Output)> RunAsync(
        string folder, IEnumerable<KeyValuePair<string, string>> environment, params string[] command)
    {
        // One stream, in the order in which things were said.
        var start = new ProcessStartInfo("sh", ["-c", "exec \"$@\" 2>&1", "sh", .. command])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
        };
        foreach (var (name, value) in environment)
        {
            start.Environment[name] = value;
        }

        start.Environment["NO_PROXY"] = start.Environment["no_proxy"] = "127.0.0.1";
        using var process = Process.Start(start)!;
        using var timeout = new CancellationTokenSource(Timeouts.Long);
        var output = await process.StandardOutput.ReadToEndAsync(timeout.Token);
        await process.WaitForExitAsync(timeout.Token);
        return (process.ExitCode, output);
    }
}
