using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Tests.Simulation;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Nodes;

/// <summary>
/// The resources, attributes, stats and gauges of generated nodes agree at all times. A round makes nodes of random sizes in each way, runs
/// random jobs on them, and drains half of the nodes.
/// </summary>
public sealed class MachineNumbersTests
{
    private const string LocalClient = "local";
    private const long Second = 1_000_000_000;

    public static TheoryData<int> Seeds => Histories.SeedRows(quick: 2, release: 8);

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task Numbers_Agree_ThroughADrain(int seed)
    {
        var random = new Random(seed);
        await using var server = await TestServer.StartAsync(settings => WithLocalClient(settings, random));
        var nodes = await AddNodesAsync(server, random);
        var relations = new MachineRelations(server, overridesSizes: LocalClient);
        await relations.CheckAsync();

        foreach (var type in (string[])["service", "service", "batch", "system"])
        {
            await SendAsync(server, "/v1/jobs", new { Job = RandomJob(random, type) });
        }

        await WatchAsync(server, relations, random);
        foreach (var id in nodes.Where((_, position) => position % 2 == seed % 2))
        {
            await SendAsync(server, $"/v1/node/{id}/drain", new { DrainSpec = new { Deadline = 20 * Second } });
        }

        await WatchAsync(server, relations, random);
        await WatchAsync(server, relations, random);

        Assert.Superset(new HashSet<string> { "run running", "stop running", "stop complete" }, relations.SeenStatuses);
    }

    private static ServerSettings WithLocalClient(ServerSettings settings, Random random) => settings with
    {
        Clock = new() { Mode = ClockMode.Manual },
        Simulation = new() { Seed = random.Next(), UseJobTimes = true },
        Telemetry = new() { PublishNodeMetrics = true, PublishAllocationMetrics = true },
        Agent = new() { Name = LocalClient },
        Client = new() { Enabled = true },
        AgentFile = new()
        {
            Client = new()
            {
                CpuShares = random.Next(2) * random.Next(2000, 9000),
                MemoryMB = random.Next(2) * random.Next(4000, 9000),
                DiskMB = random.Next(2) * random.Next(20_000, 90_000),
                Reserved = new() { Cpu = new() { CpuShares = random.Next(500) } },
            },
        },
    };

    private static async Task<List<string>> AddNodesAsync(TestServer server, Random random)
    {
        JsonObject[] seeded = [Ready(), RandomNode(random)];
        var fleet = new { Count = 1, Template = RandomNode(random) };
        await SendAsync(server, "/_emulator/state", new { Fill = true, Nodes = seeded, Fleet = fleet });
        await SendAsync(server, "/_emulator/nodes/scale", new { Count = 2 });
        await SendAsync(server, "/_emulator/nodes/scale", new { Count = 4, Template = RandomNode(random) });
        await SendAsync(server, "/_emulator/nodes", new { Fill = true, Nodes = (JsonObject[])[Ready(), RandomNode(random)] });
        await SendAsync(server, "/_emulator/nodes", new { Fill = true, JoinAfter = "1s", Nodes = (JsonObject[])[RandomNode(random)] });
        var oldForm = new { Status = "ready", Resources = new { CPU = random.Next(2000, 9000), MemoryMB = 4096, DiskMB = 20_000 } };
        await SendAsync(server, "/_emulator/nodes", new { Fill = true, Nodes = new[] { oldForm } });

        // The second request restarts the agent with other sizes.
        for (var i = 0; i < 2; i++)
        {
            var node = RandomNode(random);
            node["ID"] = TestServer.NodeId;
            await SendAsync(server, "/_emulator/nodes", new { Fill = true, Nodes = (JsonObject[])[node] });
        }

        await SendAsync(server, $"/_emulator/node/{TestServer.NodeId}/reboot", new { JoinAfter = "1s" });
        await AdvanceAsync(server, "5s");
        var nodes = (await server.SendOkAsync("GET", "/v1/nodes")).EnumerateArray().Select(node => $"{node.GetProperty("ID")}").ToList();
        Assert.Equal(12, nodes.Count);
        await SendAsync(server, "/_emulator/clutter", new { Pool = "default", Kinds = (string[])["foreign", "ineligible"] });
        return nodes;
    }

    private static JsonObject Ready() => new() { ["Status"] = "ready" };

    private static JsonObject RandomNode(Random random)
    {
        var node = Ready();
        node["NodeResources"] = SomeSizes(random, scale: 2000, cores: random.Next(2) * random.Next(1, 7));
        node["ReservedResources"] = SomeSizes(random, scale: 100, cores: null);
        return node;
    }

    private static JsonObject SomeSizes(Random random, int scale, int? cores)
    {
        var cpu = new JsonObject { ["CpuShares"] = random.Next(scale, 5 * scale) };
        if (cores > 0)
        {
            cpu["TotalCpuCores"] = cores;
        }

        KeyValuePair<string, JsonNode?>[] sizes =
        [
            new("Cpu", cpu),
            new("Memory", new JsonObject { ["MemoryMB"] = random.Next(2 * scale, 5 * scale) }),
            new("Disk", new JsonObject { ["DiskMB"] = random.Next(10 * scale, 50 * scale) }),
        ];
        return new JsonObject(sizes.Where(_ => random.Next(4) > 0));
    }

    private static object RandomJob(Random random, string type)
    {
        (string Hook, bool Sidecar)[] hooks =
            [("prestart", false), ("prestart", true), ("poststart", false), ("poststart", true), ("poststop", false)];
        var main = new
        {
            Name = "main",
            Driver = "docker",
            Config = new { kill_after = "8s", run_for = type == "batch" ? "12s" : "1h" },
            KillTimeout = 10 * Second,
            ShutdownDelay = type == "service" ? random.Next(2) * 6 * Second : 0,
            Resources = RandomRequest(random),
        };
        var others = hooks.Where(_ => random.Next(2) == 0).Select((lifecycle, number) => new
        {
            Name = $"{lifecycle.Hook}-{number}",
            Driver = "docker",
            Config = new { run_for = lifecycle.Sidecar ? "1h" : "3s" },
            Lifecycle = new { lifecycle.Hook, lifecycle.Sidecar },
            Resources = RandomRequest(random),
        });
        var group = new { Name = "g", Count = type == "system" ? 1 : random.Next(2, 6), Tasks = (object[])[main, .. others] };
        return new { ID = $"{type}-{random.Next()}", Type = type, TaskGroups = new[] { group } };
    }

    private static object RandomRequest(Random random) => new { CPU = random.Next(20, 300), MemoryMB = random.Next(20, 500) };

    private static async Task WatchAsync(TestServer server, MachineRelations relations, Random random)
    {
        for (var i = 0; i < 4; i++)
        {
            await AdvanceAsync(server, $"{random.Next(4, 8)}s");
            await relations.CheckAsync();
        }
    }

    private static async Task SendAsync(TestServer server, string path, object body) =>
        await server.SendOkAsync(path.EndsWith("/scale", StringComparison.Ordinal) ? "POST" : "PUT", path, JsonSerializer.Serialize(body));
}
