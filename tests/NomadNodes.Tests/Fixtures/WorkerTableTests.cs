using System.Text.RegularExpressions;
using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Fixtures;

/// <summary>
/// Sweeps right and wrong workers in Python and Go, with the options that the guide advises. Each worker must start exactly one backup.
/// The variable STYLE gives it its bug and its kind of pause.
/// </summary>
[Trait("Level", "Landing")]
public sealed class WorkerTableTests
{
    private static readonly Row[] OnTheClock = [new("right", "errors,lost", Failed: ""), new("repeats", "lost", Failed: "lost")];

    private static readonly Row[] InRealTime =
    [
        new("real", "errors", Failed: ""),
        new("real", "slow,election", Failed: ""),
        new("real repeats", "slow", Failed: "slow"),
        new("real gives-up", "error,errors", Failed: "errors"),
    ];

    [ToolsFact("pytest", "go", "env")]
    public Task OnTheClock_OnlyTheWrongWorkersFail() => SweepGroupsAsync(OnTheClock.Chunk(1));

    /// <summary>These rows mostly wait, so they run together.</summary>
    [ToolsFact("pytest", "go", "env")]
    [Trait("Level", "Release")]
    public Task InRealTime_OnlyTheWrongWorkersFail() => SweepGroupsAsync([InRealTime]);

    private static async Task SweepGroupsAsync(IEnumerable<Row[]> groups)
    {
        using var directory = new AgentDirectory();
        TestData.CopyGoFixtureTo(Path.Combine(directory.Path, "nomadtest"));
        File.Copy(Repository.PathOf("samples/python/pytest.ini"), Path.Combine(directory.Path, "pytest.ini"));
        TestData.CopyTo(directory.Path, "workers");
        await File.WriteAllTextAsync(Path.Combine(directory.Path, "go.mod"), "module backup\n\ngo 1.19\n");
        var build = await RunAsync(directory, "go", "test", "-c", "-vet=off", "-o", "backup.exe");
        Assert.True(build.Code == 0, build.Output);

        foreach (var rows in groups)
        {
            await Task.WhenAll(rows.SelectMany(_ => new[] { "pytest", "./backup.exe" }, (row, test) => SweepAsync(directory, row, test)));
        }
    }

    private static async Task SweepAsync(AgentDirectory directory, Row row, string test)
    {
        string[] time = InRealTime.Contains(row) ? ["--real-time"] : [];
        string[] options = ["--sweep", .. time, "--failures", row.Swept, "--Seed", "empty"];

        var (code, output) = await RunAsync(directory, [.. directory.Program, "exec", .. options, "--", "env", $"STYLE={row.Style}", test]);

        var failed = Regex.Match(output, @"1 run failed:\s+WRITE \S+#1:(\S+)\s+Injected").Groups[1].Value;
        Assert.True(failed == row.Failed && (code == 0) == (failed.Length == 0), $"{test}, {row}:\n{output}");
    }

    private static Task<(int Code, string Output)> RunAsync(AgentDirectory directory, params string[] command) =>
        Command.RunAsync(Command.TestRunnerLimit, directory.Path, UserEnvironment.WithProgram(), command);

    private sealed record Row(string Style, string Swept, string Failed);
}
