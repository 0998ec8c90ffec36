using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Architecture;

/// <summary>build/test-report.py, from which .ci/run takes its verdict on dotnet test.</summary>
[Trait("Level", "Landing")]
public sealed class TestReportTests : IDisposable
{
    private readonly AgentDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [ToolsFact("python3")]
    public async Task Counts_TakeASkippedTestForFailed()
    {
        await SaveAsync("one", new("A", "Passed", "00:00:01"), new("A", "NotExecuted", "00:00:00"));
        await SaveAsync("two", new("B", "Passed", "00:00:01"), new("B", "Failed", "00:00:01"), new("B", "Passed", "00:00:01"));

        Assert.Equal(["3 2"], await RunAsync("counts"));
    }

    [ToolsFact("python3")]
    public async Task Slowest_AreTenClasses_ByTheSumOfTheirTests()
    {
        await SaveAsync("one", [.. Enumerable.Range(10, 12).Select(seconds => new Result($"C{seconds}", "Passed", $"00:00:{seconds}"))]);
        await SaveAsync("two", new("C10", "Passed", "01:01:00.25"), new("C11", "Passed", "00:00:20"));

        var lines = await RunAsync("slowest");

        Assert.Equal(10, lines.Length);
        Assert.Equal(["3670 s  C10", "31 s  C11", "21 s  C21"], lines[..3]);
    }

    private Task SaveAsync(string name, params Result[] results) => File.WriteAllTextAsync(PathOf(name), $"""
        <TestRun xmlns="http://microsoft.com/schemas/VisualStudio/TeamTest/2010">
          <Results>{string.Concat(results.Select((result, id) => result.Outcome(id)))}</Results>
          <TestDefinitions>{string.Concat(results.Select((result, id) => result.Definition(id)))}</TestDefinitions>
        </TestRun>
        """);

    private string PathOf(string report) => Path.Combine(_directory.Path, $"{report}.trx");

    private async Task<string[]> RunAsync(string command)
    {
        var script = Repository.PathOf("build", "test-report.py");
        var (code, output) = await Command.RunAsync(_directory.Path, [], "python3", script, command, ".");

        Assert.True(code == 0, output);
        return output.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
    }

    private sealed record Result(string Class, string End, string Duration)
    {
        public string Outcome(int id) => $"""<UnitTestResult testId="{id}" outcome="{End}" duration="{Duration}" />""";

        public string Definition(int id) => $"""<UnitTest id="{id}"><TestMethod className="{Class}" /></UnitTest>""";
    }
}
