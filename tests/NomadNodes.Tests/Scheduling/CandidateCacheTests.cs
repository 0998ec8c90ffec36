using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Tests.Simulation;

namespace NomadNodes.Tests.Scheduling;

public sealed class CandidateCacheTests
{
    private static readonly Job Anywhere = new() { NodePool = NodePool.All, Datacenters = ["*"] };

    private readonly CandidateCache _cache = new();

    [Fact]
    public async Task Usage_IsKept_UntilAnAllocationOfTheNodeChanges()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 3);
        var before = _cache.For(Anywhere, cluster.State);
        Array.ForEach(before.Nodes, known => known.Usage = new NodeUsage(known.Node));

        await cluster.RegisterAsync("\"Count\":1");

        Assert.Same(before, _cache.For(Anywhere, cluster.State));
        Assert.Equal(Assert.Single(cluster.Live).NodeID, Assert.Single(before.Nodes, known => known.Usage is null).Node.ID);
    }

    [Fact]
    public async Task Candidates_FollowTheNodes_ForwardsAndBackwards()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 3);
        var first = cluster.State;
        Assert.Equal(IdsOf(1, 2, 3), Ids(_cache.For(Anywhere, first)));

        await cluster.DrainAsync(2, new DrainSpec(0, IgnoreSystemJobs: false));
        await cluster.RegisterNodeAsync(4);

        Assert.Equal(IdsOf(1, 3, 4), Ids(_cache.For(Anywhere, cluster.State)));
        Assert.Equal(IdsOf(1, 2, 3), Ids(_cache.For(Anywhere, first)));
    }

    [Fact]
    public async Task Candidates_DependOnTheNodePoolAndTheDatacenters()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);

        Assert.Single(_cache.For(Anywhere, cluster.State).Nodes);
        Assert.Empty(_cache.For(Anywhere with { NodePool = "gpu" }, cluster.State).Nodes);
        Assert.Empty(_cache.For(Anywhere with { Datacenters = ["dc9"] }, cluster.State).Nodes);
    }

    [Fact]
    public void Kinds_DependOnTheClassAndTheUsableDrivers()
    {
        (string Class, bool Healthy)[] nodes = [("a", true), ("a", false), ("b", true), ("a", true), ("", true), ("", true)];

        var candidates = new CandidateNodes(Anywhere, nodes.Select((node, i) => new KnownNode(Make.Node(i) with
        {
            ComputedClass = node.Class,
            Drivers = new Dictionary<string, DriverInfo> { ["exec"] = new() { Detected = true, Healthy = node.Healthy } },
        })));

        Assert.Equal([0, 1, 2, 0, 4, 5], candidates.Kinds);
    }

    [Fact]
    public void Usage_IsShared_UntilAPlanChangesIt()
    {
        var known = new KnownNode(Make.Node(1));
        var node = new PlacementNode(known, 0, one => new NodeUsage(one), []);
        node.Involve();
        Assert.Same(node.Usage, known.Usage);

        node.Place(new Allocation());

        Assert.Equal((1, 0), (node.Usage.Allocs, known.Usage!.Allocs));
    }

    private static IEnumerable<string> IdsOf(params int[] numbers) => numbers.Select(number => Make.Node(number).ID);

    private static IEnumerable<string> Ids(CandidateNodes candidates) => candidates.Nodes.Select(known => known.Node.ID);
}
