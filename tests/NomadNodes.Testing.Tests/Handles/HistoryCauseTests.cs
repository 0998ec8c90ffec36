using NomadNodes.Settings;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Tests.Handles;

/// <summary>The history says how drains have ended, and what has stopped allocations.</summary>
public sealed class HistoryCauseTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Theory]
    [InlineData(3600, "itself", null)]
    [InlineData(0, "itself", null)]
    [InlineData(2, "deadline", ", by its deadline of 2s")]
    [InlineData(-1, "force", ", by force")]
    public async Task Drain_SaysWhatHasEndedIt(int seconds, string endedBy, string? text)
    {
        await using var nomad = await StartAsync();
        var old = await RunWebAsync(nomad, spareNodes: 1);

        await nomad.Nodes.DrainAsync(old.ID, TimeSpan.FromSeconds(seconds));
        await nomad.Clock.AdvanceAsync(5 * Minute);

        var end = Assert.Single((await nomad.History.GetAsync()).Changes, change => change.EndedBy is not null);
        Assert.Equal(("drain-completed", endedBy), (end.Change, end.EndedBy));
        Assert.Equal(endedBy == "deadline" ? TimeSpan.FromSeconds(seconds) : null, end.Deadline);
        foreach (var id in new[] { old.ID, null })
        {
            var error = await Record.ExceptionAsync(() => nomad.History.ShouldHaveDrainedWithoutForceAsync(id));
            Assert.Equal(text is null, error is null);
            Assert.Contains(text ?? "", error?.Message ?? "");
        }
    }

    [Fact]
    public async Task DeadlineInSeconds_IsNamedByEachCheck_AlsoWithoutTheListOfChanges()
    {
        await using var nomad = await StartAsync(capacity: 1);
        using var client = nomad.CreateClient();
        var old = await RunWebAsync(nomad, spareNodes: 1);

        await client.PostAsJsonAsync($"/v1/node/{old.ID}/drain", new { DrainSpec = new { Deadline = 3600 } });
        await nomad.Clock.AdvanceAsync(Minute);
        await client.PostAsync($"/v1/node/{old.ID}/purge", null);

        string[] failures =
        [
            await FailureAsync(nomad.History.ShouldHaveDrainedWithoutForceAsync()),
            await FailureAsync(nomad.History.ShouldHaveDrainedWithoutForceAsync(old.ID)),
            await FailureAsync(nomad.History.ShouldHaveRunAtLeastAsync("web", 2)),
            await FailureAsync(nomad.History.ShouldHaveBeenBelowAtMostAsync("web", TimeSpan.Zero)),
        ];
        Assert.All(failures, failure => Assert.Matches(
            @"old: drain-started, by request 1: .*\s+.* old: drain-completed, by its deadline of 3.6µs\s+The Deadline .* in nanoseconds",
            failure));
    }

    [Fact]
    public async Task Limit_IsRejected_ForBothAPoolAndADatacenter()
    {
        await using var nomad = await StartAsync();

        await Assert.ThrowsAsync<ArgumentException>("datacenter", () => nomad.History.ShouldHaveDrainedAtMostAsync(1, "default", "dc1"));
    }

    [Fact]
    public async Task DrainWithoutForce_NeedsACompletedDrain()
    {
        await using var nomad = await StartAsync(capacity: 4);
        var nodes = await nomad.Nodes.AddAsync(2);
        Assert.Contains("no drain has completed.", await FailureAsync(nomad.History.ShouldHaveDrainedWithoutForceAsync()));
        Assert.Contains("no drain of", await FailureAsync(nomad.History.ShouldHaveDrainedWithoutForceAsync(nodes[0].ID)));

        await nomad.Nodes.DrainAsync(nodes[0].ID);
        await nomad.Clock.AdvanceAsync(Minute);
        await nomad.Nodes.AddAsync(4);

        await nomad.History.ShouldHaveDrainedWithoutForceAsync();
        Assert.Contains("History:Capacity", await FailureAsync(nomad.History.ShouldHaveDrainedWithoutForceAsync(nodes[0].ID)));
    }

    [Theory]
    [InlineData(false, "old: down")]
    [InlineData(true, "old: removed")]
    public async Task LostNode_IsNamed_WithTheDrainThatItInterrupted(bool isPurged, string loss)
    {
        await using var nomad = await StartAsync();
        var old = await RunWebAsync(nomad, spareNodes: 1);
        await nomad.Nodes.DrainAsync(old.ID);

        await (isPurged ? nomad.Nodes.RemoveAsync(old.ID) : nomad.Nodes.ExpireAsync(old.ID));
        await nomad.Clock.AdvanceAsync(Minute);

        Assert.Matches(
            $@"caused it:\s+.* old: drain-started.*\s+.* {loss}, during its drain",
            await FailureAsync(nomad.History.ShouldHaveRunAtLeastAsync("web", 2)));
    }

    [Fact]
    public async Task DrainWhoseAllocationsWereReplaced_IsNoCause()
    {
        await using var nomad = await StartAsync();
        var old = await RunWebAsync(nomad, spareNodes: 0);
        var spare = await nomad.Nodes.AddAsync(n => n.Named("spare"));
        await nomad.Nodes.DrainAsync(old.ID);
        await nomad.Clock.AdvanceAsync(5 * Minute);

        await nomad.Nodes.SilenceAsync(spare.ID);
        await nomad.Clock.AdvanceAsync(2 * Minute);

        var cause = Assert.Single((await nomad.History.GetAsync()).Groups[0].LowestAt!.Causes);
        Assert.Equal(("spare", "down"), (cause.Name, cause.Change));
        Assert.Contains(
            "No node had room for a replacement: no eligible node",
            await FailureAsync(nomad.History.ShouldHaveBeenBelowAtMostAsync("web", Minute / 2)));
    }

    [Fact]
    public async Task CancelledDrain_IsNoCause_OfALaterStop()
    {
        await using var nomad = await StartAsync();
        using var client = nomad.CreateClient();
        var node = await nomad.Nodes.AddAsync();
        var running = await nomad.Jobs.RunAsync("web", 1, j => j.WithMigrate(0));
        await nomad.Nodes.DrainAsync(node.ID);
        await nomad.Nodes.CancelDrainAsync(node.ID);
        await nomad.Clock.AdvanceAsync(Minute);

        (await client.PostAsync($"/v1/allocation/{running[0].ID}/stop", null)).EnsureSuccessStatusCode();
        await nomad.Clock.AdvanceAsync(Minute);

        Assert.Contains("No drain and no lost node caused it.", await FailureAsync(nomad.History.ShouldHaveRunAtLeastAsync("web", 1)));
    }

    [Fact]
    public async Task TimeBelow_NamesTheDrainThatCameBeforeTheNewNode()
    {
        await using var nomad = await StartAsync();
        var old = await RunWebAsync(nomad, spareNodes: 0);
        await nomad.History.ShouldHaveBeenBelowAtMostAsync("web", TimeSpan.Zero);

        await nomad.Nodes.DrainAsync(old.ID);
        await nomad.Clock.AdvanceAsync(2 * Minute);
        await nomad.Nodes.AddAsync(n => n.Named("late"));
        await nomad.Clock.AdvanceAsync(5 * Minute);

        await nomad.History.ShouldHaveBeenBelowAtMostAsync("web", (await nomad.History.GetAsync()).Groups[0].TimeBelow);
        Assert.Matches(
            @"at most 1m0s, but it was for 2m.*\s+1m59.* No node had room for a replacement until late joined: .*\s+.* old: drain-started",
            await FailureAsync(nomad.History.ShouldHaveBeenBelowAtMostAsync("web", Minute)));
    }

    [Fact]
    public async Task TimeBelow_NeedsAGroupThatHasRunComplete()
    {
        await using var nomad = await StartAsync();
        await nomad.Jobs.RegisterAsync("web");
        await nomad.Snapshots.SaveAsync("start");
        Assert.Contains("never run complete", await FailureAsync(nomad.History.ShouldHaveBeenBelowAtMostAsync("web", Minute)));
        await nomad.Nodes.AddAsync();
        await nomad.Clock.AdvanceAsync(Minute);

        await nomad.Snapshots.RestoreAsync("start");

        Assert.Contains("since the restore", await FailureAsync(nomad.History.ShouldHaveBeenBelowAtMostAsync("web", Minute)));
        Assert.Contains("no job 'wbe'", await FailureAsync(nomad.History.ShouldHaveBeenBelowAtMostAsync("wbe", Minute)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Drain_IsNamed_AfterAClearOrARestore(bool isRestored)
    {
        await using var nomad = await StartAsync();
        var old = await RunWebAsync(nomad, spareNodes: 1);
        await nomad.Nodes.DrainAsync(old.ID);
        await nomad.Snapshots.SaveAsync("draining");

        await (isRestored ? nomad.Snapshots.RestoreAsync("draining") : nomad.History.ClearAsync());
        await nomad.Clock.AdvanceAsync(Minute);

        Assert.Matches(@"caused it:\s+.* old: drain-started", await FailureAsync(nomad.History.ShouldHaveRunAtLeastAsync("web", 3)));
    }

    private static Task<NomadServer> StartAsync(int capacity = 1000) => NomadServer.StartAsync(o =>
    {
        (o.Clock, o.UseJobTimes) = (ClockMode.Manual, true);
        o.Adjust = settings => settings with { History = new HistorySettings { Capacity = capacity } };
    });

    /// <summary>Runs three allocations on the node old, and returns it.</summary>
    private static async Task<NomadNode> RunWebAsync(NomadServer nomad, int spareNodes)
    {
        var node = await nomad.Nodes.AddAsync(n => n.Named("old"));
        await nomad.Jobs.RunAsync("web", 3);
        if (spareNodes > 0)
        {
            await nomad.Nodes.AddAsync(spareNodes);
        }

        return node;
    }

    private static async Task<string> FailureAsync(Task assertion) =>
        (await Assert.ThrowsAsync<NomadAssertionException>(() => assertion)).Message;
}
