using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Tests.Model;

namespace NomadNodes.Tests.Nodes;

public sealed class NodeFillerTests
{
    private static readonly Node Bare = new() { ID = OneWrite.Id, Name = "n", Datacenter = "dc1" };

    /// <summary>The members that `nomad node status` requires.</summary>
    public static TheoryData<string> Needed =>
    [
        "Attributes.nomad.version", "Attributes.os.name", "Attributes.cpu.arch", "Attributes.unique.hostname", "Attributes.driver.docker",
        "Drivers.docker", "Drivers.exec", "NodeResources.Cpu", "NodeResources.Memory", "NodeResources.Disk", "NodeResources.Networks",
        "NodeResources.NodeNetworks", "ReservedResources.Cpu",
        "ReservedResources.Memory", "ReservedResources.Disk", "ReservedResources.Networks",
        "Events", "Links", "Meta", "HostVolumes", "CSIControllerPlugins", "CSINodePlugins", "HTTPAddr", "CgroupParent",
    ];

    [Fact]
    public void ReservableCores_AreTheEnabledOnesInOrder()
    {
        Core[] cores = [new() { ID = 7 }, new() { ID = 1, Disable = true }, new() { ID = 2 }];

        var cpu = CpuTopology.Cpu(new NodeResources { Processors = new() { Topology = new() { Cores = cores } } });

        Assert.Equal([2, 7], cpu.ReservableCpuCores!.Select(id => (int)id));
    }

    [Fact]
    public void NodesOfOneSize_ShareWhatIsEqual_AndKeepTheirOwnValues()
    {
        var one = NodeFiller.Fill(Bare, WithVersion("1.9.0"), address: "127.1.0.1");
        var other = NodeFiller.Fill(Bare with { Name = "m", Datacenter = "dc2" }, WithVersion("2.0.0"), address: "127.1.0.2");
        string[] keys = ["unique.hostname", "consul.datacenter", "nomad.version", "unique.network.ip-address"];

        Assert.Same(one.Drivers, other.Drivers);
        Assert.Same(one.NodeResources!.Cpu, other.NodeResources!.Cpu);
        Assert.Equal(["n", "dc1", "1.9.0", "127.1.0.1"], keys.Select(key => one.Attributes![key]));
        Assert.Equal(["m", "dc2", "2.0.0", "127.1.0.2"], keys.Select(key => other.Attributes![key]));
    }

    [Fact]
    public void NodesWithEqualSizes_ShareTheirCoresAndTheTextsOfTheirAttributes()
    {
        static Node Sized() => Fill(Bare with { NodeResources = new() { Cpu = new() { CpuShares = 123_456 } } });

        // A test that runs at the same time can empty the cache between two calls.
        Assert.Contains(Enumerable.Range(0, 3).Select(_ => (One: Sized(), Other: Sized())), pair =>
            ReferenceEquals(pair.One.NodeResources!.Processors, pair.Other.NodeResources!.Processors)
            && ReferenceEquals(pair.One.Attributes!["cpu.totalcompute"], pair.Other.Attributes!["cpu.totalcompute"]));
    }

    [Fact]
    public void Topology_IsNotShared_BetweenEqualSumsOfOtherCores()
    {
        var cpu = new NodeCpuResources { CpuShares = 4000, TotalCpuCores = 2 };

        Assert.Equal([0, 1], CoresOf(cpu));
        Assert.Equal([2, 3], CoresOf(cpu with { ReservableCpuCores = [2, 3] }));
        Assert.Equal([0], CoresOf(cpu with { TotalCpuCores = 1 }));

        static IEnumerable<int> CoresOf(NodeCpuResources cpu) => CpuTopology.Made(cpu).Topology!.Cores!.Select(core => (int)core.ID);
    }

    [Theory]
    [MemberData(nameof(Needed))]
    public void RegisteredNode_HasWhatTheCommandLineNeeds(string path)
    {
        using var node = JsonDocument.Parse(Registered(Fill(Bare)));

        var (top, rest) = path.Split('.', 2) is [var first, var second] ? (first, second) : (path, null);
        var found = node.RootElement.GetProperty(top);
        found = rest is null ? found : found.GetProperty(rest);
        Assert.NotEqual(JsonValueKind.Null, found.ValueKind);
        Assert.NotEqual("\"\"", found.GetRawText());
    }

    [Fact]
    public void RegisteredNode_HasTheSizeThatItsAttributesSay()
    {
        using var node = JsonDocument.Parse(Registered(Fill(Bare)));
        var (resources, attributes) = (node.RootElement.GetProperty("NodeResources"), node.RootElement.GetProperty("Attributes"));
        var cores = resources.GetProperty("Cpu").GetProperty("TotalCpuCores").GetInt32();

        Assert.InRange(cores, 4, 16);
        Assert.Equal($"{cores}", attributes.GetProperty("cpu.numcores").GetString());
        Assert.Equal(
            attributes.GetProperty("cpu.totalcompute").GetString(),
            $"{resources.GetProperty("Cpu").GetProperty("CpuShares").GetInt64()}");
        Assert.Equal(
            attributes.GetProperty("memory.totalbytes").GetString(),
            $"{resources.GetProperty("Memory").GetProperty("MemoryMB").GetInt64() << 20}");
        Assert.Equal(
            Enumerable.Range(0, cores),
            resources.GetProperty("Cpu").GetProperty("ReservableCpuCores").EnumerateArray().Select(core => core.GetInt32()));
    }

    [Fact]
    public void Fill_MakesTheSame_IfTheNodeIsTheSame() =>
        Assert.Equal(Registered(Fill(Bare)), Registered(Fill(Bare with { })));

    [Fact]
    public void Fill_MakesDifferentMachines_OfDifferentNodes()
    {
        var nodes = Enumerable.Range(0, 1_000)
            .Select(i => Fill(Bare with { ID = $"05a1b2c3-1111-4aaa-8bbb-0000{(uint)i * 2_654_435_761U % uint.MaxValue:x8}" }))
            .ToList();

        Assert.InRange(nodes.Select(node => node.HTTPAddr).Distinct().Count(), 990, 1_000);
        Assert.All(nodes, node => Assert.True(System.Net.IPEndPoint.TryParse(node.HTTPAddr, out _)));
        Assert.Equal(3, nodes.Select(node => node.NodeResources!.Memory.MemoryMB).Distinct().Count());
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void Fill_ReportsTheIntegrations_ThatTheClusterHas(bool consul, bool vault)
    {
        var attributes = NodeFiller.Fill(Bare, new() { Integrations = new() { Consul = consul, Vault = vault } }).Attributes!;

        Assert.Equal((consul, vault), (attributes.ContainsKey("consul.version"), attributes.ContainsKey("vault.version")));
    }

    [Theory]
    [InlineData(null, "default ipv4")]
    [InlineData("default", "default ipv4")]
    [InlineData("vpn", "default ipv4, vpn ipv4")]
    public void GeneratedAddresses_HaveTheirFamily(string? hostNetwork, string expected)
    {
        var networks = hostNetwork is null ? null : new Dictionary<string, HostNetwork> { [hostNetwork] = new() { Name = hostNetwork } };

        Assert.Equal(expected, FamiliesOf(Bare with { HostNetworks = networks }));
    }

    [Fact]
    public void AddressOfSentNetworks_HasNoFamily() =>
        Assert.Equal("default ", FamiliesOf(Bare with { NodeResources = new() { Networks = [new() { IP = "10.0.0.1" }] } }));

    [Fact]
    public void Fill_LeavesWhatIsThere()
    {
        var rich = Written.Node(RichNode.Sent);

        Assert.Equal(rich, Fill(rich));
    }

    private static string FamiliesOf(Node node) => string.Join(
        ", ", NodeResourcesCanonical.Registered(Fill(node).NodeResources!).Addresses().Select(one => $"{one.Alias} {one.Family}"));

    private static string Registered(Node node)
    {
        var write = new OneWrite();
        NodeRegistration.Register(write.Transaction, node);
        return Written.Of(NodeCanonical.Copied(write.Stored));
    }

    private static Node Fill(Node node) => NodeFiller.Fill(node, new ServerSettings());

    private static ServerSettings WithVersion(string version) => new() { Agent = new() { Version = version } };
}
