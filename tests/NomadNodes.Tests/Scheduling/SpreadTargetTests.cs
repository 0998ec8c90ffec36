using NomadNodes.Model;

namespace NomadNodes.Tests.Scheduling;

/// <summary>The expected numbers are those of Nomad 1.9.7 and 1.11.3.</summary>
public sealed class SpreadTargetTests
{
    private readonly World _world = new();

    [Theory]
    [InlineData(25, null, 1)]
    [InlineData(100, null, 4)]
    [InlineData(50, 50, 2)]
    [InlineData(50, 25, 3)]
    [InlineData(50, 0, 2)]
    public void ValuesWithoutATarget_ShareWhatTheTargetsLeave(byte firstRack, int? star, int expected)
    {
        for (var i = 1; i <= 3; i++)
        {
            var node = Make.Node(i, rack: $"r{i}");
            // Different sizes leave nothing to chance.
            _world.Put(node with { NodeResources = node.NodeResources! with { Memory = new() { MemoryMB = 4096 + i } } });
        }

        List<SpreadTarget> targets = [new() { Value = "r1", Percent = firstRack }];
        if (star is { } percent)
        {
            targets.Add(new() { Value = "*", Percent = (byte)percent });
        }

        var spread = new Spread { Attribute = "${meta.rack}", Weight = 50, SpreadTarget = targets };

        _world.Run(_world.Put(Make.Job(count: 4) with { Spreads = [spread] }));

        Assert.Equal(expected, _world.AllocsOnNode(Make.Node(1).ID).Count);
    }
}
