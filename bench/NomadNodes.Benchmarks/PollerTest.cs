using System.Diagnostics;
using System.Globalization;

namespace NomadNodes.Benchmarks;

/// <summary>A test in <c>bench/poller</c>, which runs in its own process with a fixture of this repository.</summary>
/// <param name="language">The name of the language in the table.</param>
/// <param name="prepare">Builds the test, and returns its command.</param>
internal sealed class PollerTest(string language, Func<Task<string[]>> prepare)
{
    private static readonly string Root = FindRoot();

    private readonly Lazy<Task<string[]>> _command = new(prepare);

    internal static PollerTest Python { get; } =
        new("Python", () => Task.FromResult<string[]>(["pytest", "-qs", "-p", "pytest_nomadnodes", "-p", "no:cacheprovider"]));

    internal static PollerTest Go { get; } = new("Go", BuildGoAsync);

    internal static PollerTest JavaScript { get; } = new("JavaScript", () => Task.FromResult<string[]>(["node", "poller.mjs"]));

    internal string Language => language;

    /// <summary>Runs the test under <c>exec</c> of a published program.</summary>
    /// <param name="folder">The folder of the program.</param>
    /// <param name="span">The time that the test lets pass on the cluster's clock.</param>
    /// <param name="options">Further options of <c>exec</c>.</param>
    internal async Task<(string Output, TimeSpan Elapsed)> RunAsync(string folder, TimeSpan span, params string[] options)
    {
        string[] arguments = ["exec", "--Seed=empty", "--Log:Level=off", .. options, "--", .. await _command.Value];
        var command = new ProcessStartInfo(Path.Combine(folder, "nomadnodes"), arguments);
        command.Environment["POLLER_SECONDS"] = span.TotalSeconds.ToString(CultureInfo.InvariantCulture);
        command.Environment["PYTHONPATH"] = Path.Combine(Root, "fixtures", "python");
        var start = Stopwatch.GetTimestamp();
        return (await ReadOutputAsync(command), Stopwatch.GetElapsedTime(start));
    }

    private static async Task<string[]> BuildGoAsync()
    {
        // build/bubble-check.sh installs this Go if the one on the PATH is too old.
        var installed = Path.Combine(Root, "artifacts", "go", "bin", "go");
        var binary = Path.Combine(Root, "artifacts", "bench", "poller.test");
        var command = new ProcessStartInfo(File.Exists(installed) ? installed : "go", ["test", "-c", "-o", binary]);
        command.Environment["CGO_ENABLED"] = "0";
        await ReadOutputAsync(command);
        return [binary];
    }

    private static async Task<string> ReadOutputAsync(ProcessStartInfo command)
    {
        command.WorkingDirectory = Path.Combine(Root, "bench", "poller");
        command.RedirectStandardOutput = command.RedirectStandardError = true;
        using var process = Process.Start(command)!;
        var output = string.Concat(await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync()));
        await process.WaitForExitAsync();
        return process.ExitCode == 0
            ? output
            : throw new InvalidOperationException($"{command.FileName} failed. The tests need pytest, Node.js and Go 1.25.\n{output}");
    }

    private static string FindRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "NomadNodes.sln")))
        {
            folder = folder.Parent ?? throw new InvalidOperationException("The benchmark must run in its repository.");
        }

        return folder.FullName;
    }
}
