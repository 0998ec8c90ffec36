using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NomadNodes.Settings;
using static NomadNodes.Testing.Tests.SweepKit;

namespace NomadNodes.Testing.Tests;

public sealed partial class SweptHostTests
{
    [Fact]
    public async Task HostThatCannotStart_FailsTheRun_AndIsDisposed()
    {
        var startup = new Startup(_ => throw new InvalidOperationException("no connection string"));

        var error = await FailAsync(run => RunAsync(run, () => HostOf(startup)), configure: null);

        Assert.Contains("no connection string", error.Message);
        Assert.True(startup.IsDisposed);
    }

    [Fact]
    public async Task WorkerThatFailsAtOnce_IsReported_AlthoughItsApplicationIsDisposed()
    {
        var web = new WebApplication();

        var error = await FailAsync(
            run => RunAsync(run, () =>
            {
                var host = web.Start(new Worker(_ => throw new InvalidOperationException("the first bug")));
                host.WaitForShutdown();
                host.Dispose();
                return host.Services.GetRequiredService<IHost>();
            }),
            configure: null);

        Assert.Contains("The service has failed: the first bug", error.Message);
        // If the worker has failed before the end of the start, the framework throws its exception again.
        Assert.True(await Record.ExceptionAsync(() => web.DisposeAsync().AsTask()) is null or { Message: "the first bug" });
    }

    [Theory]
    [InlineData("by the sweep")]
    [InlineData("Start")]
    [InlineData("RunAsync")]
    public async Task Crash_StopsEachWorkerOnce(string start)
    {
        List<Worker> workers = [];

        await NomadSweep.RunAsync(
            async run =>
            {
                using var http = run.Nomad.CreateClient();
                await RunAsync(run, () =>
                {
                    workers.Add(new Worker(stop => AddPoolAsync(http, run.Nomad.Clock.Provider, stop)));
                    var host = HostOf(workers[^1]);
                    _ = start switch { "Start" => host.StartAsync(), "RunAsync" => host.RunAsync(), _ => null };
                    return host;
                });
            },
            o => o.Only = $"{Write}:crash-after");

        Assert.Equal([1, 1], workers.Select(worker => worker.Stops));
    }

    [Fact]
    public async Task Crash_LeavesASlowStopToTheEntryPoint()
    {
        List<Worker> workers = [];

        await NomadSweep.RunAsync(
            async run =>
            {
                var time = run.Nomad.Clock.Provider;
                using var http = run.Nomad.CreateClient();
                await using var web = new WebApplication();
                await RunAsync(run, () =>
                {
                    workers.Add(new Worker(stop =>
                        Task.WhenAll(AddPoolAsync(http, time, stop), Task.Delay(Minute / 6, time, CancellationToken.None))));
                    return web.Start(workers[^1]);
                });

                Assert.Equal([1, 0], workers.Select(worker => worker.Stops));
            },
            o => o.Only = $"{Write}:crash-after");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task ServiceThatNoTaskShows_StillRuns(bool isHosted)
    {
        var error = await FailAsync(
            async run =>
            {
                var clock = run.Nomad.Clock;
                using var http = run.Nomad.CreateClient();
                var detached = new Startup(_ => Task.FromResult(AddPoolAsync(http, clock.Provider, run.CancellationToken)));
                if (isHosted)
                {
                    run.StartService(() => HostOf(new Worker(_ => Task.CompletedTask), detached));
                }
                else
                {
                    await detached.StartAsync(default);
                }

                await run.Nomad.Requests.WaitForAsync("WRITE", "/v1/node/pools");
                await (isHosted ? clock.RunForAsync(Minute / 6) : clock.AdvanceAsync(Minute / 6));
            },
            o => o.Only = $"{Write}:lost");

        Assert.Contains("1 not tested", error.Message);
    }

    [Fact]
    public async Task FactoryThatReturnsTheSameHost_IsToldToBuildANewOne()
    {
        var error = await FailAsync(
            async run =>
            {
                using var http = run.Nomad.CreateClient();
                var host = HostOf(new Worker(stop => AddPoolAsync(http, run.Nomad.Clock.Provider, stop)));
                await RunAsync(run, () => host);
            },
            o => o.Only = $"{Write}:crash-after");

        Assert.Contains("each call must build a new one", error.Message);
    }

    [Fact]
    public async Task StopApplication_StopsTheOtherWorkers()
    {
        var error = await FailAsync(
            async run =>
            {
                using var http = run.Nomad.CreateClient();
                var host = HostOf(new Worker(stop => AddPoolAsync(http, run.Nomad.Clock.Provider, stop)));
                run.StartService(() => host);
                await run.Nomad.Clock.RunForAsync(TimeSpan.FromSeconds(10));
                host.Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
                await run.Nomad.Clock.RunAsync(run.Service);
                Assert.True(await run.Nomad.Pools.FindOrNullAsync("web") is not null, "no retry");
            },
            o => o.Only = $"{Write}:error");

        Assert.Contains("no retry", error.Message);
    }

    [Fact]
    public async Task TimeoutAndReport_ShowTheLog_GroupedAndBounded()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

        Exception[] errors =
        [
            await Assert.ThrowsAsync<NomadTimeoutException>(() => TimeOutAsync(nomad)),
            await FailAsync(run => TimeOutAsync(run.Nomad), configure: null),
        ];

        Assert.All(errors, error =>
        {
            Assert.Contains("100 times: Error of Keeper: Pass 0 has failed. (InvalidOperationException: no machine)", error.Message);
            Assert.Equal(5, error.Message.Split("has failed. (").Length - 1);
            Assert.DoesNotContain("Information", error.Message);
        });
    }

    private static async Task TimeOutAsync(NomadServer nomad)
    {
        ILoggerFactory logs = null!;
        var time = nomad.Clock.Provider;
        using var host = HostOf(new Worker(async stop =>
        {
            await Task.Delay(Minute, time, stop);
            for (var pass = 0; pass < 100; pass++)
            {
                var error = new InvalidOperationException("no\nmachine");
                var keeper = logs.CreateLogger("Keeper");
                var other = logs.CreateLogger($"Other{pass}");
                LogPass(keeper, LogLevel.Error, 0, error);
                LogPass(keeper, LogLevel.Information, pass, error);
                LogPass(other, LogLevel.Warning, pass, error);
            }

            await Task.Delay(10 * Minute, time, stop);
        }));
        logs = host.Services.GetRequiredService<ILoggerFactory>();
        await host.StartAsync();
        try
        {
            await nomad.Clock.RunAsync(host, atMost: 2 * Minute);
        }
        finally
        {
            // A host that is disposed without a stop logs its cancelled worker as an error.
            await host.StopAsync();
        }
    }

    private static Task RunAsync(SweepRun run, Func<IHost> factory)
    {
        run.StartService(factory);
        return run.Nomad.Clock.RunAsync(run.Service);
    }

    [LoggerMessage(Message = "Pass {Pass} has failed.")]
    private static partial void LogPass(ILogger logger, LogLevel level, int pass, Exception error);
}
