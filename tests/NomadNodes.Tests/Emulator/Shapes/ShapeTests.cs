using NomadNodes.Emulator.Clutter;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Emulator;

/// <summary>Checks <see cref="ShapeRules"/> for each way in which the server makes nodes and allocations.</summary>
public sealed class ShapeTests
{
    private const string Id = TestServer.NodeId;
    private const string Sizes = """ "NodeResources": {"Cpu": {"CpuShares": 4000}, "Memory": {"MemoryMB": 8192}} """;
    private const string SavedList = $$"""[{"ID": "{{Id}}", "Address": "127.0.0.1", "Status": "ready", "Version": "1.11.3"}]""";
    private const string SavedResources = """
        "AllocatedResources": {"Tasks": {"t": {"Cpu": {"CpuShares": 20}, "Memory": {"MemoryMB": 10}}}, "Shared": {"DiskMB": 300}},
        """;

    private static readonly string[] WithoutFill = [ShapeRules.NodeResources, ShapeRules.Attributes];

    private static readonly Way[] Ways =
    [
        new("demo", _ => Task.CompletedTask) { Seed = "demo" },
        new("local client", server => RunAsync(server, "web", "service")) { HasLocalClient = true },
        new("only a name", server => PutAsync(server, "nodes", """{"Name": "a"}"""), WithoutFill),
        new("sizes without Fill", server => PutAsync(server, "nodes", $$"""{ {{Sizes}} }"""), WithoutFill),
        new("Fill", server => AddBusyNodeAsync(server)),
        new("Fill with sizes", server => AddBusyNodeAsync(server, $"{Sizes},")),
        new("Fill with attributes", server => AddBusyNodeAsync(server, """ "Attributes": {"a": "b"}, """), ShapeRules.Attributes),
        new("Fill with extra attributes", server => AddBusyNodeAsync(server, """ "ExtraAttributes": {"a": "b"}, """)),
        new("Fill with an event", server => AddBusyNodeAsync(server, """ "Events": [{"Message": "full"}], """), ShapeRules.EventTime),
        new("Fill with a drain", server => AddNodeAsync(server, members: """ "DrainStrategy": {"Deadline": "1h"}, """)),
        new("booting", server => PutAsync(server, "nodes", """{"Fill": true, "ReadyAfter": "1h"}""")),
        new("fleet", server => server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 2}""")),
        new("fleet in a seed", server => PutAsync(server, "state", """{"Fleet": {"Count": 2}}""")),
        new("allocation in a seed", server => SeedAsync(server)),
        new("saved allocation", server => SeedAsync(server, alloc: SavedResources)),
        new("Drain in a seed", server => SeedAsync(server, node: """ "Drain": true, """)),
        new("DrainStrategy in a seed", server => SeedAsync(server, node: """ "DrainStrategy": {"Deadline": "1h"}, """)),
        new("saved list", server => PutAsync(server, "state", SavedList), WithoutFill),
        new("saved list with Fill", server => PutAsync(server, "state", $$"""{"Nodes": {{SavedList}}, "Fill": true}""")),
        new("exported state", ImportExportAsync),
        OnBusyNode("drain", $"/v1/node/{Id}/drain", """{"DrainSpec": {"Deadline": 3600000000000}}""", """ "Count": 2, """),
        OnBusyNode("reboot", $"/_emulator/node/{Id}/reboot", """{"JoinAfter": "5s"}"""),
        OnBusyNode("down", $"/_emulator/node/{Id}/terminate", "{}"),
        OnBusyNode("disconnected", $"/_emulator/node/{Id}/terminate", "{}", """ "Disconnect": {"LostAfter": 3600000000000}, """),
        .. new[] { "pending", "running", "complete", "failed", "lost", "unknown" }.Select(status => OnBusyNode(
            $"placed as {status}", "/_emulator/allocations", $$"""{"JobID": "web", "NodeID": "{{Id}}", "ClientStatus": "{{status}}"}""")),
        .. ClutterKind.All.Select(kind =>
            OnBusyNode($"clutter {kind}", "/_emulator/clutter", $$"""{"Pool": "default", "Kinds": ["{{kind}}"]}""")),
        .. new[] { "DrainService.AppHost/fleet.json", "compose/seeds/fleet.json", "seeds/two-pools.json", "shell/cluster.json" }
            .Select(file => new Way($"sample {file}", _ => Task.CompletedTask) { Seed = Repository.PathOf("samples", file) }),
    ];

    public static TheoryData<string> Names => [.. Ways.Select(way => way.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Objects_HaveTheShapeOfRealOnes_AtOnceAndAMinuteLater(string name)
    {
        var way = Ways.Single(one => one.Name == name);
        foreach (var version in new[] { "2.0", "1.9", "1.6" })
        {
            await using var server = await TestServer.StartAsync(settings => settings with
            {
                Seed = way.Seed,
                NomadVersion = version,
                Client = new() { Enabled = way.HasLocalClient },
                Clock = new() { Mode = ClockMode.Manual },
            });

            await way.ArrangeAsync(server);
            var atOnce = await ShapeRules.BrokenAsync(server);
            await AdvanceAsync(server, "1m");
            var later = await ShapeRules.BrokenAsync(server);

            Assert.Empty(atOnce.Union(later).Except(way.Exempt).Select(rule => $"{rule} in {version}"));
        }
    }

    private static Way OnBusyNode(string name, string path, string body, string group = "") => new(name, async server =>
    {
        await AddBusyNodeAsync(server, group: group);
        await server.SendOkAsync("PUT", path, body);
    });

    private static async Task AddBusyNodeAsync(TestServer server, string node = "", string group = "")
    {
        await AddNodeAsync(server, members: node);
        await RunAsync(server, "web", "service", group);
    }

    private static async Task ImportExportAsync(TestServer server)
    {
        await AddBusyNodeAsync(server);
        await PutAsync(server, "state", (await server.SendOkAsync("GET", "/_emulator/state")).GetRawText());
    }

    private static Task SeedAsync(TestServer server, string node = "", string alloc = "") => PutAsync(server, "state", $$"""
        {"Fill": true, "Nodes": [{ {{node}} "ID": "{{Id}}", "Status": "ready"}],
         "Jobs": [{"ID": "chore", "Type": "batch", "Allocs": [{ {{alloc}} "NodeID": "{{Id}}", "ClientStatus": "running"}],
           "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"run_for": "100h"} }]}]}]}
        """);

    private static async Task PutAsync(TestServer server, string call, string body) =>
        await server.SendOkAsync("PUT", $"/_emulator/{call}", body);

    /// <param name="Exempt">The rules that the user's own fields break.</param>
    private sealed record Way(string Name, Func<TestServer, Task> ArrangeAsync, params string[] Exempt)
    {
        public string Seed { get; init; } = "empty";

        public bool HasLocalClient { get; init; }
    }
}
