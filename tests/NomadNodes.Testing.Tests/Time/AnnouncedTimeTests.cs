using NomadNodes.Settings;
using NomadNodes.Testing.Control;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Time;

/// <summary>The provider has the new time before the server wakes the service, and reading it waits for nothing.</summary>
public sealed class AnnouncedTimeTests
{
    private const int Crowd = 200;

    private static readonly DateTimeOffset Midnight = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(30);

    [Theory]
    [InlineData("advance")]
    [InlineData("reset")]
    [InlineData("restore")]
    public async Task Watchers_ThatWakeTogether_ReadTheNewTime(string call)
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var time = nomad.Clock.Provider;
        using var http = nomad.CreateClient();
        await nomad.Snapshots.SaveAsync("empty");
        await nomad.Nodes.AddAsync();
        await nomad.Snapshots.SaveAsync("with-node");
        await nomad.Snapshots.RestoreAsync("empty");
        await nomad.Clock.AdvanceAsync(Tick);
        await nomad.Nodes.AddAsync(n => n.JoinsAfter(Tick));
        using var list = await http.GetAsync("/v1/nodes");
        var index = Math.Max(1, ulong.Parse(list.Headers.GetValues("X-Nomad-Index").Single(), null));
        List<Task<DateTimeOffset>> waiting = [];
        while (waiting.Count < Crowd)
        {
            // macOS lets only 128 connections wait to be accepted.
            waiting.AddRange(Enumerable.Range(0, 50).Select(_ => WatchAsync()));
            await nomad.Requests.WaitForWatchersAsync("/v1/nodes", waiting.Count);
        }

        var watchers = Task.WhenAll(waiting);

        await (call switch
        {
            "advance" => nomad.Clock.RunAsync(watchers),
            "reset" => nomad.State.ResetAsync(),
            _ => nomad.Snapshots.RestoreAsync("with-node"),
        });

        Assert.Equal([call == "advance" ? Midnight + (2 * Tick) : Midnight], (await watchers.WaitAsync(Timeouts.TooLong)).Distinct());

        async Task<DateTimeOffset> WatchAsync()
        {
            await http.GetStringAsync($"/v1/nodes?index={index}").ConfigureAwait(false);
            return time.GetUtcNow();
        }
    }

    [Fact]
    public async Task Service_UsesTheClock_WhileAnAdvanceIsInProgress()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        using var link = new ServerLink(new LinkTarget(nomad.Address));
        var time = link.Clock.GetProvider();

        await link.Clock.ChangeAsync(() =>
        {
            time.AnnounceAdvance(Tick, stopsAtClusterEvents: false);
            using var hold = link.Clock.Holds.Add("here");
            using var timer = time.CreateTimer(_ => { }, null, Tick, Tick);

            Assert.Equal((Midnight + Tick, Tick.Ticks, 2 * Tick), (time.GetUtcNow(), time.GetTimestamp(), time.Timers.Next));
            return Task.CompletedTask;
        });
    }

    [Fact]
    public async Task Advance_ThatTheServerRejects_LeavesTheTime()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var time = nomad.Clock.Provider;

        await Assert.ThrowsAsync<NomadControlException>(() => nomad.Clock.AdvanceAsync(TimeSpan.FromDays(4000)));

        Assert.Equal(Midnight, time.GetUtcNow());
        await nomad.Clock.RunAsync(Task.Delay(Tick, time));
        Assert.Equal(Midnight + Tick, time.GetUtcNow());
    }

    [Fact]
    public async Task Event_ThatTheConditionCauses_EndsTheNextStep()
    {
        await using var nomad = await NomadServer.StartAsync(Manual);
        var time = nomad.Clock.Provider;
        Task? adding = null;

        await nomad.Clock.AdvanceUntilAsync(async () =>
        {
            await (adding ??= nomad.Nodes.AddAsync(n => n.JoinsAfter(Tick)));
            return (await nomad.Nodes.ListAsync()).Count == 1;
        });

        Assert.Equal(Midnight + Tick, time.GetUtcNow());
    }

    private static void Manual(NomadServerOptions options) => options.Clock = ClockMode.Manual;
}
