using System.Diagnostics;

namespace NomadNodes.Tests.Support;

/// <summary>Runs a program as its user would.</summary>
internal static class Command
{
    /// <summary>
    /// The limit for a test runner or a sweep. The first run of Go compiles its standard library, and on a busy machine, a sweep can take
    /// more than five minutes.
    /// </summary>
    internal static readonly TimeSpan TestRunnerLimit = TimeSpan.FromMinutes(15);

    /// <param name="folder">Where it runs.</param>
    /// <param name="environment">The variables that the user sets. Requests to this machine never use a proxy.</param>
    /// <param name="command">The program, looked for on PATH, and its arguments.</param>
    internal static Task<(int Code, string Output)> RunAsync(
        string folder, IEnumerable<KeyValuePair<string, string>> environment, params string[] command) =>
        RunAsync(Timeouts.Long, folder, environment, command);

    internal static async Task<(int Code, string Output)> RunAsync(
        TimeSpan limit, string folder, IEnumerable<KeyValuePair<string, string>> environment, params string[] command)
    {
        // A shell makes one stream, in the order in which things were said. Without one, the errors come last.
        var line = OperatingSystem.IsWindows() ? command : ["sh", "-c", "exec \"$@\" 2>&1", "sh", .. command];
        var start = new ProcessStartInfo(line[0], line[1..])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (name, value) in environment)
        {
            start.Environment[name] = value;
        }

        start.Environment["NO_PROXY"] = start.Environment["no_proxy"] = "127.0.0.1";
        using var process = new ChildProcess(start);
        using var timeout = new CancellationTokenSource(limit);
        try
        {
            var streams = await Task.WhenAll(
                process.StandardOutput.ReadToEndAsync(timeout.Token), process.StandardError.ReadToEndAsync(timeout.Token));
            await process.WaitForExitAsync(timeout.Token);
            return (process.ExitCode, string.Concat(streams));
        }
        catch (OperationCanceledException error)
        {
            process.Kill(entireProcessTree: true);
            throw new TimeoutException($"The command has not ended within {limit}: {string.Join(' ', command)}", error);
        }
    }
}
