using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Testing.Builders;
using NomadNodes.Testing.Records;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Handles;

public sealed class JobsHandleTests
{
    [Theory]
    [ClassData(typeof(Servers))]
    public async Task WaitForRunningAsync_WaitsForAllThatIsWanted(Reach reach)
    {
        await using var reached = await Reached.StartAsync(reach, o => o.StartDelay = TimeSpan.Zero);
        var nomad = reached.Nomad;
        await nomad.Nodes.AddAsync(2);

        await nomad.Jobs.RegisterAsync("web", j => j.WithCount(3));
        var running = await nomad.Jobs.WaitForRunningAsync("web");

        Assert.Equal(["web.group[0]", "web.group[1]", "web.group[2]"], running.Select(one => one.Name).Order());
        Assert.All(running, one => Assert.Equal(("running", "run"), (one.ClientStatus, one.DesiredStatus)));
    }

    [Fact]
    public async Task RunAsync_ConsidersOnlyTheDeploymentOfItsVersion()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.UseJobTimes) = (ClockMode.Manual, true));
        await nomad.Nodes.AddAsync();
        await RunAsync(j => j.WithMeta("v", "0"));

        await Assert.ThrowsAsync<NomadTimeoutException>(() => RunAsync(j => j.Ending(TimeSpan.FromSeconds(1), exitCode: 1)));
        var running = await RunAsync(j => j.WithMeta("v", "3"));

        Assert.True(Assert.Single(running).DeploymentStatus?.Healthy);

        Task<IReadOnlyList<NomadAllocation>> RunAsync(Action<JobBuilder> build) => nomad.Jobs.RunAsync(
            "web", build: j => build(j.WithInGroup("Update", new JsonObject { ["AutoRevert"] = true, ["ProgressDeadline"] = 0 })));
    }

    [Fact]
    public async Task RunAsync_ReturnsTheAllocationsOfAnUpdate()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.StartDelay = TimeSpan.Zero);
        await nomad.Nodes.AddAsync();
        var old = await nomad.Jobs.RunAsync("web", 2);

        var running = await nomad.Jobs.RunAsync("web", 2, j => j.WithMeta("v", "1"));

        Assert.Equal(4, old.Concat(running).DistinctBy(one => one.ID).Count());
    }

    [Fact]
    public async Task RunAsync_OutlastsALongDeployment_OnlyWhileItMakesProgress()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.UseJobTimes) = (ClockMode.Manual, true));
        await nomad.Nodes.AddAsync();
        await nomad.Jobs.RunAsync("web", 10);

        var running = await UpdateAsync("1", canaries: 0);
        var stuck = await Assert.ThrowsAsync<NomadTimeoutException>(() => UpdateAsync("2", canaries: 1));

        Assert.Equal(10, running.Count);
        Assert.StartsWith("Waited 30 min", stuck.Message, StringComparison.Ordinal);

        Task<IReadOnlyList<NomadAllocation>> UpdateAsync(string version, int canaries) => nomad.Jobs.RunAsync("web", 10, j => j
            .WithMeta("v", version)
            .WithInGroup("Update", new JsonObject { ["MaxParallel"] = 1, ["MinHealthyTime"] = 120_000_000_000, ["Canary"] = canaries }));
    }

    [Fact]
    public async Task RunAsync_DoesNotCountAnEarlierRunOfABatchJob()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await nomad.Nodes.AddAsync();
        await nomad.Jobs.RunAsync("report", build: j => j.OfType("batch").Ending(TimeSpan.FromHours(2)));

        await Assert.ThrowsAsync<NomadTimeoutException>(() =>
            nomad.Jobs.RunAsync("report", build: j => j.OfType("batch").WithResources(cpu: 9_000_000, memory: 64)));
    }

    [Fact]
    public async Task RunAsync_IgnoresAFailure_OnANodeThatTheNewVersionExcludes()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await FailASystemJobOnOneOfTwoNodesAsync(nomad);

        var running = await nomad.Jobs.RunAsync("agent", build: j => j.OfType("system").WithConstraint("${node.unique.name}", "!=", "n0"));

        Assert.Equal("n1", Assert.Single(running).NodeName);
    }

    [Fact]
    public async Task WaitForRunningAsync_AwaitsTheRepairOfASystemJob_WhileItsNodeCanBeUsed()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var node = await FailASystemJobOnOneOfTwoNodesAsync(nomad);

        await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Jobs.WaitForRunningAsync("agent", Timeouts.Short));
        await nomad.Nodes.SetEligibilityAsync(node.ID, eligible: false);

        Assert.Single(await nomad.Jobs.WaitForRunningAsync("agent"));
    }

    [Fact]
    public async Task RunAsync_AwaitsNothing_ForASystemJobWithTheCountZero()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await nomad.Nodes.AddAsync();

        Assert.Empty(await nomad.Jobs.RunAsync("agent", build: j => j.OfType("system").WithCount(0)));
    }

    [Fact]
    public async Task WaitForRunningAsync_WaitsForASystemJobOnEveryNode()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.StartDelay = TimeSpan.Zero);
        await nomad.Nodes.AddAsync(3);

        await nomad.Jobs.RegisterAsync("agent", j => j.OfType("system"));

        Assert.Equal(3, (await nomad.Jobs.WaitForRunningAsync("agent")).Select(one => one.NodeID).Distinct().Count());
    }

    [Fact]
    public async Task WaitForRunningAsync_SaysWhatThereIs_IfThereIsNoNode()
    {
        await using var nomad = await NomadServer.StartAsync();
        await nomad.Jobs.RegisterAsync("web");

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Jobs.WaitForRunningAsync("web", Timeouts.Short));

        Assert.Equal("[]", error.LastSeen);
        await Assert.ThrowsAsync<NomadControlException>(() => nomad.Jobs.WaitForRunningAsync("nothing"));
    }

    [Theory]
    [InlineData(ClockMode.Manual)]
    [InlineData(ClockMode.Real)]
    public async Task RunAsync_ReturnsHealthyAllocations(ClockMode clock)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = clock);
        await nomad.Nodes.AddAsync(2);

        var running = await nomad.Jobs.RunAsync("web", count: 3);
        var batch = await nomad.Jobs.RunAsync("nightly", build: j => j.OfType("batch").Ending(TimeSpan.FromHours(2)));

        Assert.Equal((3, 1), (running.Count, batch.Count));
        Assert.All(
            await nomad.Jobs.AllocationsAsync("web"),
            one => Assert.Equal(("running", true), (one.ClientStatus, one.DeploymentStatus?.Healthy)));
    }

    [Theory]
    [InlineData(ClockMode.Manual)]
    [InlineData(ClockMode.Real)]
    public async Task RunAsync_SaysWhyAJobIsNotPlaced(ClockMode clock)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = clock);
        await nomad.Nodes.AddAsync(n => n.Named("small").WithResources(cpu: 500, memory: 8000));

        var large = await Assert.ThrowsAsync<NomadTimeoutException>(() =>
            nomad.Jobs.RunAsync("web", 3, j => j.WithResources(cpu: 1000, memory: 64), Timeouts.Short));
        var other = await Assert.ThrowsAsync<NomadTimeoutException>(() =>
            nomad.Jobs.RunAsync("train", 1, j => j.WithConstraint("${node.class}", "=", "a100"), Timeouts.Short));
        var nowhere = await Assert.ThrowsAsync<NomadTimeoutException>(() =>
            nomad.Jobs.RunAsync("batch", 1, j => j.InPool("default").InDatacenters("dc9"), Timeouts.Short));

        Assert.Contains("Last state: none.", large.Message, StringComparison.Ordinal);
        Assert.Contains("web: 0 of 3 placed; 1 node evaluated, exhausted: cpu (1)", large.Message, StringComparison.Ordinal);
        Assert.Contains(
            "train: 0 of 1 placed; 1 node evaluated, excluded: ${node.class} = a100 (1)",
            other.Message,
            StringComparison.Ordinal);
        Assert.Contains(
            "batch: 0 of 1 placed; no eligible node in the node pool default and the job's datacenters",
            nowhere.Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Objects_AreShownInOneLine()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.SimulationSeed) = (ClockMode.Manual, 1));
        var node = await nomad.Nodes.AddAsync(n => n.Named("web-1"));
        var running = await nomad.Jobs.RunAsync("web");

        Assert.Equal($"web-1 ({node.ID[..8]}): ready, eligible", $"{node}");
        Assert.Equal($"web.group[0] ({running[0].ID[..8]}) on web-1: running, healthy", $"{(await nomad.Jobs.AllocationsAsync("web"))[0]}");
        Assert.Equal("web: running", $"{await nomad.Jobs.GetAsync("web")}");
    }

    [Fact]
    public async Task WaitForRunningAsync_HintsAtTheSimulation_IfItIsManual()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Simulation = SimulationMode.Manual);
        await nomad.Nodes.AddAsync();
        await nomad.Jobs.RegisterAsync("web");

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Jobs.WaitForRunningAsync("web", Timeouts.Short));

        Assert.Contains("Allocations.RunAsync", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task RegisterAsync_StoresWhatTheBuilderSays()
    {
        await using var nomad = await NomadServer.StartAsync();
        await nomad.Pools.AddAsync("gpu");

        var job = await nomad.Jobs.RegisterAsync("train", j => j
            .OfType("batch")
            .InPool("gpu")
            .InDatacenters("dc1", "eu-*")
            .WithPriority(70)
            .WithCount(2)
            .WithMeta("team", "ml")
            .WithMeta("cost", "high")
            .WithConstraint("${node.class}", "=", "a100").WithResources(500, 256).Ending(TimeSpan.FromSeconds(90), exitCode: 1)
            .With("Name", "training").WithInGroup("MaxRunDuration", 3_600_000_000_000));

        Assert.Equal(("train", "training", "batch", "gpu", 70), (job.ID, job.Name, job.Type, job.NodePool, job.Priority));
        Assert.Equal(["dc1", "eu-*"], job.Datacenters);
        Assert.Equal("ml", job.Meta!["team"]);
        var group = Assert.Single(job.TaskGroups);
        Assert.Equal(("group", 2), (group.Name, group.Count));
        Assert.Equal("a100", job.Other["Constraints"][0].GetProperty("RTarget").GetString());
        var task = group.Other["Tasks"][0];
        Assert.Equal(500, task.GetProperty("Resources").GetProperty("CPU").GetInt32());
        Assert.Equal("90s", task.GetProperty("Config").GetProperty("run_for").GetString());
    }

    [Fact]
    public async Task RegisterAsync_TakesAJobAsItIs()
    {
        await using var nomad = await NomadServer.StartAsync();
        var json = JsonNode.Parse(
            """{"ID": "raw", "Type": "batch", "TaskGroups": [{"Name": "a", "Tasks": [{"Name": "t", "Driver": "exec"}]},"""
            + """ {"Name": "b", "Count": 3, "Tasks": [{"Name": "t", "Driver": "exec"}]}]}""")!
            .AsObject();

        var job = await nomad.Jobs.RegisterAsync(json);

        Assert.Equal([("a", 1), ("b", 3)], job.TaskGroups.Select(group => (group.Name, group.Count)));
        await Assert.ThrowsAsync<ArgumentException>(() => nomad.Jobs.RegisterAsync(new JsonObject()));
        await Assert.ThrowsAsync<ArgumentException>(() => nomad.Jobs.RegisterAsync(""));
    }

    [Fact]
    public async Task RegisterAsync_ThrowsWithTheServersErrors_IfItIsRejected()
    {
        await using var nomad = await NomadServer.StartAsync();

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Jobs.RegisterAsync("web", j => j.WithPriority(1000)));

        Assert.Contains("priority", error.Message, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task StopAsync_StopsOrPurges()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.StartDelay, o.StopDelay) = (TimeSpan.Zero, TimeSpan.Zero));
        await nomad.Nodes.AddAsync();
        await nomad.Jobs.RegisterAsync("web");
        await nomad.Jobs.WaitForRunningAsync("web");

        await nomad.Jobs.StopAsync("web");
        var dead = await nomad.Jobs.WaitForAsync("web", job => job.Status == "dead");
        var allocations = await nomad.Jobs.WaitForAllocationsAsync("web", all => all.All(one => one.ClientStatus == "complete"));
        await nomad.Jobs.StopAsync("web", purge: true);

        Assert.True(dead.Stop);
        Assert.Single(allocations);
        Assert.Null(await nomad.Jobs.FindOrNullAsync("web"));
        Assert.Empty(await nomad.Jobs.ListAsync());
    }

    [Fact]
    public async Task Ending_EndsATask_OnTheClustersClock()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await nomad.Nodes.AddAsync();
        await nomad.Jobs.RegisterAsync("nightly", j => j.OfType("batch").Ending(TimeSpan.FromHours(2)));

        await nomad.Clock.AdvanceAsync(TimeSpan.FromHours(1));
        var meanwhile = await nomad.Jobs.AllocationsAsync("nightly");
        await nomad.Clock.AdvanceAsync(TimeSpan.FromHours(2));

        Assert.Equal("running", Assert.Single(meanwhile).ClientStatus);
        Assert.Equal("complete", Assert.Single(await nomad.Jobs.AllocationsAsync("nightly")).ClientStatus);
        Assert.Equal("dead", (await nomad.Jobs.GetAsync("nightly")).Status);
    }

    [Fact]
    public async Task Namespace_IsThatOfTheJob()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.SeedDocument = """{"Namespaces": [{"Name": "team"}]}""");

        await nomad.Jobs.RegisterAsync("web", j => j.InNamespace("team"));

        Assert.Null(await nomad.Jobs.FindOrNullAsync("web"));
        Assert.Equal("team", (await nomad.Jobs.GetAsync("web", "team")).Namespace);
        Assert.Equal("web", Assert.Single(await nomad.Jobs.ListAsync("Type == service")).ID);
        Assert.Empty(await nomad.Jobs.ListAsync(@namespace: "default"));
    }

    /// <returns>The node with the failed allocation.</returns>
    private static async Task<NomadNode> FailASystemJobOnOneOfTwoNodesAsync(NomadServer nomad)
    {
        var nodes = await nomad.Nodes.AddAsync(2, (n, i) => n.Named($"n{i}"));
        await nomad.Jobs.RunAsync("agent", build: j => j.OfType("system"));
        await nomad.Allocations.SetStatusAsync(nodes[0].ID, "agent", "failed");
        return nodes[0];
    }
}
