using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Emulator.Rehearsals;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Rehearsals;

/// <summary>Builds a small seed. Each node has 1,000 MB, and a letter from a to f as its name.</summary>
internal sealed class RehearsalSeed(string nodes)
{
    private readonly List<JsonNode> _jobs = [];
    private readonly List<object> _allocs = [];
    private readonly Dictionary<char, object> _volumes = [];

    public string Json => JsonSerializer.Serialize(new { Nodes = nodes.Select(NodeOf), Fill = true, Jobs = _jobs, Allocs = _allocs });

    /// <summary>Gets a cluster in which db finds room only if api does not move to the node b first.</summary>
    public static RehearsalSeed DecidedByChance => new RehearsalSeed("abc")
        .Job("api", "a", 300)
        .Job("db", "a", 600, job: """ "Constraints": [{"LTarget": "${node.unique.name}", "Operand": "!=", "RTarget": "c"}], """)
        .Job("filler", "bc", 300);

    public static string IdOf(char node) => $"5eed000{node}-0000-4000-8000-000000000001";

    /// <summary>Gets the field of a group that requests the volume data.</summary>
    /// <param name="fields">Further fields of the request, each with a comma after it.</param>
    public static string Volume(string fields = "", string type = "host") =>
        $$""" "Volumes": {"data": { {{fields}} "Name": "data", "Type": "{{type}}", "Source": "data"} }, """;

    /// <summary>Rehearses a drain, by default of the node a.</summary>
    /// <param name="fields">Further fields of the request, each with a comma after it.</param>
    public static async Task<RehearsalReport> RehearseAsync(TestServer server, string fields = "", string filter = "Name == a") =>
        (await server.SendOkAsync("POST", "/_emulator/rehearse", $$"""{ {{fields}} "Filter": "{{filter}}"}"""))
            .Deserialize<RehearsalReport>()!;

    public static Task DrainAsync(TestServer server, char node, int hours = 1) => server.SendOkAsync(
        "PUT", $"/v1/node/{IdOf(node)}/drain", $$"""{"DrainSpec": {"Deadline": {{hours * 3_600_000_000_000}} } }""");

    /// <summary>Gives nodes the host volume data.</summary>
    public RehearsalSeed WithVolume(string on, bool isDynamic = false)
    {
        foreach (var node in on)
        {
            _volumes[node] = new { data = new { Name = "data", Path = "/srv/data", ID = isDynamic ? IdOf(node) : "" } };
        }

        return this;
    }

    /// <param name="on">The node of each running allocation.</param>
    /// <param name="job">Further fields of the job, each with a comma after it. The next two parameters have the same form.</param>
    public RehearsalSeed Job(
        string id,
        string on,
        int memory = 100,
        string type = "service",
        int? count = null,
        string job = "",
        string group = "",
        string config = "")
    {
        _jobs.Add(JsonNode.Parse($$"""
            { {{job}} "ID": "{{id}}", "Type": "{{type}}",
              "TaskGroups": [{ {{group}} "Name": "g", "Count": {{count ?? on.Length}}, "Tasks": [
              {"Name": "t", "Driver": "docker", "Config": { {{config}} "image": "x"}, "Resources": {"CPU": 20, "MemoryMB": {{memory}} } }
            ]}]}
            """)!);
        _allocs.AddRange(on.Select(node =>
            new { JobID = id, NodeID = IdOf(node), ClientStatus = "running", DeploymentStatus = new { Healthy = true } }));
        return this;
    }

    /// <summary>Starts a server with a manual clock, on which batch work outlasts each rehearsal.</summary>
    public async Task<TestServer> StartAsync(string reset = "{}")
    {
        var server = await TestServer.StartAsync(settings => settings with
        {
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Simulation = new SimulationSettings { BatchDuration = TimeSpan.FromHours(100) },
        });
        await server.SendOkAsync("POST", "/_emulator/reset", reset);
        await server.SendOkAsync("PUT", "/_emulator/state", Json);
        return server;
    }

    private object NodeOf(char name) => new
    {
        ID = IdOf(name),
        Name = name,
        Status = "ready",
        HostVolumes = _volumes.GetValueOrDefault(name),
        NodeResources = new { Cpu = new { CpuShares = 4000 }, Memory = new { MemoryMB = 1000 }, Disk = new { DiskMB = 9000 } },
    };
}
