using NomadNodes.Model;

namespace NomadNodes.Tests.Scheduling;

/// <summary>A port is an address and a number. The recordings <c>version-port-…</c> have the plain cases.</summary>
public sealed class HostNetworkTests
{
    private const string Default = "10.0.0.1";
    private const string Public = "10.1.0.1";

    [Fact]
    public void Eviction_TakesOnlyTheHolderOfTheAddress()
    {
        var world = WorldWith(seed: 1);
        Run(world, "inner", Static("default"));
        Run(world, "outer", Static("public"));
        world.RunClients();

        world.Run(world.Put(Make.Job("proxy", JobType.System).WithGroup(group => group with { Networks = [Static("public")] }) with
        {
            Priority = 90,
        }));

        Assert.Equal(["inner", "proxy"], world.Live.Select(alloc => alloc.JobID).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("")]
    [InlineData("192.0.2.7")]
    public void StoredPortWithoutAnAddressOfTheNode_IsOnTheDefaultOne(string address)
    {
        var world = WorldWith(seed: 1);
        Run(world, "old", Static("default"));
        var old = Assert.Single(world.Live);
        var shared = new AllocatedSharedResources { Ports = [new() { Label = "http", Value = 80, HostIP = address }] };
        world.Put(old with { AllocatedResources = old.AllocatedResources! with { Shared = shared } });

        Run(world, "inner", Static("default"));
        Run(world, "outer", Static("public"));

        Assert.Equal(["old", "outer"], world.Live.Select(alloc => alloc.JobID).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void PortOfATask_IgnoresItsHostNetwork()
    {
        var world = WorldWith(seed: 1);
        world.Run(world.Put(Make.Job("task").WithResources(resources => resources with { Networks = [Static("public")] })));

        Run(world, "inner", Static("default"));
        Run(world, "outer", Static("public"));

        Assert.Equal(["outer", "task"], world.Live.Select(alloc => alloc.JobID).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void DynamicPort_LeavesTheLastNumberOfAnotherAddress()
    {
        foreach (var seed in Enumerable.Range(0, 20))
        {
            var world = WorldWith(seed, reservedOnPublic: "20000");

            Run(world, "web", new() { DynamicPorts = [new() { Label = "a" }, new() { Label = "b", HostNetwork = "public" }] });

            Assert.Equal(
                [(Default, 20_000L), (Public, 20_001L)],
                Assert.Single(world.Live).AllocatedResources!.Shared.Ports!.Select(port => (port.HostIP, port.Value)));
        }
    }

    private static World WorldWith(int seed, string reservedOnPublic = "")
    {
        var (world, node) = (new World(seed), Make.Node(1));
        NodeNetworkAddress[] addresses =
        [
            new() { Alias = "default", Address = Default },
            new() { Alias = "public", Address = Public, ReservedPorts = reservedOnPublic },
        ];
        world.Put(node with
        {
            NodeResources = node.NodeResources! with { NodeNetworks = [new() { Addresses = addresses }], MaxDynamicPort = 20_001 },
        });
        return world;
    }

    private static NetworkResource Static(string network) =>
        new() { ReservedPorts = [new() { Label = "http", Value = 80, HostNetwork = network }] };

    private static void Run(World world, string id, NetworkResource network) =>
        world.Run(world.Put(Make.Job(id).WithGroup(group => group with { Networks = [network] })));
}
