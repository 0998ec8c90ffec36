using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NomadNodes.Testing.Handles;

namespace NomadNodes.Testing.Tests.Past;

/// <summary>Each call lets a minute pass, in which a cluster at rest must not change.</summary>
internal static class ClockCalls
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(1);

    public static HandleCall[] All { get; } =
    [
        Passing("Clock.AdvanceAsync(by)", clock => clock.AdvanceAsync(Minute)),
        Passing("Clock.SetAsync()", async clock => await clock.SetAsync(now: (await clock.GetAsync()).Now + Minute)),
        Passing("Clock.AdvanceUntilAsync(condition)", clock => clock.AdvanceUntilAsync(HasEnded(SleepAsync(clock)))),
        Passing("Clock.RunAsync(service)", clock => clock.RunAsync(SleepAsync(clock), pause: Pause)),
        Hosting("Clock.RunUntilAsync(condition)", (clock, _, service) => clock.RunUntilAsync(service.HasTickedAsync, pause: Pause)),
        Hosting("Clock.RunForAsync(span)", (clock, _, _) => clock.RunForAsync(Minute, Pause)),
        Hosting("Clock.RunUntilAsync(service, condition)", (clock, _, service) =>
            clock.RunUntilAsync(service.ExecuteTask!, service.HasTickedAsync, pause: Pause)),
        Hosting("Clock.RunForAsync(service, span)", (clock, _, service) => clock.RunForAsync(service.ExecuteTask!, Minute, Pause)),
        Hosting("Clock.RunUntilAsync(host, condition)", (clock, host, service) =>
            clock.RunUntilAsync(host, service.HasTickedAsync, pause: Pause)),
        Hosting("Clock.RunForAsync(host, span)", (clock, host, _) => clock.RunForAsync(host, Minute, Pause)),
        Hosting("Clock.RunAsync(host)", (clock, host, service) =>
        {
            service.EndsAfterOneTick = true;
            return clock.RunAsync(host, pause: Pause);
        }),
        Passing("Clock.Hold()", async clock =>
        {
            var start = (await clock.GetAsync()).Now;
            Task advance;
            using (clock.Hold())
            {
                advance = clock.AdvanceAsync(Minute);
                Assert.Equal(start, (await clock.GetAsync()).Now);
            }

            await advance;
        }),
        new("Clock.SettleAsync()", ["job team/web"], async (past, _) =>
        {
            await past.Nomad.Jobs.StopAsync("web", @namespace: "team");
            await past.Nomad.Clock.SettleAsync();
            Assert.Equal("stop", Assert.Single(await past.RunningAsync("web", "team")).DesiredStatus);
        }),
    ];

    // A connection expects timers and holds after their first use, which would slow the other calls.
    private static HandleCall Passing(string method, Func<ClockHandle, Task> pass) => new(method, [], async (past, _) =>
    {
        await using var connected = NomadServer.Connect(past.Nomad.Address, past.Nomad.Token);
        var start = (await connected.Clock.GetAsync()).Now;
        await pass(connected.Clock);
        Assert.Equal(Minute, (await connected.Clock.GetAsync()).Now - start);
    });

    private static HandleCall Hosting(string method, Func<ClockHandle, IHost, Ticker, Task> pass) => Passing(method, async clock =>
    {
        using var service = new Ticker(clock);
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddHostedService(_ => service);
        using var host = builder.Build();
        await host.StartAsync();
        await pass(clock, host, service);
    });

    private static Task SleepAsync(ClockHandle clock) => Task.Delay(Minute, clock.Provider);

    private static Func<Task<bool>> HasEnded(Task sleep) => () => Task.FromResult(sleep.IsCompleted);

    /// <summary>A service whose timer is set before its start, and ticks each minute.</summary>
    private sealed class Ticker(ClockHandle clock) : BackgroundService
    {
        private readonly PeriodicTimer _timer = new(Minute, clock.Provider);
        private volatile bool _hasTicked;

        public bool EndsAfterOneTick { get; set; }

        public Task<bool> HasTickedAsync() => Task.FromResult(_hasTicked);

        public override void Dispose()
        {
            _timer.Dispose();
            base.Dispose();
        }

        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            while (await _timer.WaitForNextTickAsync(stoppingToken) && !EndsAfterOneTick)
            {
                _hasTicked = true;
            }
        }
    }
}
