using NomadNodes.Settings;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Tests.Handles;

public sealed class HistoryHandleTests
{
    [Fact]
    public async Task Changes_AreInOrder_WithTheirRequests()
    {
        await using var nomad = await StartAsync();
        using var client = nomad.CreateClient();
        var node = await nomad.Nodes.AddAsync(n => n.Named("one").InPool("gpu"));

        await client.PostAsJsonAsync($"/v1/node/{node.ID}/drain", new { DrainSpec = new { Deadline = 0 } });
        var clock = await nomad.Clock.GetAsync();
        await nomad.Nodes.SetEligibilityAsync(node.ID, true);
        await nomad.Jobs.RunAsync("web", build: job => job.InPool("gpu"));
        await nomad.Nodes.DrainAsync(node.ID);
        await nomad.Nodes.DrainAsync(node.ID, TimeSpan.FromHours(2));
        await nomad.Nodes.CancelDrainAsync(node.ID);
        await nomad.Nodes.SetEligibilityAsync(node.ID, true);
        await nomad.Nodes.AddEventAsync(node.ID, "disk full");
        await nomad.Nodes.ExpireAsync(node.ID);
        await client.PostAsync($"/v1/node/{node.ID}/purge", null);
        await nomad.Pools.AddAsync("gpu");
        await nomad.Pools.AddAsync("edge");
        await nomad.Pools.RemoveAsync("edge");

        var changes = (await nomad.History.GetAsync()).Changes;
        Assert.Equal(
            "gpu created, one registered, one drain-started, one ineligible, one drain-completed, one eligible, one drain-started, "
                + "one ineligible, one drain-updated, one drain-canceled, one eligible, one updated, one down, one removed, gpu updated, "
                + "edge created, edge deleted",
            string.Join(", ", changes.Select(change => $"{change.Name} {change.Change}")));
        Assert.Equal(changes.Select(change => change.Index).Order(), changes.Select(change => change.Index));
        Assert.Equal(new HistoryRequest { Method = "PUT", Path = "/_emulator/nodes" }, changes[1].Request);
        Assert.Equal(new HistoryRequest { Sequence = 1, Method = "POST", Path = $"/v1/node/{node.ID}/drain" }, changes[2].Request);
        Assert.Equal((null, clock.Now), (changes[4].Request, changes[4].Time));
    }

    [Fact]
    public async Task ConcurrentWrites_EachKeepTheirRequest()
    {
        await using var nomad = await NomadServer.StartAsync();
        using var client = nomad.CreateClient();

        await Task.WhenAll(Enumerable.Range(0, 100).Select(i => client.PutAsJsonAsync($"/v1/node/pool/p{i}", new { Name = $"p{i}" })));

        var changes = (await nomad.History.GetAsync()).Changes;
        Assert.Equal(100, changes.Count);
        Assert.All(changes, change => Assert.Equal($"/v1/node/pool/{change.Name}", change.Request?.Path));
    }

    [Fact]
    public async Task MostDraining_IsExact_EvenWithoutTheListOfChanges()
    {
        await using var nomad = await StartAsync(capacity: 1);
        var nodes = await nomad.Nodes.AddAsync(3, (n, i) => n.Named($"n{i}").InPool(i == 0 ? "a" : "b").InDatacenter($"dc{i}"));
        await nomad.Jobs.RunAsync("web", count: 3, job => job.InPool("all"));

        foreach (var node in nodes)
        {
            await nomad.Nodes.DrainAsync(node.ID);
        }

        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
        await nomad.Nodes.DrainAsync(nodes[0].ID);

        var history = await nomad.History.GetAsync();
        Assert.Equal((3, 1), (history.MostDraining, history.Changes.Count));
        Assert.Equal(new Dictionary<string, int> { ["a"] = 1, ["b"] = 2 }, history.MostDrainingByPool);
        await nomad.History.ShouldHaveDrainedAtMostAsync(3);
        await nomad.History.ShouldHaveDrainedAtMostAsync(1, pool: "a");
        await nomad.History.ShouldHaveDrainedAtMostAsync(1, datacenter: "*");
        Assert.Matches(
            @"at most 1 node\(s\) in b .* but 2 drained at once.*\s+index .* node n1: drain-started, by PUT .*\s+index .* node n2: drain-",
            await FailureAsync(nomad.History.ShouldHaveDrainedAtMostAsync(1, pool: "*")));
        Assert.StartsWith(
            "No node is in the node pool 'c'.", await FailureAsync(nomad.History.ShouldHaveDrainedAtMostAsync(1, pool: "c")));
        Assert.Contains("History:Capacity", await FailureAsync(nomad.History.ShouldHaveDrainedBeforeRemovalAsync()));
        Assert.Contains("History:Capacity", await FailureAsync(nomad.History.ShouldHaveInOrderAsync(nodes[0].ID, ["registered"])));
    }

    [Fact]
    public async Task Lowest_CountsFromWhenTheGroupFirstRanComplete()
    {
        await using var nomad = await StartAsync();
        var node = await nomad.Nodes.AddAsync(n => n.Named("old"));
        await nomad.Jobs.RegisterAsync("web", j => j.WithCount(3));
        Assert.Contains("never run complete: 0 of 3", await FailureAsync(nomad.History.ShouldHaveRunAtLeastAsync("web", 0)));
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
        await nomad.History.ShouldHaveRunAtLeastAsync("web", 3);
        Assert.Equal(["registered"], (await nomad.History.GetAsync()).Changes.Select(change => change.Change));

        await nomad.Nodes.DrainAsync(node.ID);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
        await nomad.Nodes.AddAsync();
        var recovered = await nomad.Clock.AdvanceUntilAsync(async () => (await nomad.History.GetAsync()).Groups[0].Running == 3);

        var web = Assert.Single((await nomad.History.GetAsync()).Groups);
        Assert.Equal((3, 2, recovered.Now - web.LowestAt!.Time), (web.Count, web.Lowest, web.TimeBelow));
        Assert.Matches(
            @"fewer than 3 .* but 2 ran at .* when one stopped on old. These .* caused it:\s+index .* node old: drain-started",
            await FailureAsync(nomad.History.ShouldHaveRunAtLeastAsync("web", 3)));
        Assert.Contains("no job 'wbe'", await FailureAsync(nomad.History.ShouldHaveRunAtLeastAsync("wbe", 1)));
    }

    [Fact]
    public async Task Lowest_DoesNotCountAllocationsThatWereToldToStop()
    {
        await using var nomad = await StartAsync();
        var node = await nomad.Nodes.AddAsync();
        await nomad.Jobs.RunAsync("web", 3);
        await nomad.Nodes.AddAsync();

        await nomad.Nodes.DrainAsync(node.ID, deadline: TimeSpan.FromSeconds(-1));
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        var web = Assert.Single((await nomad.History.GetAsync()).Groups);
        Assert.Equal((0, 3), (web.Lowest, web.Running));
    }

    [Fact]
    public async Task Group_ThatIsIncompleteAtAClear_StillCounts()
    {
        await using var nomad = await StartAsync();
        var node = await nomad.Nodes.AddAsync();
        await nomad.Jobs.RunAsync("web", 3);
        await nomad.Nodes.DrainAsync(node.ID);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        await nomad.History.ClearAsync();

        Assert.Equal(2, Assert.Single((await nomad.History.GetAsync()).Groups).Lowest);
    }

    [Fact]
    public async Task Order_OfDrainAndRemoval_IsChecked()
    {
        await using var nomad = await StartAsync();
        var nodes = await nomad.Nodes.AddAsync(2, (n, i) => n.Named($"n{i}"));
        await nomad.Nodes.DrainAsync(nodes[0].ID);
        await nomad.Nodes.DrainAsync(nodes[1].ID);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
        Assert.Contains("was not removed", await FailureAsync(nomad.History.ShouldHaveDrainedBeforeRemovalAsync()));

        await nomad.Nodes.SetEligibilityAsync(nodes[1].ID, true);
        await nomad.Nodes.RemoveAsync(nodes[0].ID);
        await nomad.Nodes.RemoveAsync(nodes[1].ID);

        await nomad.History.ShouldHaveDrainedBeforeRemovalAsync(nodes[0].ID);
        await nomad.History.ShouldHaveInOrderAsync(nodes[1].ID, ["drain-completed", "eligible", "removed"]);
        Assert.StartsWith("The node n1 was removed before", await FailureAsync(nomad.History.ShouldHaveDrainedBeforeRemovalAsync()));
        Assert.Contains(
            "no ineligible after drain-started",
            await FailureAsync(nomad.History.ShouldHaveInOrderAsync(nodes[0].ID, ["drain-started", "ineligible"])));
        await Assert.ThrowsAsync<ArgumentException>(() => nomad.History.ShouldHaveInOrderAsync(nodes[0].ID, ["purged"]));
    }

    [Fact]
    public async Task ClearAndReset_BeginAgain_AndARestoreGoesOn()
    {
        await using var nomad = await StartAsync();
        var nodes = await nomad.Nodes.AddAsync(2);
        await nomad.Snapshots.SaveAsync("without-jobs");
        await nomad.Jobs.RunAsync("web", 2);
        await nomad.Nodes.DrainAsync(nodes[0].ID);
        await nomad.Nodes.DrainAsync(nodes[1].ID);
        await nomad.Nodes.CancelDrainAsync(nodes[1].ID);

        await nomad.History.ClearAsync();
        var cleared = await nomad.History.GetAsync();
        await nomad.Snapshots.RestoreAsync("without-jobs");
        await nomad.Nodes.DrainAsync(nodes[1].ID);
        var restored = await nomad.History.GetAsync();
        await nomad.State.ResetAsync();
        var reset = await nomad.History.GetAsync();

        Assert.Equal((1, 0, 2), (cleared.MostDraining, cleared.Changes.Count, cleared.Groups[0].Lowest));
        Assert.Equal((1, "restored", 2), (restored.MostDraining, restored.Changes[0].Change, restored.Groups[0].Lowest));
        Assert.Equal((0, 0, 0), (reset.MostDraining, reset.Changes.Count, reset.Groups.Count));
    }

    [Fact]
    public async Task DrainBeforeRemoval_IsUndoneByARestore_ButNotByAClear()
    {
        await using var nomad = await StartAsync();
        var nodes = await nomad.Nodes.AddAsync(2);
        await nomad.Nodes.DrainAsync(nodes[0].ID);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
        await nomad.Snapshots.SaveAsync("one-drained");
        await nomad.Nodes.DrainAsync(nodes[1].ID);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        await nomad.Snapshots.RestoreAsNomadAsync("one-drained");
        await nomad.Nodes.RemoveAsync(nodes[1].ID);
        var undone = await FailureAsync(nomad.History.ShouldHaveDrainedBeforeRemovalAsync());
        await nomad.History.ClearAsync();
        await nomad.Nodes.RemoveAsync(nodes[0].ID);

        Assert.Contains($"{nodes[1].Name} was removed before a drain of it was complete", undone);
        await nomad.History.ShouldHaveDrainedBeforeRemovalAsync();
    }

    [Fact]
    public async Task JobThatARestorePutsBackToItsStart_MustRunCompleteAgain()
    {
        await using var nomad = await StartAsync();
        using var client = nomad.CreateClient();
        var tasks = new[] { new { Name = "t", Driver = "docker" } };
        await client.PutAsJsonAsync("/v1/jobs", new { Job = new { ID = "web", TaskGroups = new[] { new { Name = "g", Tasks = tasks } } } });
        await nomad.Snapshots.SaveAsync("without-nodes");
        await nomad.Nodes.AddAsync();
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
        await nomad.History.ShouldHaveRunAtLeastAsync("web", 1);

        await nomad.Snapshots.RestoreAsync("without-nodes");

        Assert.EndsWith(
            "it has not run complete since the restore: 0 of 1 run.",
            await FailureAsync(nomad.History.ShouldHaveRunAtLeastAsync("web", 1)));
    }

    private static Task<NomadServer> StartAsync(int capacity = 1000) => NomadServer.StartAsync(o =>
    {
        o.Clock = ClockMode.Manual;
        o.Adjust = settings => settings with { History = new HistorySettings { Capacity = capacity } };
    });

    private static async Task<string> FailureAsync(Task assertion) =>
        (await Assert.ThrowsAsync<NomadAssertionException>(() => assertion)).Message;
}
