using NomadNodes.Model;
using NomadNodes.Scheduling;

namespace NomadNodes.Tests.Scheduling;

/// <summary>A placement ranks only the changed nodes again, with any number of nodes.</summary>
public sealed class RankedNodesTests
{
    private const int Racks = 4;

    private static readonly HashSet<PlacementNode> None = [];

    private readonly List<PlacementNode> _changes = [];
    private readonly List<string> _scored = [];
    private readonly JobPresence _presence = new([]);
    private readonly PlacementNode[] _nodes;
    private readonly RankedNodes _ranked;

    public RankedNodesTests()
    {
        _nodes =
        [
            .. Enumerable.Range(0, 1_000)
                .Select(i => new PlacementNode(new KnownNode(Make.Node(i, rack: $"r{i % Racks}")), i, node => new(node), _changes)),
        ];
        _ranked = Rank("${meta.rack}");
        _scored.Clear();
    }

    [Fact]
    public void Update_ScoresOnlyNodesThatHaveChanged()
    {
        _changes.AddRange([_nodes[7], _nodes[500]]);

        _ranked.Update(static _ => null, static _ => "", static _ => 0);

        Assert.Equal([_nodes[7].Node.ID, _nodes[500].Node.ID], _scored);
    }

    [Fact]
    public void Update_AsksOncePerValue_WhatDependsOnOtherNodes()
    {
        var asked = new List<string>();

        _ranked.Update(
            node =>
            {
                asked.Add(node.Meta!["rack"]);
                return node.Meta["rack"] == "r3" ? "full" : null;
            },
            static _ => "",
            node => node.Meta!["rack"] == "r1" ? 1 : -1);

        Assert.Equal(Racks, asked.Count);
        var best = _ranked.Best(count: 2, None).ToList();
        Assert.Equal(["r0", "r0", "r1", "r1", "r2", "r2"], best.Select(node => node.Node.Node.Meta!["rack"]).Order());
        Assert.Equal([997, 993], best.Where(node => node.Spread == 1).Select(node => node.Position));
    }

    [Fact]
    public void Update_LooksOnlyAtTheNodesOfAValue_WhenItsCountChanges()
    {
        var ranked = Rank("${node.unique.id}");
        var asked = new List<string>();
        Update();
        Assert.Equal(_nodes.Length, asked.Count);
        asked.Clear();

        _presence.Add("web", _nodes[999].Node.ID);
        Update();

        Assert.Equal([_nodes[999].Node.ID], asked);
        Assert.Equal([998, 997, 999], ranked.Best(count: 2, None).Select(node => node.Position));

        void Update() => ranked.Update(
            node =>
            {
                asked.Add(node.ID);
                return null;
            },
            node => $"{_presence.OnNode(node.ID)}",
            node => -_presence.OnNode(node.ID));
    }

    private RankedNodes Rank(string property)
    {
        var counts = _presence.Count(node => Target.Resolve(property, node), null, id => new Node { ID = id });
        var ranked = new RankedNodes(_nodes.Length, [counts], _changes, node =>
        {
            _scored.Add(node.Node.Node.ID);
            node.Score.Binpack = node.Position / 1_000.0;
        });
        Array.ForEach(_nodes, ranked.Add);
        return ranked;
    }
}
