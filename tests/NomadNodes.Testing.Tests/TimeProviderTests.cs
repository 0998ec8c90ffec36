using System.Net;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests;

/// <summary>A cluster whose time is that of the test's TimeProvider.</summary>
public sealed class TimeProviderTests
{
    private static readonly DateTimeOffset Start = new(2026, 3, 1, 8, 0, 0, TimeSpan.Zero);

    private readonly FakeTimeProvider _time = new(Start);

    [Fact]
    public async Task Advance_AdvancesTheCluster_EventByEvent()
    {
        await using var nomad = await StartAsync();
        var nodes = await nomad.Nodes.AddAsync(2);
        await nomad.Jobs.RegisterAsync("web", j => j.WithCount(2));
        await nomad.Nodes.SilenceAsync(nodes[0].ID);

        _time.Advance(TimeSpan.FromHours(1));

        var silent = await nomad.Nodes.GetAsync(nodes[0].ID);
        Assert.Equal("down", silent.Status);
        Assert.InRange(silent.Events[^1].Timestamp, Start.AddSeconds(10), Start.AddMinutes(1));
        var running = (await nomad.Jobs.AllocationsAsync("web")).Where(one => one is { ClientStatus: "running", DesiredStatus: "run" });
        Assert.Equal([nodes[1].ID, nodes[1].ID], running.Select(one => one.NodeID));
        var clock = await nomad.Clock.GetAsync();
        Assert.Equal(("provider", Start.AddHours(1)), (clock.Mode, clock.Now));
    }

    [Fact]
    public async Task Advance_WakesBlockedReaders_AndTheirDeadlinesAreInRealTime()
    {
        await using var nomad = await StartAsync();
        var node = await nomad.Nodes.AddAsync();
        var reader = await BlockAsync(nomad, node.ID);

        _time.Advance(TimeSpan.FromHours(1));
        await nomad.Clock.SettleAsync();
        Assert.False(reader.IsCompleted);

        await nomad.Nodes.SilenceAsync(node.ID);
        _time.Advance(TimeSpan.FromHours(1));
        Assert.Contains("\"Status\":\"down\"", await reader.WaitAsync(Timeouts.TooLong), StringComparison.Ordinal);
    }

    [Fact]
    public async Task BlockedReaders_AlsoWake_WithAProviderThatHasNoTimers()
    {
        var time = new DateOnlyProvider();
        await using var nomad = await NomadServer.StartAsync(o => o.TimeProvider = time);
        var node = await nomad.Nodes.AddAsync();
        var reader = await BlockAsync(nomad, node.ID);
        await nomad.Nodes.SilenceAsync(node.ID);

        time.Now += TimeSpan.FromHours(1);

        Assert.Contains("\"Status\":\"down\"", await reader.WaitAsync(Timeouts.TooLong), StringComparison.Ordinal);
    }

    [Fact]
    public async Task AdvanceAsync_AdvancesIt()
    {
        await using var nomad = await StartAsync();
        var node = await nomad.Nodes.AddAsync();
        await nomad.Nodes.SilenceAsync(node.ID);

        var clock = await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.Equal((Start.AddMinutes(1), Start.AddMinutes(1)), (clock.Now, _time.GetUtcNow()));
        Assert.Equal("down", (await nomad.Nodes.GetAsync(node.ID)).Status);
        Assert.Same(_time, nomad.Clock.Provider);
    }

    [Fact]
    public async Task Clock_CannotBeSetByOthers()
    {
        await using var nomad = await StartAsync();
        await using var other = NomadServer.Connect(nomad.Address);

        var advance = await Assert.ThrowsAsync<NomadControlException>(() => other.Clock.AdvanceAsync(TimeSpan.FromMinutes(1)));
        var change = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Clock.SetAsync(ClockMode.Real));

        Assert.Equal(HttpStatusCode.Conflict, advance.StatusCode);
        Assert.Contains("follows the TimeProvider that the server was started with", advance.Message, StringComparison.Ordinal);
        Assert.Equal(advance.Errors, change.Errors);
        Assert.Equal(Start, (await nomad.Clock.SettleAsync()).Now);
    }

    [Fact]
    public async Task Time_DoesNotGoBack_WithAResetOrASnapshot()
    {
        await using var nomad = await StartAsync();
        await nomad.Snapshots.SaveAsync("before");
        _time.Advance(TimeSpan.FromDays(1));

        await nomad.Snapshots.RestoreAsync("before");
        var restored = (await nomad.Clock.GetAsync()).Now;
        await nomad.State.ResetAsync();

        Assert.Equal((Start.AddDays(1), Start.AddDays(1)), (restored, (await nomad.Clock.GetAsync()).Now));
    }

    [Fact]
    public async Task FurtherClusters_FollowIt_UnlessTheyHaveAnotherClock()
    {
        await using var nomad = await StartAsync();
        await using var same = await nomad.Clusters.CreateAsync("same");
        await using var other = await nomad.Clusters.CreateAsync("other", o => o.Clock = ClockMode.Manual);

        _time.Advance(TimeSpan.FromHours(1));

        Assert.Equal(Start.AddHours(1), (await same.Clock.GetAsync()).Now);
        Assert.Equal("manual", (await other.Clock.GetAsync()).Mode);
    }

    [Fact]
    public async Task Timeouts_SayWhoMovesTheTime()
    {
        await using var nomad = await StartAsync();
        var node = await nomad.Nodes.AddAsync();

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() =>
            nomad.Nodes.WaitForAsync(node.ID, n => n.Status == "down", TimeSpan.FromMilliseconds(100)));

        Assert.Contains("follows the TimeProvider of the test", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Options_AreRejected_IfTheyNameTwoClocks()
    {
        var error = await Assert.ThrowsAsync<ArgumentException>(() =>
            NomadServer.StartAsync(o => (o.TimeProvider, o.Clock) = (_time, ClockMode.Manual)));

        Assert.Equal("TimeProvider and Clock are both set. Set only one of them.", error.Message);
    }

    private Task<NomadServer> StartAsync() => NomadServer.StartAsync(o => o.TimeProvider = _time);

    /// <summary>Begins to wait for the next change of a node.</summary>
    private static async Task<Task<string>> BlockAsync(NomadServer nomad, string node)
    {
        var index = (await nomad.Nodes.GetAsync(node)).ModifyIndex;
        var client = nomad.CreateClient();
        var response = client.GetStringAsync(new Uri($"/v1/node/{node}?index={index}", UriKind.Relative));
        _ = response.ContinueWith(_ => client.Dispose(), TaskScheduler.Default);
        await nomad.Requests.WaitForAsync(new RequestFilter { Path = "/v1/node/*", Pending = true });
        return response;
    }

    /// <summary>As many tests write it: without timers.</summary>
    private sealed class DateOnlyProvider : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = Start;

        public override DateTimeOffset GetUtcNow() => Now;
    }
}
