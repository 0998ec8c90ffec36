using System.Collections.Concurrent;
using System.Net.Http.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests;

public sealed class NomadSweepTests
{
    private const string Write = "WRITE /v1/node/pools#1";
    private const string ReadError = "GET /v1/nodes#1:error";

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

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
        Assert.Equal("The sweep has passed. 7 runs at 1 point: 0 failed, 7 passed, 0 not reached.", result.ToString());
    }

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
                using var http = nomad.CreateClient();
                run.StartService(async stop =>
                {
                    starts.Add(nomad.Clock.Provider.GetUtcNow().TimeOfDay);
                    using var shutdown = stop.Register(() => http.PutAsJsonAsync("/v1/node/pools", new { Name = "web" }).Wait());
                    await (starts.Count == 1 ? AddPoolAsync(http, nomad.Clock.Provider, stop) : Task.CompletedTask);
                });
                await nomad.Clock.RunAsync(run.Service);

                Assert.Null(await nomad.Pools.FindOrNullAsync("web"));
                Assert.Equal(2, await nomad.Requests.CountAsync(new RequestFilter { Route = "/v1/node/pools" }));
            },
            o => o.Only = $"{Write}:crash-before");

        Assert.Equal([TimeSpan.Zero, TimeSpan.FromSeconds(20)], starts);
    }

    [Fact]
    public async Task ExceptionOfAHost_FailsItsRun_AndTheReportTellsTheStory()
    {
        var error = await FailAsync(
            async run =>
            {
                using var http = run.Nomad.CreateClient();
                run.StartService(() => HostOf(stop => http.GetStringAsync("/v1/nodes", stop)));
                await run.Nomad.Clock.RunForAsync(Minute);
            },
            o => o.Failures = [SweepFailures.Error, SweepFailures.Errors, SweepFailures.Lag]);

        Assert.Equal(
            """
            The sweep has failed. 3 runs at 1 point: 2 failed, 1 passed, 0 not reached.

            At GET /v1/nodes#1, 2 runs failed:
              GET /v1/nodes#1:error
              GET /v1/nodes#1:errors
            Injected at 00:00:00, at GET /v1/nodes: the response was 500.
              The service has failed: Response status code does not indicate success: 500 (Internal Server Error).
              It gave up after the request 1: GET /v1/nodes: 500 Internal Server Error
              The test has caused this trouble:
                at 00:00:00: the fault rule sweep-error was applied to /v1/nodes
              These requests have failed, with Nomad 2.0:
                at 00:00:00: request 1: GET /v1/nodes: 500 Internal Server Error (fault rule sweep-error)
            To repeat this run alone: NomadSweep.RunAsync(…, o => o.Only = "GET /v1/nodes#1:error")
            """.ReplaceLineEndings(),
            error.Message);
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
            o => (o.Failures, o.Depth) = ([SweepFailures.Error], 2));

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
    public async Task Sweep_Begins_IfTheServiceHasEndedBeforeTheFirstStep()
    {
        var result = await NomadSweep.RunAsync(
            async run =>
            {
                await ReadAsync(run);
                await run.Nomad.Clock.RunAsync(Task.CompletedTask);
            },
            o => o.Failures = [SweepFailures.Errors]);

        Assert.Equal(["GET /v1/nodes#1:errors"], result.Passed);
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
                await run.Nomad.RestartAsync();
                using var http = run.Nomad.CreateClient();
                run.StartService(stop => AddPoolAsync(http, run.Nomad.Clock.Provider, stop));
                await run.Nomad.Clock.RunAsync(run.Service);
            },
            o =>
            {
                o.Server.DataDirectory = directory.FullName;
                o.Server.Acl = true;
                o.Server.NomadVersion = "1.9";
                o.Failures = [SweepFailures.CrashAfter];
            });

        Assert.Equal([$"{Write}:crash-after"], result.Passed);
        directory.Delete(recursive: true);
    }

    [Fact]
    public async Task HostThatCannotStart_FailsTheRun_AndIsDisposed()
    {
        var startup = new FailingStartup();

        var error = await FailAsync(
            async run =>
            {
                var builder = Host.CreateEmptyApplicationBuilder(null);
                builder.Services.AddHostedService(_ => startup);
                run.StartService(builder.Build);
                await run.Nomad.Clock.RunAsync(run.Service);
            },
            configure: null);

        Assert.Contains("no connection string", error.Message, StringComparison.Ordinal);
        Assert.True(startup.IsDisposed);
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

        Assert.Contains("Start it with StartService.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Log_GetsTheRequestsOfTheRuns()
    {
        List<string> lines = [];

        await NomadSweep.RunAsync(ReadAsync, o => (o.Failures, o.Server.Log) = ([SweepFailures.Error], lines.Add));

        Assert.Contains(lines, line => line.Contains("/v1/nodes", StringComparison.Ordinal));
    }

    private static Task<NomadAssertionException> FailAsync(Func<SweepRun, Task> test, Action<SweepOptions>? configure) =>
        Assert.ThrowsAsync<NomadAssertionException>(() => NomadSweep.RunAsync(test, configure));

    private static async Task ReadAsync(SweepRun run)
    {
        // A body that was an ordinary test still disposes its server.
        await using var nomad = run.Nomad;
        using var http = nomad.CreateClient();
        using var response = await http.GetAsync("/v1/nodes");
    }

    private static async Task AddPoolAsync(HttpClient http, TimeProvider time, CancellationToken stop)
    {
        while (await Record.ExceptionAsync(SendAsync) is not null)
        {
            await Task.Delay(TimeSpan.FromSeconds(20), time, stop);
        }

        async Task SendAsync() => (await http.PutAsJsonAsync("/v1/node/pools", new { Name = "web" }, stop)).EnsureSuccessStatusCode();
    }

    private static IHost HostOf(Func<CancellationToken, Task> work)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddHostedService(_ => new Worker(work));
        return builder.Build();
    }

    private sealed class FailingStartup : IHostedService, IDisposable
    {
        public bool IsDisposed { get; private set; }

        public Task StartAsync(CancellationToken cancellationToken) => throw new InvalidOperationException("no connection string");

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public void Dispose() => IsDisposed = true;
    }

    private sealed class Worker(Func<CancellationToken, Task> work) : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => work(stoppingToken);
    }
}
