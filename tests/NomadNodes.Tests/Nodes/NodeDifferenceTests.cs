using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Tests.Nodes;

public sealed class NodeDifferenceTests
{
    private static readonly Dictionary<string, Node> Relevant = new()
    {
        ["name"] = Known with { Name = "other" },
        ["datacenter"] = Known with { Datacenter = "other" },
        ["pool"] = Known with { NodePool = "other" },
        ["class"] = Known with { NodeClass = "other" },
        ["value of meta"] = Known with { Meta = Map("a", "2") },
        ["key of meta"] = Known with { Meta = Map("b", "1") },
        ["unique attribute"] = Known with { Attributes = Map("unique.a", "1") },
        ["health of a driver"] = Known with { Drivers = Map("exec", new DriverInfo { Healthy = true, Attributes = Map("a", "1") }) },
        ["attribute of a driver"] = Known with { Drivers = Map("exec", new DriverInfo { Attributes = Map("a", "2") }) },
        ["host volume"] = Known with { HostVolumes = Map("data", new HostVolume { Path = "/other" }) },
        ["device"] = Known with { NodeResources = new() { Devices = [new() { Instances = [new() { ID = "other" }] }] } },
        ["no resources"] = Known with { NodeResources = null },
    };

    private static readonly Dictionary<string, Node> Irrelevant = new()
    {
        ["nothing"] = Known,
        ["empty map for a missing one"] = Known with { Attributes = new Dictionary<string, string>() },
        ["address"] = Known with { HTTPAddr = "nomad.example:4646" },
        ["links"] = Known with { Links = Map("a", "1") },
        ["memory"] = Known with { NodeResources = Known.NodeResources! with { Memory = new() { MemoryMB = 1 } } },
        ["reserved memory"] = Known with { ReservedResources = new() { Memory = new() { MemoryMB = 1 } } },
        ["host network"] = Known with { HostNetworks = Map("public", new HostNetwork()) },
        ["CSI plugin"] = Known with { CSINodePlugins = Map("ebs", new CSIInfo()) },
        ["limit of allocations"] = Known with { NodeMaxAllocs = 1 },
    };

    public static TheoryData<string> RelevantChanges => [.. Relevant.Keys];

    public static TheoryData<string> IrrelevantChanges => [.. Irrelevant.Keys];

    /// <summary>Gets a new node each time, so that no two of them share a list or a map.</summary>
    private static Node Known => new()
    {
        Status = NodeStatus.Ready,
        Meta = Map("a", "1"),
        Drivers = Map("exec", new DriverInfo { Attributes = Map("a", "1") }),
        HostVolumes = Map("data", new HostVolume { Path = "/data" }),
        NodeResources = new() { Devices = [new() { Instances = [new() { ID = "gpu" }] }] },
    };

    [Theory]
    [MemberData(nameof(RelevantChanges))]
    public void RelevantChange_RequiresEvaluations(string change) =>
        Assert.True(NodeDifference.RequiresEvaluations(Known, Relevant[change]));

    [Theory]
    [MemberData(nameof(IrrelevantChanges))]
    public void OtherChange_RequiresNone(string change) => Assert.False(NodeDifference.RequiresEvaluations(Known, Irrelevant[change]));

    [Theory]
    [InlineData(NodeStatus.Initializing, false, false)]
    [InlineData(NodeStatus.Ready, true, false)]
    [InlineData(NodeStatus.Down, true, true)]
    [InlineData(NodeStatus.Disconnected, false, false)]
    public void Status_Decides_IfTheNodeIsNewOrUnchanged(string status, bool ifNew, bool ifUnchanged)
    {
        var node = Known with { Status = status };

        Assert.Equal(ifNew, NodeDifference.RequiresEvaluations(null, node));
        Assert.Equal(ifUnchanged, NodeDifference.RequiresEvaluations(node, node));
    }

    private static Dictionary<string, T> Map<T>(string key, T value) => new() { [key] = value };
}
