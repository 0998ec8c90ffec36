using System.Net;
using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.State;
using NomadNodes.Tests.Simulation;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Mixed;

/// <summary>
/// Sends each call of a node in each status and phase, followed by random ones. No advance may write without end. A round is one such run
/// with its own seed.
/// </summary>
public sealed class NodeLifeRunTests
{
    private const string Agent = "/_emulator/node/{id}";
    private const string Boot = """ "JoinAfter": "40s", "ReadyAfter": "20s" """;

    // A node that goes down and comes back takes about a dozen writes with its evaluations and allocations.
    private const int MaxWritesPerNode = 40;

    private static readonly Call Terminate = new("PUT", Agent + "/terminate");
    private static readonly Call Reboot = new("PUT", Agent + "/reboot", $"{{{Boot}}}");
    private static readonly Call Silence = new("PUT", Agent + "/silence", """{"Silent": true}""");
    private static readonly Call Purge = new("PUT", "/v1/node/{id}/purge");

    private static readonly Call[] Calls =
    [
        .. NodeStatus.All.Select(status => new Call("PUT", Agent + "/status", $$"""{"Status": "{{status}}"}""")),
        new("GET", Agent),
        new("DELETE", Agent),
        Terminate,
        Reboot,
        new("PUT", Agent + "/reboot"),
        Silence,
        new("PUT", Agent + "/silence", """{"Silent": false}"""),
        new("PUT", Agent + "/reachable", """{"Reachable": false}"""),
        new("PUT", Agent + "/reachable", """{"Reachable": true}"""),
        new("PUT", Agent + "/heartbeat"),
        new("PUT", Agent + "/expire"),
        new("PUT", Agent + "/events", $"[{string.Join(',', Enumerable.Repeat("""{"Message": "disk full"}""", NodeEvents.Max))}]"),
        new("PUT", Agent + "/driver", """{"Name": "docker", "Healthy": false}"""),
        new("PUT", Agent + "/usage", """{"Cpu": 0.5}"""),
        new("PUT", Agent + "/client", """{"Step": "set", "Job": "web", "ClientStatus": "failed"}"""),
        new("PUT", "/_emulator/nodes", """{"ID": "{id}", "Status": "down"}"""),
        new("PUT", "/_emulator/nodes", $$"""{"ID": "{id}", {{Boot}} }"""),
        new("PUT", "/v1/node/{id}/drain", """{"DrainSpec": {"Deadline": 30000000000}}"""),
        Purge,
    ];

    /// <summary>The calls that lead to each phase, and the time after them.</summary>
    private static readonly (Call[] Calls, string After)[] Phases =
    [
        ([], "0s"),
        ([Silence], "1m"),
        ([Terminate], "0s"),
        ([Terminate], "1m"),
        ([Reboot], "35s"),
        ([Reboot], "45s"),
        ([Purge], "0s"),
        ([Terminate, Purge], "0s"),
        ([Reboot, Purge], "0s"),
    ];

    public static TheoryData<int> Seeds => Histories.SeedRows(quick: 1, release: 4);

    [Fact]
    public void Calls_AreAllThatANodeHas() => Assert.Equal(
        new MixedCalls(new Random(0), () => [], () => "").Control
            .Select(call => call.Route.Replace(" ", " /_emulator", StringComparison.Ordinal))
            .Where(route => route.Contains(Agent, StringComparison.Ordinal))
            .Order(),
        Calls.Select(call => $"{call.Method} {call.Path}").Where(route => route.Contains(Agent, StringComparison.Ordinal))
            .Distinct()
            .Order());

    /// <param name="seed">It also selects the status with which the nodes register, so four seeds in a row have all of them.</param>
    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task EachCall_InEachPhase_CausesFewWrites_AndARebootMakesTheNodeReady(int seed)
    {
        var random = new Random(seed);
        await using var server = await TestServer.StartAsync(MixedRun.Repeatable);
        foreach (var phase in Phases)
        {
            var ids = await ArrangeAsync(server, random, NodeStatus.All[seed % NodeStatus.All.Count]);
            foreach (var call in phase.Calls)
            {
                await SendAsync(server, ids, _ => call);
            }

            await AdvanceAsync(server, phase.After, ids.Length);
            await SendAsync(server, ids, at => Calls[at]);
            await AdvanceAsync(server, "2m", ids.Length);
            await SendAsync(server, ids, _ => RandomJob.Pick(random, Calls));
            await AdvanceAsync(server, RandomJob.Pick(random, "0s", "25s", "50s"), ids.Length);
            await SendAsync(server, ids, _ => Reboot);
            await AdvanceAsync(server, "2m", ids.Length);

            Assert.All(Tables.RecordsOf(server.Cluster.Store.Current.Nodes), node => Assert.Equal(NodeStatus.Ready, node.Status));
            await server.SendOkAsync("GET", "/_emulator/health");
        }
    }

    /// <summary>Registers a node for each call, and a job that runs on those that are ready.</summary>
    private static async Task<string[]> ArrangeAsync(TestServer server, Random random, string status)
    {
        var options = new { NomadVersion = RandomJob.Pick(random, MixedRun.Versions), Realistic = random.Next(3) > 0 };
        await server.SendOkAsync("POST", "/_emulator/reset", JsonSerializer.Serialize(options));
        var nodes = new { Fill = true, Nodes = Calls.Select(_ => new { Status = status }) };
        var registered = await server.SendOkAsync("PUT", "/_emulator/nodes", JsonSerializer.Serialize(nodes));
        var type = RandomJob.Pick(random, "system", "service");
        var group = new
        {
            Name = "g",
            Count = type == "system" ? 1 : Calls.Length,
            Disconnect = new { LostAfter = RandomJob.Pick(random, 0, 90_000_000_000) },
            Tasks = new[] { new { Name = "t", Driver = "docker" } },
        };
        var job = new { ID = "web", Type = type, TaskGroups = new[] { group } };
        await server.SendOkAsync("PUT", "/v1/jobs", JsonSerializer.Serialize(new { Job = job }));
        await AdvanceAsync(server, "15s", Calls.Length);
        return [.. registered.GetProperty("Nodes").EnumerateArray().Select(node => node.GetProperty("ID").GetString()!)];
    }

    private static async Task SendAsync(TestServer server, string[] ids, Func<int, Call> callFor)
    {
        for (var at = 0; at < ids.Length; at++)
        {
            var call = callFor(at);
            var (status, text) = await server.SendAsync(
                call.Method,
                call.Path.Replace("{id}", ids[at], StringComparison.Ordinal),
                call.Body?.Replace("{id}", ids[at], StringComparison.Ordinal));
            // Nomad: a write to a node that does not exist has the status 500.
            Assert.True(status < HttpStatusCode.InternalServerError || text == "node not found", $"{call}: {text}");
        }
    }

    private static async Task AdvanceAsync(TestServer server, string by, int nodes)
    {
        var before = server.Index;
        await server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{by}}"}""");
        Assert.InRange(server.Index - before, 0ul, (ulong)(MaxWritesPerNode * nodes));
    }
}
