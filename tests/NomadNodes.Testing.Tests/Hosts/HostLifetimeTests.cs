using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NomadNodes.Settings;
using static NomadNodes.Testing.Tests.Hosts.HostKit;

namespace NomadNodes.Testing.Tests.Hosts;

/// <summary>Hosts whose options, registrations or owners <see cref="HostStyleTests"/> does not vary.</summary>
public sealed class HostLifetimeTests
{
    [Theory]
    [InlineData(Way.Clock)]
    [InlineData(Way.StartService)]
    public async Task WorkerThatIsSwitchedOff_IsSkipped(Way way) =>
        Assert.Null(await RunAsync(way, nomad => Build(_ => new SwitchedOff(), life => StopAfterATick(nomad, life))));

    [Fact]
    public async Task TransientWorker_IsNotTakenForOneThatIsSwitchedOff()
    {
        var error = await RunAsync(
            Way.StartService,
            nomad => Build(services => services.AddTransient(_ => WorkIn(Place.Execute, stop => TickAsync(nomad, stop)))));

        Assert.Contains("Add it with AddHostedService", error?.Message);
    }

    [Theory]
    [InlineData(Way.Clock, Place.Execute, BackgroundServiceExceptionBehavior.StopHost)]
    [InlineData(Way.Clock, Place.Execute, BackgroundServiceExceptionBehavior.Ignore)]
    [InlineData(Way.Clock, Place.Started, BackgroundServiceExceptionBehavior.StopHost)]
    [InlineData(Way.StartService, Place.Execute, BackgroundServiceExceptionBehavior.StopHost)]
    [InlineData(Way.StartService, Place.Started, BackgroundServiceExceptionBehavior.StopHost)]
    public async Task WorkerThatItsTimeoutCancels_FailsTheRun(Way way, Place other, BackgroundServiceExceptionBehavior behavior)
    {
        var error = await RunAsync(way, nomad => Build(
            services => HideTheLog(services.Configure<HostOptions>(o => o.BackgroundServiceExceptionBehavior = behavior)),
            _ => WorkIn(Place.Execute, _ => TimeOutAsync(nomad)),
            _ => WorkIn(other, stop => Task.WhenAny(TickAsync(nomad, stop)))));

        Assert.IsAssignableFrom<OperationCanceledException>(error);
    }

    [Theory]
    [InlineData(BackgroundServiceExceptionBehavior.StopHost, true)]
    [InlineData(BackgroundServiceExceptionBehavior.Ignore, false)]
    public async Task FailedWorker_StopsTheHost_AsItsOptionsSay(BackgroundServiceExceptionBehavior behavior, bool stops)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        _ = nomad.Clock.Provider;
        using var host = Build(
            services => services.Configure<HostOptions>(o => o.BackgroundServiceExceptionBehavior = behavior),
            _ => WorkIn(Place.Execute, _ => TimeOutAsync(nomad)));
        await host.StartAsync();
        var shutdown = host.WaitForShutdownAsync();

        await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.Clock.RunAsync(host));

        await (stops ? shutdown.WaitAsync(Seconds(30)) : nomad.Clock.AdvanceAsync(Seconds(60)));
        Assert.Equal(stops, shutdown.IsCompleted);
    }

    [Fact]
    public async Task WorkerThatFailsDuringTheStart_CancelsTheStart()
    {
        var error = await RunAsync(Way.StartService, nomad => Build(
            _ => WorkIn(Place.Execute, async stop =>
            {
                await TickAsync(nomad, stop);
                throw new InvalidOperationException("never ready");
            }),
            _ => WorkIn(Place.Started, stop => Task.Delay(Timeout.Infinite, stop))));

        Assert.Equal("never ready", error?.Message);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task HostThatStopsInItsStart_Passes_IfTheFixtureStartsItOrSeesItsLog(bool isStartedByItsFactory)
    {
        var error = await RunAsync(Way.StartService, nomad =>
        {
            var worker = new SweepKit.Worker(stop => Task.Delay(Timeout.Infinite, stop));
            var host = Build(
                services => _ = isStartedByItsFactory ? services : HideTheLog(services),
                _ => worker,
                life => WorkIn(Place.Started, _ =>
                {
                    life.StopApplication();
                    return Task.WhenAny(worker.ExecuteTask!);
                }));
            if (isStartedByItsFactory)
            {
                host.Start();
            }

            return host;
        });

        Assert.Null(error);
    }

    [Fact]
    public async Task HostThatStopsInItsStart_Passes_IfItsWorkerEndsAfterTheFixtureGotIt()
    {
        var error = await RunAsync(Way.Clock, nomad => Build(
            _ => WorkIn(Place.Execute, async stop =>
            {
                await TickAsync(nomad, CancellationToken.None);
                stop.ThrowIfCancellationRequested();
            }),
            life => WorkIn(Place.Started, async stop =>
            {
                await Task.Delay(Seconds(10), nomad.Clock.Provider, stop);
                life.StopApplication();
            })));

        Assert.Null(error);
    }

    [Fact]
    public async Task HostThatHasStoppedItselfBeforeItsRun_IsStopped()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var host = Build(life => WorkIn(Place.Execute, async _ =>
        {
            life.StopApplication();
            await Task.Delay(Timeout.Infinite, life.ApplicationStopping);
        }));
        var worker = host.Services.GetServices<IHostedService>().OfType<SweepKit.Worker>().Single();
        await host.StartAsync();
        await Task.WhenAny(worker.ExecuteTask!);

        await nomad.Clock.RunAsync(host);

        Assert.Equal(1, worker.Stops);
    }

    [Fact]
    public async Task SlowStopOfOtherCode_IsAwaited_AndNotRepeated()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        _ = nomad.Clock.Provider;
        List<string> stops = [];
        var host = Build(life => StopAfterATick(nomad, life), _ => WorkIn(Place.Stop, async stop =>
        {
            stops.Add("begun");
            await TickAsync(nomad, stop);
            stops.Add("done");
        }));
        var running = host.RunAsync();

        await nomad.Clock.RunAsync(host);

        Assert.Equal(["begun", "done"], stops);
        await running;
    }

    [Theory]
    [InlineData(Way.Clock, Place.Execute)]
    [InlineData(Way.StartService, Place.Execute)]
    [InlineData(Way.Clock, Place.Stopped)]
    public async Task CodeThatIgnoresTheStop_IsAbandonedAfterTheShutdownTimeout(Way way, Place place)
    {
        using var over = new CancellationTokenSource();

        // The longest advance is over before the timeout.
        var error = await RunAsync(
            way,
            nomad => Build(
                services => services.Configure<HostOptions>(o => o.ShutdownTimeout = Seconds(1)),
                _ => WorkIn(place, _ => Task.Delay(TimeSpan.FromDays(1), nomad.Clock.Provider, over.Token)),
                life => StopAfterATick(nomad, life)),
            over.Cancel,
            atMost: Seconds(300));

        Assert.Null(error);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task ExceptionOfTheStop_FailsTheRun_AlsoWithoutWorkers(bool isSwept)
    {
        await using var own = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

        var error = await (isSwept
            ? SweepKit.FailAsync(SweptAsync, configure: null)
            : Assert.ThrowsAsync<NomadAssertionException>(AloneAsync));

        Assert.Contains("The service has failed: no sign-off", error.Message);

        async Task AloneAsync()
        {
            using var host = HostOf(own.Clock.Provider);
            await host.StartAsync();
            await own.Clock.RunForAsync(host, Seconds(60));
        }

        static Task SweptAsync(SweepRun run)
        {
            run.StartService(() => HostOf(run.Nomad.Clock.Provider));
            return run.Nomad.Clock.RunForAsync(Seconds(60));
        }

        static IHost HostOf(TimeProvider time) => Build(
            life => WorkIn(Place.Start, _ =>
                Task.FromResult(time.CreateTimer(_ => life.StopApplication(), null, Seconds(10), Timeout.InfiniteTimeSpan))),
            _ => WorkIn(Place.Stop, _ => throw new InvalidOperationException("no sign-off")));
    }

    private static Task TickAsync(NomadServer nomad, CancellationToken stop) => Task.Delay(Seconds(30), nomad.Clock.Provider, stop);

    private static async Task TimeOutAsync(NomadServer nomad)
    {
        using var timeout = new CancellationTokenSource(Seconds(10), nomad.Clock.Provider);
        await TickAsync(nomad, timeout.Token);
    }

    private static IHostedService StopAfterATick(NomadServer nomad, IHostApplicationLifetime life) => WorkIn(Place.Execute, async stop =>
    {
        await TickAsync(nomad, stop);
        life.StopApplication();
    });

    private sealed class SwitchedOff : BackgroundService
    {
        public override Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        protected override Task ExecuteAsync(CancellationToken stoppingToken) => throw new InvalidOperationException("switched off");
    }
}
