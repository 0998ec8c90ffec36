using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using NomadNodes.Settings;
using static NomadNodes.Testing.Tests.SweepKit;

namespace NomadNodes.Testing.Tests;

public sealed class NomadSweepTests
{
    private const string ReadError = "GET /v1/nodes#1:error";

    [Fact]
    public async Task Runs_HaveTheSameIds_AndNoCrashWithoutAService()
    {
        ConcurrentBag<string> ids = [];
        List<string> progress = [];

        var result = await NomadSweep.RunAsync(
            async run =>
            {
                ids.Add((await run.Nomad.Nodes.AddAsync()).ID);
                using var http = run.Nomad.CreateClient();
                await run.Nomad.Clock.RunAsync(AddPoolAsync(http, run.Nomad.Clock.Provider, default));
                await run.Nomad.Pools.GetAsync("web");
            },
            o => o.Progress = progress.Add);

        Assert.Equal(["error", "errors", "lost", "slow", "election", "no-quorum", "lag"], result.Passed.Select(run => run.Split(':')[1]));
        Assert.Single(ids.Distinct());
        Assert.Equal(7, progress.Count);
        Assert.StartsWith("The sweep has passed. 7 runs at 1 point: 0 failed, 7 passed, 0 not reached.", result.ToString());
    }

    [Fact]
    public async Task ExceptionOfAHost_FailsItsRun_AndTheReportTellsTheStory()
    {
        var error = await FailAsync(
            async run =>
            {
                using var http = run.Nomad.CreateClient();
                run.StartService(() => HostOf(new Worker(async stop => await http.GetStringAsync("/v1/nodes", stop))));
                await run.Nomad.Clock.RunForAsync(Minute);
            },
            o => o.Failures = [SweepFailures.Error, SweepFailures.Errors, SweepFailures.Lag]);

        // The host logs the exception at the same time as the run ends.
        var withoutLog = Regex.Replace(error.Message, "(?s)  The service has logged:.*(?=To repeat)", "");
        Assert.Equal(
            """
            The sweep has failed. 3 runs at 1 point: 2 failed, 1 passed, 0 not reached.
            Timeouts and retries in real time were not tested. To test them, use the option RealTime.

            At GET /v1/nodes#1, 2 runs failed:
              GET /v1/nodes#1:error
              GET /v1/nodes#1:errors
            Injected at 00:00:00, at GET /v1/nodes: the response was 500.
              The service has failed: Response status code does not indicate success: 500 (Internal Server Error).
              The journal has recorded 1 request in all.
              Reads that got an error:
                request 1: GET /v1/nodes: 500 Internal Server Error
              The exception is HttpRequestException at PLACE.
              These requests have failed, with Nomad 2.0:
                at 00:00:00: request 1: GET /v1/nodes: 500 Internal Server Error (fault rule sweep-error)
              A sweep has injected these failures:
                at 00:00:00: the fault rule sweep-error was applied to /v1/nodes
            To repeat this run alone: NomadSweep.RunAsync(…, o => o.Only = "GET /v1/nodes#1:error")
            """.ReplaceLineEndings(),
            Regex.Replace(withoutLog, @"(?<=Exception at ).*NomadSweepTests\.cs:line \d+", "PLACE"));
        Assert.IsType<HttpRequestException>(error.GetBaseException());
    }

    [Theory]
    [InlineData("settle", false, false)]
    [InlineData("advance", false, true)]
    [InlineData("run", false, true)]
    [InlineData("settle", true, false)]
    [InlineData("advance", true, true)]
    [InlineData("run", true, true)]
    public async Task CancelledRequest_FailsTheRun_OnlyIfTimePassesAfterIt(string call, bool inOtherCluster, bool passesTime)
    {
        var error = await Record.ExceptionAsync(() => NomadSweep.RunAsync(
            async run =>
            {
                await using var nomad = inOtherCluster ? await run.Nomad.Clusters.CreateAsync("other") : run.Nomad;
                using (var http = nomad.CreateClient())
                {
                    run.StartService(stop => http.GetAsync("/v1/nodes?index=1000", stop));
                    await nomad.Clock.RunForAsync(Minute);
                }

                await Record.ExceptionAsync(() => run.Service);
                await (call switch
                {
                    "settle" => nomad.Clock.SettleAsync(),
                    "advance" => nomad.Clock.AdvanceAsync(Minute),
                    _ => nomad.Clock.RunForAsync(Minute),
                });
            },
            o => o.Only = "WATCH /v1/nodes#1:lag"));

        Assert.Equal(passesTime, error?.Message.Contains("The service has failed", StringComparison.Ordinal) is true);
        Assert.Equal(passesTime, error is not null);
    }

    [Fact]
    public async Task RunThatPassesWhenRepeated_IsMarked_AndStillFails()
    {
        var failures = 0;

        var error = await FailAsync(
            async run =>
            {
                await ReadAsync(run);
                Assert.False(run.Name is not null && failures++ == 0);
            },
            o => o.Failures = [SweepFailures.Error]);

        Assert.Contains($"{ReadError} (passed when it was repeated)", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task PointThatIsNotReached_IsCounted_AndHasNotPassed()
    {
        var result = await NomadSweep.RunAsync(
            async run =>
            {
                await ReadAsync(run);
                await (run.Name is null ? ReadAsync(run) : Task.CompletedTask);
            },
            o => (o.Failures, o.Depth, o.RequireAll) = ([SweepFailures.Error], 2, false));

        Assert.Equal([ReadError], result.Passed);
        Assert.Equal(["GET /v1/nodes#2:error"], result.NotReached);
        var alone = await FailAsync(ReadAsync, o => o.Only = "GET /v1/jobs#1:error");
        Assert.Contains("1 not reached", alone.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task RunThatHangs_IsAFinding()
    {
        var error = await FailAsync(
            run => Task.Delay(Timeout.Infinite, run.CancellationToken),
            o => (o.Only, o.RunTimeout) = (ReadError, TimeSpan.FromSeconds(0.1)));

        Assert.Contains("The run hangs: it has not ended within 0.1 s of real time.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sweep_ThatCannotGiveAVerdict_Fails()
    {
        (Func<SweepRun, Task> Test, Action<SweepOptions>? Configure, string Expected)[] cases =
        [
            (_ => throw new InvalidOperationException("broken"), null, "The clean run has failed"),
            (run => run.Nomad.Nodes.ListAsync(), null, "The sweep has no point"),
            (ReadAsync, o => o.Failures = [SweepFailures.Lost], "The sweep has no run"),
            (ReadAsync, null, "The sweep cannot begin, because the clean run took no step"),
        ];

        foreach (var (test, configure, expected) in cases)
        {
            Assert.StartsWith(expected, (await FailAsync(test, configure)).Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task FailureOutsideARunOfTheClock_IsNotTested_AndTheReportNamesTheMethods()
    {
        var result = await NomadSweep.RunAsync(
            async run =>
            {
                await ReadAsync(run);
                await run.Nomad.Clock.RunAsync(Task.CompletedTask);
            },
            o => (o.Failures, o.RequireAll) = ([SweepFailures.Error, SweepFailures.NoQuorum], false));

        Assert.Equal([ReadError], result.Passed);
        Assert.Equal(["GET /v1/nodes#1:no-quorum"], result.NotTested);
        Assert.Contains("nothing moves that clock. Let the service work inside Clock.RunAsync", result.ToString());
    }

    [Fact]
    public async Task TestThatCannotWait_IsNotTested_AlsoAlone()
    {
        string[] failures = [SweepFailures.Error, SweepFailures.Lost];

        var result = await NomadSweep.RunAsync(TestAsync, o => (o.Failures, o.RequireAll) = (failures, false));
        var required = await FailAsync(TestAsync, o => o.Failures = failures);
        var alone = await FailAsync(TestAsync, o => o.Only = $"{Write}:lost");

        Assert.Equal([$"{Write}:lost"], result.NotTested);
        Assert.Contains("0 failed, 1 passed, 0 not reached, 1 not tested.", required.Message);
        Assert.Contains("not reached or not tested, use RequireAll = false.", required.Message);
        Assert.Contains("0 failed, 0 passed, 0 not reached, 1 not tested.", alone.Message);
        Assert.Contains("even the clean run then fails: too late", alone.Message);

        static async Task TestAsync(SweepRun run)
        {
            var time = run.Nomad.Clock.Provider;
            using var http = run.Nomad.CreateClient();
            run.StartService(stop => Task.WhenAll(AddPoolAsync(http, time, stop), Task.Delay(TimeSpan.FromHours(1), time, stop)));
            await run.Nomad.Clock.RunUntilAsync(async () => await run.Nomad.Pools.FindOrNullAsync("web") is not null);
            Assert.True(time.GetUtcNow().TimeOfDay < Minute, "too late");
        }
    }

    [Fact]
    public async Task SecondCluster_TellsItsStory_AndEndsWithItsRun()
    {
        NomadServer? other = null;

        var error = await FailAsync(
            async run =>
            {
                other = await run.Nomad.Clusters.CreateAsync("other");
                using var http = other.CreateClient();
                await http.GetStringAsync("/v1/nodes");
            },
            o => o.Only = ReadError);

        Assert.Contains("request 1: GET /v1/nodes: 500", error.Message);
        Assert.Matches(@"The exception is HttpRequestException at .*NomadSweepTests\.cs:line \d+\.", error.Message);
        Assert.True(other!.Link.IsEnded);
    }

    [Fact]
    public async Task WrongOption_IsRejected()
    {
        Action<SweepOptions>[] mistakes =
        [
            o => o.Server.Clock = ClockMode.Real, o => o.Failures = ["eror"], o => o.Failures = [], o => o.Depth = 0,
            o => o.ParallelRuns = 0, o => o.RunTimeout = TimeSpan.Zero, o => o.Only = "lost",
        ];

        foreach (var mistake in mistakes)
        {
            await Assert.ThrowsAnyAsync<ArgumentException>(() => NomadSweep.RunAsync(ReadAsync, mistake));
        }
    }

    [Fact]
    public async Task Runs_HaveSeparateDataDirectories_AndCanRestartWithAcls()
    {
        var directory = Directory.CreateTempSubdirectory();

        var result = await NomadSweep.RunAsync(
            async run =>
            {
                Assert.Empty(await run.Nomad.Nodes.ListAsync());
                await run.Nomad.Nodes.AddAsync();
                using var http = run.Nomad.CreateClient();
                run.StartService(stop => AddPoolAsync(http, run.Nomad.Clock.Provider, stop));
                // The server restarts while the service pauses before its retry, or is down.
                await run.Nomad.Clock.RunForAsync(TimeSpan.FromSeconds(10));
                await run.Nomad.RestartAsync();
                await run.Nomad.Clock.RunAsync(run.Service);
                await run.Nomad.Pools.GetAsync("web");
            },
            o =>
            {
                o.Server.DataDirectory = directory.FullName;
                o.Server.Acl = true;
                o.Server.NomadVersion = "1.9";
                o.Failures = [SweepFailures.Error, SweepFailures.CrashBefore];
            });

        Assert.Equal([$"{Write}:error", $"{Write}:crash-before"], result.Passed);
        directory.Delete(recursive: true);
    }

    [Fact]
    public async Task Log_GetsTheRequestsOfTheRuns()
    {
        List<string> lines = [];

        await NomadSweep.RunAsync(ReadAsync, o => (o.Failures, o.Server.Log) = ([SweepFailures.Error], lines.Add));

        Assert.Contains(lines, line => line.Contains("/v1/nodes", StringComparison.Ordinal));
    }

    private static async Task ReadAsync(SweepRun run)
    {
        // A body that was an ordinary test still disposes its server.
        await using var nomad = run.Nomad;
        using var http = nomad.CreateClient();
        using var response = await http.GetAsync("/v1/nodes");
    }
}
