using NomadNodes.Emulator;

namespace NomadNodes.Tests.Emulator;

public sealed class SweepReportTests
{
    [Fact]
    public void StoppedSweep_SaysHowFarItCame_AndListsTenRunsThatTestedNothing()
    {
        var points = Enumerable.Range(1, 15).Select(n => new PointView($"GET /v1/nodes#{n}", [$"GET /v1/nodes#{n}:error"]));
        var report = new SweepReport([.. points], new SweepSetup(new SweepTerms(run => run, "")));

        foreach (var run in report.Runs.Take(12))
        {
            report.Add(run, new SweepOutcome(Error: null, new SweepView([], run, Injections: [], Clocks: [], Steps: 0, Story: "")));
        }

        var text = report.ToString().ReplaceLineEndings("\n");
        Assert.StartsWith("The sweep was stopped after 12 of 15 runs: 0 failed, 0 passed, 12 not reached.", text, StringComparison.Ordinal);
        Assert.EndsWith("  GET /v1/nodes#10:error\n  and 2 more", text, StringComparison.Ordinal);
    }
}
