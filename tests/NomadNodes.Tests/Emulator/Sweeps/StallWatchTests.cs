using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Tests.Emulator;

public sealed class StallWatchTests
{
    [Theory]
    [InlineData("request", "Use Run.")]
    [InlineData("timer", "Use Run.")]
    [InlineData("retries", "Use Run.")]
    [InlineData("request steps hold", "End the hold before the request to Nomad.")]
    [InlineData("", null)]
    [InlineData("request steps", null)]
    [InlineData("request advances", null)]
    [InlineData("timer over", null)]
    [InlineData("timer steps hold", null)]
    public void Run_Stalls_IfTheServiceWaitsForAClockThatStandsStill(string facts, string? advice)
    {
        var watch = new StallWatch(TimeSpan.FromSeconds(5), "Use Run.");

        var verdicts = Enumerable.Range(0, 11).Select(look => watch.Judge(LookAt(look))).ToList();

        Assert.All(verdicts[..^1], Assert.Null);
        Assert.Equal(advice, verdicts[^1]?.Split(". ")[^1]);

        RunLook LookAt(int look)
        {
            var waiting = Has("request") ? 1 : 0;
            var course = new FailureCourse(Has("advances") ? look : 0, !Has("over"), Has("retries") ? look : 0, waiting, waiting);
            return new(new SweepView([], null, [], [], Has("steps") ? look : 0, "") { Course = course }, Has("timer"), Has("hold"));
        }

        bool Has(string fact) => facts.Split(' ').Contains(fact);
    }
}
