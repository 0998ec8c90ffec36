using static NomadNodes.Testing.Tests.SweepKit;

namespace NomadNodes.Testing.Tests;

/// <summary>In each round, a service makes a node ineligible for 20 s. The test expects an eligible node after the first round.</summary>
public sealed class RoundTests
{
    private const string Point = "WRITE /v1/node/:id/eligibility#2";

    [Theory]
    [InlineData(SweepFailures.Lost, 0, 10)]
    [InlineData(SweepFailures.Lost, 0, 5)]
    // No clean run has a second round, but the restart causes one.
    [InlineData(SweepFailures.CrashAfter, 5, 60)]
    public async Task CorrectService_Passes(string failure, int firstMinute, int periodInMinutes)
    {
        var service = new Rounds(firstMinute * Minute, periodInMinutes * Minute);

        var result = await NomadSweep.RunAsync(service.TestAsync, o => o.Only = $"{Point}:{failure}");

        Assert.Contains("the test's result depends on when it ends", result.ToString(), StringComparison.Ordinal);
        Assert.Matches($"{Point}:{failure}: .*Assert.Equal", result.ToString());
    }

    [Fact]
    public async Task Point_GetsEachFailure_AtAnyDepth()
    {
        var result = await NomadSweep.RunAsync(
            new Rounds(TimeSpan.Zero, 60 * Minute).TestAsync, o => (o.Only, o.Depth, o.Failures) = (Point, 1, ["lag", "lost"]));

        Assert.Equal([$"{Point}:lag", $"{Point}:lost"], result.Passed);
    }

    [Fact]
    public async Task LateRetry_ThatLeavesTheNodeIneligible_Fails()
    {
        var service = new Rounds(TimeSpan.Zero, 60 * Minute) { RetriesWrongly = true };

        var error = await FailAsync(service.TestAsync, o => o.Only = $"{Point}:lost");

        Assert.Contains("ineligible", error.Message, StringComparison.Ordinal);
    }

    private sealed class Rounds(TimeSpan first, TimeSpan period)
    {
        /// <summary>Gets whether the service repeats only the first write of a round, five minutes after the second has failed.</summary>
        public bool RetriesWrongly { get; init; }

        public async Task TestAsync(SweepRun run)
        {
            var (nomad, time) = (run.Nomad, run.Nomad.Clock.Provider);
            var node = await nomad.Nodes.AddAsync();
            using var http = nomad.CreateClient();
            run.StartService(WorkAsync);

            await nomad.Clock.RunUntilAsync(run.Service, async () => (await nomad.Requests.ListAsync()).Count >= 2);

            Assert.Equal("eligible", (await nomad.Nodes.GetAsync(node.ID)).SchedulingEligibility);

            async Task WorkAsync(CancellationToken stop)
            {
                await Task.Delay(first, time, stop);
                using var timer = new PeriodicTimer(period, time);
                do
                {
                    await MarkAsync("ineligible", stop);
                    await Task.Delay(TimeSpan.FromSeconds(20), time, stop);
                    if (await Record.ExceptionAsync(() => MarkAsync("eligible", stop)) is not null)
                    {
                        await Task.Delay(RetriesWrongly ? 5 * Minute : TimeSpan.FromSeconds(5), time, stop);
                        await MarkAsync(RetriesWrongly ? "ineligible" : "eligible", stop);
                    }
                }
                while (await timer.WaitForNextTickAsync(stop));
            }

            Task MarkAsync(string value, CancellationToken stop) =>
                http.PostAsJsonAsync($"/v1/node/{node.ID}/eligibility", new { Eligibility = value }, stop);
        }
    }
}
