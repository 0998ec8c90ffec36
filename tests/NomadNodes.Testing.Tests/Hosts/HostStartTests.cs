extern alias Web;

using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NomadNodes.Settings;
using NomadNodes.Testing.Control;
using NomadNodes.Testing.Tests.Support;
using static NomadNodes.Testing.Tests.Hosts.HostKit;

namespace NomadNodes.Testing.Tests.Hosts;

/// <summary>The clock neither stands nor runs ahead while a host starts.</summary>
public sealed class HostStartTests : IAsyncLifetime
{
    private readonly SkippingTime _real = new();
    private readonly TaskCompletionSource _migration = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private NomadServer _server = null!;
    private NomadServer _nomad = null!;
    private DateTimeOffset _begin;

    public async ValueTask InitializeAsync()
    {
        _server = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        _nomad = new NomadServer(new ServerLink(new LinkTarget(_server.Address)) { RealTime = _real });
        _begin = (await _nomad.Clock.GetAsync()).Now;
    }

    public async ValueTask DisposeAsync()
    {
        await _nomad.DisposeAsync();
        await _server.DisposeAsync();
    }

    [Fact]
    public async Task StartThatWaitsForTheClock_Ends()
    {
        using var host = Host(_nomad, WorkIn(Place.Start, stop => Task.Delay(Seconds(7), _nomad.Clock.Provider, stop)));

        var start = host.StartAsync();
        await _real.EndStepAsync();
        await _real.EndStepAsync();
        await start;

        Assert.InRange(await PassedAsync(), Seconds(7), Seconds(10));
    }

    [Fact]
    public async Task SlowStart_MovesTheClockByItsLength()
    {
        using var host = Host(_nomad, Ticker(_nomad), Migration());

        var start = host.StartAsync();
        await _real.EndStepAsync();
        await _real.WaitForStepAsync();
        _migration.SetResult();
        await start;
        await _real.EndStepAsync();
        await _nomad.Clock.RunForAsync(host, TimeSpan.Zero);

        Assert.Equal(SkippingTime.Step, await PassedAsync());
    }

    [Fact]
    public async Task FailedStart_LeavesTheClockStanding()
    {
        using var host = Host(_nomad, Ticker(_nomad), Migration());

        var start = host.StartAsync();
        await _real.WaitForStepAsync();
        _migration.SetException(new FormatException());
        await Assert.ThrowsAsync<FormatException>(() => start);
        await _real.EndStepAsync();
        await _nomad.Clock.RunForAsync(Seconds(1));

        Assert.Equal(Seconds(1), await PassedAsync());
    }

    [Fact]
    public async Task TimerThatFailsDuringTheStart_FailsTheDisposal()
    {
        await using var timer = _nomad.Clock.Provider.CreateTimer(_ => throw new FormatException(), null, Seconds(1), Seconds(0));
        using var host = Host(_nomad, Migration());

        var start = host.StartAsync();
        await _real.EndStepAsync();
        await _real.WaitForStepAsync();
        _migration.SetResult();
        await start;

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => _nomad.DisposeAsync().AsTask());
        Assert.IsType<FormatException>(error.InnerException);
    }

    [Fact]
    public async Task EntryPointThatWaitsBeforeItRunsItsHost_GoesOn()
    {
        await using var service = new WaitingFactory().WithNomad(_nomad, useClock: true);

        var start = Task.Run(() => service.Services);
        while (!start.IsCompleted && await Task.WhenAny(start, _real.WaitForStepAsync()) != start)
        {
            await _real.EndStepAsync();
        }

        await start;
        Assert.InRange(await PassedAsync(), Seconds(1), Seconds(60));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task ClockRun_SkipsNoTimeOfASlowStart(bool hasWorker)
    {
        using var host = hasWorker ? Host(_nomad, Ticker(_nomad), Migration()) : Host(_nomad, Migration());

        var start = host.StartAsync();
        await _nomad.Clock.RunUntilAsync(AfterSteps(3));

        Assert.Equal(TimeSpan.Zero, await PassedAsync());
        _migration.SetResult();
        await start;
    }

    [Fact]
    public async Task ClockRun_SkipsNoTimeOfAStart_ThatBeginsDuringItsPause()
    {
        using var host = Host(_nomad, Ticker(_nomad), Migration());
        var phases = await _nomad.Link.NewHosts.ReadPhasesAsync();

        var start = host.StartAsync();

        Assert.Equal(StartRule.Starting, await _nomad.Link.NewHosts.JudgeAsync(phases, isSilent: false));
        _migration.SetResult();
        await start;
    }

    [Fact]
    public async Task ClockRun_DoesNotFireTheTimeoutOfASlowStart()
    {
        using var host = Host(_nomad, WorkIn(Place.Start, stop => _migration.Task.WaitAsync(Seconds(60), _nomad.Clock.Provider, stop)));

        var start = host.StartAsync();
        await _nomad.Clock.RunUntilAsync(AfterSteps(3));

        Assert.Equal(TimeSpan.Zero, await PassedAsync());
        _migration.SetResult();
        await start;
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task ClockRun_SkipsTheWaitsOfAStart_ThatCallsNomadAlone(bool hasOpenTelemetry)
    {
        using var http = _nomad.CreateClient();
        var loader = WorkIn(Place.Start, async stop =>
        {
            await _migration.Task;
            await http.GetStringAsync("/v1/nodes", stop);
            await Task.Delay(Seconds(600), _nomad.Clock.Provider, stop);
        });
        using var host = Build(
            services => (hasOpenTelemetry ? services.AddOpenTelemetry().Services : services).AddNomadClock(_nomad),
            _ => loader,
            _ => Ticker(_nomad));
        var start = host.StartAsync();
        await _nomad.Link.NewHosts.ReadPhasesAsync();
        _migration.SetResult();
        await _nomad.Requests.WaitForAsync("GET", "/v1/nodes");

        Assert.Equal([StartPhase.WorksInItsStart], (await _nomad.Link.NewHosts.ReadPhasesAsync()).Values);
        await _nomad.Clock.RunAsync(start);

        Assert.InRange(await PassedAsync(), Seconds(600), Seconds(3600));
    }

    [Fact]
    public async Task ClockRun_SkipsTheWaitsOfAStart_ThatOutlastsThePatience()
    {
        using var host = Host(_nomad, Ticker(_nomad), WorkIn(Place.Start, stop => Task.Delay(Seconds(600), _nomad.Clock.Provider, stop)));

        var start = host.StartAsync();
        _real.Skip(NomadServerOptions.DefaultPatience);
        await _nomad.Clock.RunAsync(start);

        Assert.InRange(await PassedAsync(), Seconds(600), Seconds(3600));
    }

    [Fact]
    public Task Sweep_SkipsNoTimeOfASlowStart() => RunOnceInASweepAsync(async run =>
    {
        run.StartService(() => Host(run.Nomad, Ticker(run.Nomad), Migration()));
        await run.Nomad.Clock.RunUntilAsync(run.Service, AfterSteps(5, async () =>
        {
            // On a busy machine, the clock can follow real time.
            Assert.InRange((await run.Nomad.Clock.GetAsync()).Now - _begin, TimeSpan.Zero, Timeouts.TooLong);
            _migration.SetResult();
        }));
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task ClockRun_WaitsForTheFirstRequestOfAWorker_AlsoAfterThatOfTheStart(bool sharesTheClock)
    {
        using var http = _nomad.CreateClient();
        using var host = Build(
            services => _ = sharesTheClock ? services.AddNomadClock(_nomad) : services,
            _ => WorkIn(Place.Start, stop => http.GetStringAsync("/v1/nodes", stop)),
            _ => WorkIn(Place.Execute, async stop =>
            {
                await _migration.Task;
                await http.GetStringAsync("/v1/node/pools", stop);
                await Task.Delay(Timeout.Infinite, stop);
            }));
        await host.StartAsync();

        await _nomad.Clock.RunUntilAsync(host, AfterSteps(3));
        Assert.Equal(TimeSpan.Zero, await PassedAsync());
        _migration.SetResult();
        await _nomad.Clock.RunForAsync(host, Seconds(1));

        var request = Assert.Single(await _nomad.Requests.ListAsync(new RequestFilter { Path = "/v1/node/pools" }));
        Assert.Equal(_begin, request.ClusterTime);
    }

    [Fact]
    public async Task IdleWorker_DelaysOnlyTheFirstRun()
    {
        using var host = Host(_nomad, WorkIn(Place.Execute, stop => Task.Delay(Timeout.Infinite, stop)));
        await host.StartAsync();

        await _nomad.Clock.RunUntilAsync(host, AfterSteps(2));
        Assert.Equal(TimeSpan.Zero, await PassedAsync());
        _real.Skip(Seconds(10));
        await _nomad.Clock.RunForAsync(host, Seconds(1));

        Assert.Equal(Seconds(1), await PassedAsync());
        Assert.Empty(await _nomad.Link.NewHosts.ReadPhasesAsync());
    }

    [Fact]
    public async Task WorkerWithATimer_IsNotWaitedFor()
    {
        using var host = Host(_nomad, Ticker(_nomad));
        await host.StartAsync();

        await _nomad.Clock.RunForAsync(host, TimeSpan.Zero);

        Assert.Empty(await _nomad.Link.NewHosts.ReadPhasesAsync());
    }

    private static IHost Host(NomadServer nomad, params IHostedService[] hosted) => Build(services =>
    {
        Array.ForEach(hosted, service => services.AddSingleton(_ => service));
        services.AddNomadClock(nomad);
    });

    private static IHostedService Ticker(NomadServer nomad) => WorkIn(Place.Execute, async stop =>
    {
        using var timer = new PeriodicTimer(TimeSpan.FromHours(1), nomad.Clock.Provider);
        while (await timer.WaitForNextTickAsync(stop))
        {
        }
    });

    /// <summary>Returns a condition that is met in a later step of a run.</summary>
    private static Func<Task<bool>> AfterSteps(int count, Func<Task>? atTheEnd = null) => async () =>
    {
        if (--count == 0 && atTheEnd is not null)
        {
            await atTheEnd();
        }

        return count <= 0;
    };

    private IHostedService Migration() => WorkIn(Place.Start, stop => _migration.Task.WaitAsync(stop));

    private async Task<TimeSpan> PassedAsync() => (await _nomad.Clock.GetAsync()).Now - _begin;

    /// <summary>Waits for the clock between the build of its host and the start, as code before <c>app.Run()</c> can.</summary>
    private sealed class WaitingFactory : WebApplicationFactory<Web::Program>
    {
        protected override IHostBuilder CreateHostBuilder() => new HostBuilder();

        protected override IHost CreateHost(IHostBuilder builder)
        {
            var host = builder.Build();
            Task.Delay(Seconds(1), host.Services.GetRequiredService<TimeProvider>()).Wait();
            host.Start();
            return host;
        }
    }
}
