using NomadNodes.Cli.Exec;

namespace NomadNodes.Tests.Program.Scripts;

public sealed class SleepArgumentsTests
{
    [Theory]
    [InlineData("0", 0.0)]
    [InlineData("90", 90.0)]
    [InlineData(".5", 0.5)]
    [InlineData("1e2s", 100.0)]
    [InlineData("1d 2h 1.5m 4", 93_694.0)]
    [InlineData("-- +3", 3.0)]
    [InlineData("", null)]
    [InlineData("--", null)]
    [InlineData("-1", null)]
    [InlineData("5 m", null)]
    [InlineData("1m30s", null)]
    [InlineData("infinity", null)]
    [InlineData("nan", null)]
    [InlineData("1e300d", null)]
    public void Parse_AddsTheSpans_OrLeavesThemToTheSystem(string arguments, double? seconds) =>
        Assert.Equal(seconds, SleepArguments.Parse(arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries))?.TotalSeconds);
}
