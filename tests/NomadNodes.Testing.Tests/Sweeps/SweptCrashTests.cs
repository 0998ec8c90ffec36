using static NomadNodes.Testing.Tests.SweepKit;

namespace NomadNodes.Testing.Tests;

public sealed class SweptCrashTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Crash_StartsTheServiceAgainAfter20Seconds_AndItsShutdownRepairsNothing(bool inOtherCluster)
    {
        List<TimeSpan> starts = [];

        await NomadSweep.RunAsync(
            async run =>
            {
                await using var other = inOtherCluster ? await run.Nomad.Clusters.CreateAsync("other") : null;
                var nomad = other ?? run.Nomad;
                var time = nomad.Clock.Provider;
                using var http = nomad.CreateClient();
                run.StartService(stop =>
                {
                    starts.Add(time.GetUtcNow().TimeOfDay);
                    return starts.Count == 1 ? RepairInThreeWaysAsync(http, time, stop) : Task.CompletedTask;
                });
                await nomad.Clock.RunAsync(run.Service);

                Assert.Null(await nomad.Pools.FindOrNullAsync("web"));
                Assert.Equal(4, await nomad.Requests.CountAsync(new RequestFilter { Route = "/v1/node/pools" }));
            },
            o => o.Only = $"{Write}:crash-before");

        Assert.Equal([TimeSpan.Zero, TimeSpan.FromSeconds(20)], starts);
    }

    [Fact]
    public async Task ServiceThatIgnoresItsCancellation_FailsTheRun()
    {
        var error = await FailAsync(
            async run =>
            {
                var time = run.Nomad.Clock.Provider;
                using var http = run.Nomad.CreateClient();
                run.StartService(stop =>
                    Task.WhenAll(AddPoolAsync(http, time, stop), Task.Delay(60 * Minute, time, CancellationToken.None)));
                await run.Nomad.Clock.RunForAsync(10 * Minute);
            },
            o => o.Only = $"{Write}:crash-after");

        Assert.Contains("1 failed", error.Message);
        Assert.Contains("The crashed service has not ended, so it was not started again.", error.Message);
    }

    [Fact]
    public async Task ConditionThatUsesAClient_WaitsForTheRestart()
    {
        var result = await NomadSweep.RunAsync(
            async run =>
            {
                using var http = run.Nomad.CreateClient();
                run.StartService(stop => AddPoolAsync(http, run.Nomad.Clock.Provider, stop));
                await run.Nomad.Clock.RunUntilAsync(async () => (await http.GetAsync("/v1/node/pool/web")).IsSuccessStatusCode);
            },
            o => o.Only = $"{Write}:crash-before");

        Assert.Single(result.Passed);
    }

    [Fact]
    public async Task Crash_WithoutAService_SaysWhatItNeeds()
    {
        var error = await FailAsync(
            async run =>
            {
                using var http = run.Nomad.CreateClient();
                await http.PutAsJsonAsync("/v1/node/pools", new { Name = "web" }, run.CancellationToken);
            },
            o => o.Only = $"{Write}:crash-before");

        Assert.Contains("Start it with StartService.", error.Message);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task DeclaredPoint_FindsASecondLaunch(bool sendsToken)
    {
        async Task TestAsync(SweepRun run)
        {
            using var http = run.Nomad.CreateClient();
            var (launches, isStored) = (0, false);
            run.StartService(async stop =>
            {
                if (!isStored && !(sendsToken && launches > 0))
                {
                    launches++;
                    await run.Nomad.CrashPointAsync("after the launch", stop);
                }

                isStored = true;
                await AddPoolAsync(http, run.Nomad.Clock.Provider, stop);
            });
            await run.Nomad.Clock.RunAsync(run.Service);
            Assert.Equal(1, launches);
        }

        static void Configure(SweepOptions options) => options.Failures = [SweepFailures.CrashAfter];

        if (sendsToken)
        {
            var result = await NomadSweep.RunAsync(TestAsync, Configure);
            Assert.Equal(["POINT after the launch#1:crash-after", $"{Write}:crash-after"], result.Passed);
        }
        else
        {
            Assert.Contains("At POINT after the launch#1, 1 run failed:", (await FailAsync(TestAsync, Configure)).Message);
        }
    }

    [Fact]
    public async Task DeclaredPoint_WithoutStartService_DoesNothing()
    {
        var result = await NomadSweep.RunAsync(
            async run =>
            {
                using var http = run.Nomad.CreateClient();
                await run.Nomad.CrashPointAsync("after the launch");
                await run.Nomad.Clock.RunAsync(AddPoolAsync(http, run.Nomad.Clock.Provider, run.CancellationToken));
            },
            o => o.Failures = [SweepFailures.Error, SweepFailures.CrashAfter]);

        Assert.Equal([$"{Write}:error"], result.Passed);
    }

    private static async Task RepairInThreeWaysAsync(HttpClient http, TimeProvider time, CancellationToken stop)
    {
        stop.Register(() => RepairAsync(TimeSpan.Zero).Wait());
        try
        {
            await AddPoolAsync(http, time, stop);
        }
        finally
        {
            _ = RepairAsync(TimeSpan.FromSeconds(19));
            await RepairAsync(TimeSpan.Zero);
        }

        async Task RepairAsync(TimeSpan after)
        {
            await Task.Delay(after, time, CancellationToken.None);
            await http.PutAsJsonAsync("/v1/node/pools", new { Name = "web" }, CancellationToken.None);
        }
    }
}
