using NomadNodes.Model;
using NomadNodes.Tests.Scheduling;

namespace NomadNodes.Tests.Simulation;

/// <summary>Nodes of one computed class, of which only one has all that a job needs.</summary>
public sealed class SharedClassTests
{
    private const int UnfitNodes = 8;

    public static TheoryData<string, string> Lacks => new()
    {
        { "volume", "missing compatible host volumes" },
        { "driver", "missing drivers" },
        { "device", "missing devices" },
        { "network", "missing host network \"public\" for port \"http\"" },
    };

    [Theory]
    [MemberData(nameof(Lacks))]
    public async Task NewNode_WakesTheBlockedEvaluation(string lack, string reason)
    {
        await using var cluster = await StartWithUnfitNodesAsync(lack);
        await cluster.RegisterJobAsync(JobOf("service"));
        var blocked = Assert.Single(cluster.Evals, eval => eval.Status == EvalStatus.Blocked);

        await RegisterAsync(cluster, UnfitNodes + 1, lack: "");

        Assert.Equal(lack == "volume", Assert.Single(blocked.ClassEligibility!).Value);
        Assert.Equal(lack == "volume" ? UnfitNodes : 1, blocked.FailedTGAllocs!["g"].ConstraintFiltered![reason]);
        Assert.Equal(UnfitNodes, Assert.Single(cluster.Live).Metrics!.ConstraintFiltered![reason]);
        Assert.Equal(cluster.FindNode(1)!.ComputedClass, cluster.FindNode(UnfitNodes + 1)!.ComputedClass);
    }

    [Theory]
    [InlineData("service", "volume")]
    [InlineData("service", "driver")]
    [InlineData("service", "device")]
    [InlineData("service", "network")]
    [InlineData("system", "volume")]
    [InlineData("system", "device")]
    public async Task RepairedNode_GetsTheWork(string type, string lack)
    {
        await using var cluster = await StartWithUnfitNodesAsync(lack);
        await cluster.RegisterJobAsync(JobOf(type));

        await RegisterAsync(cluster, 3, lack: "");

        Assert.Equal("node-3", Assert.Single(cluster.Live).NodeName);
    }

    private static async Task<LiveCluster> StartWithUnfitNodesAsync(string lack)
    {
        var cluster = await LiveCluster.StartAsync();
        for (var number = 1; number <= UnfitNodes; number++)
        {
            await RegisterAsync(cluster, number, lack);
        }

        return cluster;
    }

    private static async Task RegisterAsync(LiveCluster cluster, int number, string lack)
    {
        var node = Make.Node(number);
        var resources = node.NodeResources! with
        {
            Devices = [new() { Vendor = "nvidia", Type = "gpu", Instances = [new() { ID = "0", Healthy = lack != "device" }] }],
            NodeNetworks = [new() { Mode = "host", Addresses = [new() { Alias = lack == "network" ? "lan" : "public", Address = "::1" }] }],
        };
        await cluster.RegisterNodeAsync(node with
        {
            NodeResources = resources,
            Drivers = new Dictionary<string, DriverInfo> { ["mock_driver"] = new() { Detected = true, Healthy = lack != "driver" } },
            HostVolumes = lack == "volume" ? null : new Dictionary<string, HostVolume> { ["data"] = new() { Name = "data" } },
        });
        await cluster.Bench.SettleAsync();
    }

    private static string JobOf(string type) => $$"""
        {
          "ID": "web", "Type": "{{type}}",
          "TaskGroups": [{
            "Name": "g",
            "Volumes": { "data": { "Type": "host", "Source": "data" } },
            "Networks": [{ "DynamicPorts": [{ "Label": "http", "HostNetwork": "public" }] }],
            "Tasks": [{ "Name": "t", "Driver": "mock_driver", "Resources": { "Devices": [{ "Name": "gpu" }] } }]
          }]
        }
        """;
}
