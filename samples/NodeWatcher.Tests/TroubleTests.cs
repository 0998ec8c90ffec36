using System.Text.Json.Nodes;
using NomadNodes.Testing;
using Xunit.Sdk;

namespace NodeWatcher.Tests;

/// <summary>Each kind of trouble is a method that passes only if the watcher survives it.</summary>
public sealed class TroubleTests
{
    private static readonly TimeSpan Short = TimeSpan.FromMilliseconds(20);

    private static readonly Dictionary<string, Func<Trial, Task>> Troubles = new()
    {
        ["election"] = ElectionAsync,
        ["lost quorum"] = LostQuorumAsync,
        ["lag"] = LagAsync,
        ["restore"] = RestoreAsync,
        ["closed connection"] = ClosedConnectionAsync,
        ["slow response"] = SlowResponseAsync,
        ["too many connections"] = TooManyConnectionsAsync,
        ["lost leadership"] = LostLeadershipAsync,
    };

    public static TheoryData<string> All => [.. Troubles.Keys];

    [Theory]
    [MemberData(nameof(All))]
    public Task Watcher_Survives(string trouble) => RunAsync(trouble, client => new Watcher(client, WaitIn(trouble), pause: Short));

    [Theory]
    [InlineData("lag", "The watcher went back in time")]
    [InlineData("election", "The watcher has stopped")]
    [InlineData("too many connections", "The watcher has stopped")]
    [InlineData("lost leadership", "The repair was ordered 2 times")]
    public async Task NaiveWatcher_IsCaught(string trouble, string verdict)
    {
        var failure = await Assert.ThrowsAnyAsync<XunitException>(
            () => RunAsync(trouble, client => new NaiveWatcher(client, WaitIn(trouble))));

        Assert.StartsWith(verdict, failure.Message, StringComparison.Ordinal);
    }

    private static async Task ElectionAsync(Trial trial)
    {
        await trial.Nomad.Condition.StartElectionAsync();
        trial.Watch();
        await trial.Nomad.Requests.WaitForAsync(new RequestFilter { Status = 500 });
        await trial.Nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(4));
        await trial.ShouldReportAsync("ready");

        // Once more, while the watcher waits.
        await trial.Nomad.Condition.StartElectionAsync();
        await trial.Nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(4));
        await trial.SetStatusAsync("down");
        await trial.ShouldReportAsync("down");
    }

    private static async Task LostQuorumAsync(Trial trial)
    {
        await trial.Nomad.Condition.SetAsync(new() { Follower = true, NoQuorum = true });
        trial.Watch();
        await trial.Nomad.Requests.WaitForAsync("GET", "/v1/nodes");
        await trial.Nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(5));
        await trial.Nomad.Requests.WaitForAsync(new RequestFilter { Status = 500 });
        await trial.Nomad.Condition.ClearAsync();
        await trial.ShouldReportAsync("ready");
    }

    private static async Task LagAsync(Trial trial)
    {
        await trial.Nomad.Condition.SetAsync(new() { Follower = true, Lagging = true });
        await trial.SetStatusAsync("down");
        trial.Watch();
        await trial.ShouldReportAsync("down");
        Assert.True(await trial.NextReportAsync() == "down", "The watcher went back in time: it reported the old status of the node.");
    }

    private static async Task RestoreAsync(Trial trial)
    {
        await trial.Nomad.Snapshots.SaveAsync("ready");
        await trial.SetStatusAsync("down");
        trial.Watch();
        await trial.ShouldReportAsync("down");
        await trial.Nomad.Snapshots.RestoreAsNomadAsync("ready");
        await trial.ShouldReportAsync("ready");
    }

    private static async Task ClosedConnectionAsync(Trial trial)
    {
        trial.Watch();
        // HttpClient itself repeats a read three times.
        for (var time = 0; time < 5; time++)
        {
            await trial.Nomad.Requests.WaitForWatchersAsync("/v1/nodes");
            Assert.Equal(1, await trial.Nomad.Requests.InterruptAsync());
        }

        await trial.SetStatusAsync("down");
        await trial.ShouldReportAsync("down");
    }

    private static async Task SlowResponseAsync(Trial trial)
    {
        await trial.Nomad.Faults.AddAsync(new FaultRule { Path = "/v1/nodes", BytesPerSecond = 5000, Count = 1 });
        trial.Watch();
        await trial.ShouldReportAsync("ready");
    }

    private static async Task TooManyConnectionsAsync(Trial trial)
    {
        using (var other = trial.Nomad.CreateClient())
        {
            await other.GetStringAsync("/v1/regions");
            trial.Watch();
            await trial.Nomad.Requests.WaitForAsync(new RequestFilter { Status = 429 });
        }

        await trial.ShouldReportAsync("ready");
    }

    private static async Task LostLeadershipAsync(Trial trial)
    {
        await trial.Nomad.Jobs.RegisterAsync("repair", job => job.OfType("batch").With("ParameterizedJob", new JsonObject()));
        await trial.Nomad.Faults.AddAsync(
            new FaultRule { AfterWrite = true, Status = 500, Text = "leadership lost while committing log", Count = 1 });

        await trial.Watcher.OrderRepairAsync(trial.Stop);

        var repairs = (await trial.Nomad.Jobs.ListAsync()).Count(job => job.ID.StartsWith("repair/", StringComparison.Ordinal));
        Assert.True(repairs == 1, $"The repair was ordered {repairs} times.");
    }

    // A lag and a restore show only when a blocking query ends without a change.
    private static TimeSpan WaitIn(string trouble) => trouble is "lag" or "restore" ? Short : TimeSpan.FromMinutes(5);

    private static async Task RunAsync(string trouble, Func<HttpClient, IWatcher> watcher)
    {
        await using var trial = await Trial.StartAsync(watcher, maxConnections: trouble == "too many connections" ? 1 : 0);
        await Troubles[trouble](trial);
    }
}
