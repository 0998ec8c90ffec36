using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Mixed;

/// <summary>Checks the columns for a reset and a restart in the manual's table "What survives which call".</summary>
internal static class ReplacementOracle
{
    private static readonly string[] Options = ["NomadVersion", "Edition", "Simulation", "Acl"];

    /// <summary>Compares a server after its reset with a new one that has the options as its settings.</summary>
    public static async Task CheckResetAsync(TestServer server, string body)
    {
        var options = JsonSerializer.Deserialize<JsonElement>(body);
        await using var fresh = await TestServer.StartAsync(settings => MixedRun.Repeatable(settings) with
        {
            Seed = options.GetProperty("Seed").GetString()!,
            NomadVersion = options.GetProperty("NomadVersion").GetString()!,
            Edition = Enum.Parse<Edition>(options.GetProperty("Edition").GetString()!, ignoreCase: true),
            Acl = new AclSettings { Enabled = options.GetProperty("Acl").GetBoolean() },
            Simulation = MixedRun.Repeatable(settings).Simulation with
            {
                Mode = Enum.Parse<SimulationMode>(options.GetProperty("Simulation").GetString()!, ignoreCase: true),
                UseJobTimes = options.GetProperty("UseJobTimes").GetBoolean(),
                Realistic = options.GetProperty("Realistic").GetBoolean(),
            },
        });

        Assert.Equal(await DescribeAllAsync(fresh), await DescribeAllAsync(server));
    }

    /// <summary>Describes what a restart keeps, apart from the stored state and the history.</summary>
    public static async Task<string[]> DescribeKeptAsync(TestServer server)
    {
        var (status, clock) = (await ReadAsync(server, ""), await ReadAsync(server, "/clock"));
        var journal = await ReadAsync(server, "/requests");
        return
        [
            .. Options.Select(option => $"{option}: {status[option]}"),
            $"{clock["Mode"]} {clock["Scale"]} {clock["Now"]} {clock["Waits"]}",
            $"dropped: {journal["Dropped"]}",
            .. journal["Requests"]!.AsArray().Select(entry => $"{entry!["Sequence"]} {entry["Path"]} {entry["Status"]} {entry["Body"]}"),
        ];
    }

    /// <summary>Checks what a reset and a restart both clear.</summary>
    public static async Task CheckClearedAsync(TestServer server)
    {
        Assert.Empty((await ReadAsync(server, "/faults"))["Faults"]!.AsArray());
        Assert.DoesNotContain((await ReadAsync(server, "/condition")).AsObject(), member => member.Value!.GetValue<bool>());
        foreach (var node in (await ReadAsync(server, "/state"))["Nodes"]!.AsArray())
        {
            var agent = await ReadAsync(server, $"/node/{node!["ID"]}");
            var isOff = server.Cluster.Get<NodeAgentStates>().Of(UuidKey.Of((string)node["ID"]!)).IsOff;
            Assert.Equal((isOff, !isOff), (agent["Silent"]!.GetValue<bool>(), agent["Reachable"]!.GetValue<bool>()));
        }
    }

    private static async Task<string[]> DescribeAllAsync(TestServer server) =>
    [
        .. await DescribeKeptAsync(server),
        (await ReadAsync(server, "/state?secrets=true")).ToJsonString(),
        (await ReadAsync(server, "/history")).ToJsonString(),
        (await server.SendOkAsync("POST", "/_emulator/clock/step", """{"Timeout": "0s", "Pause": "0s"}"""))
            .GetProperty("Reason").ToString(),
        // It shows the next generated IDs.
        (await server.SendOkAsync("PUT", "/_emulator/nodes", """{"Nodes": [{"Status": "ready"}], "Fill": true}""")).GetRawText(),
    ];

    private static async Task<JsonNode> ReadAsync(TestServer server, string path) =>
        JsonNode.Parse((await server.SendOkAsync("GET", "/_emulator" + path)).GetRawText())!;
}
