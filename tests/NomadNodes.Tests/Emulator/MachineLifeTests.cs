using System.Net;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Storage;
using NomadNodes.Tests.Simulation;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A machine boots, runs, is off, and boots again.</summary>
public sealed class MachineLifeTests : MachineTest
{
    [Theory]
    [InlineData("PUT", Agent + "/silence", """{"Silent": false}""")]
    [InlineData("PUT", Agent + "/reboot", """{"ByService": false}""")]
    [InlineData("PUT", "/_emulator/nodes", $$"""{"ID": "{{TestServer.NodeId}}"}""")]
    public async Task TerminatedMachine_Starts(string method, string path, string? body)
    {
        await AddAsync();
        await ActAsync("terminate");
        Assert.Equal("down", await StatusAfterAsync("1m"));
        Assert.Equal((true, false), await SwitchesAsync());

        await Server.SendOkAsync(method, path, body);

        Assert.Equal((false, true), await SwitchesAsync());
        Assert.Equal("ready", await StatusAfterAsync("0s"));
        Assert.Equal("ready", await StatusAfterAsync("1h"));
    }

    [Fact]
    public async Task Registration_WithTimes_StartsATerminatedMachineLater()
    {
        await AddAsync();
        await ActAsync("terminate");

        await Server.RegisterAsync(more: """, "JoinAfter": "1m", "ReadyAfter": "5s", "NodeClass": "new" """);

        Assert.Equal("down", await StatusAfterAsync("59s"));
        Assert.Equal("", (await Server.ReadNodeAsync()).GetProperty("NodeClass").GetString());
        Assert.Equal("initializing", await StatusAfterAsync("1s"));
        Assert.Equal("new", (await Server.ReadNodeAsync()).GetProperty("NodeClass").GetString());
        Assert.Equal("ready", await StatusAfterAsync("5s"));
    }

    [Fact]
    public async Task Registration_DoesNotEndASilence()
    {
        await AddAsync();
        await ActAsync("silence", """{"Silent": true}""");

        await Server.RegisterAsync();

        Assert.Equal("down", await StatusAfterAsync("1m"));
    }

    [Theory]
    [InlineData("auto", "down")]
    [InlineData("manual", "ready")]
    public async Task Reboot_TakesItsTimes(string simulation, string whileOff)
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", $$"""{"Simulation": "{{simulation}}"}""");
        await AddAsync();

        var agent = await ActAsync("reboot", Times);

        Assert.Equal(10, (agent.GetProperty("ReadyAt").GetDateTime() - agent.GetProperty("JoinsAt").GetDateTime()).TotalSeconds);
        Assert.Equal((true, false), await SwitchesAsync());
        Assert.Equal(whileOff, await StatusAfterAsync("89999ms"));
        Assert.Equal("initializing", await StatusAfterAsync("1ms"));
        Assert.Equal("initializing", await StatusAfterAsync("9999ms"));
        Assert.Equal("ready", await StatusAfterAsync("1ms"));
    }

    [Theory]
    [InlineData("", "kernel=old rack=r1 role=web")]
    [InlineData(""", "Meta": {"kernel": "new", "role": "static"}""", "kernel=new role=web")]
    public async Task Reboot_KeepsTheNode_AndCanReplaceItsStaticMetadata(string more, string meta)
    {
        await AddAsync(""", "NodePool": "gpu", "Meta": {"kernel": "old", "rack": "r1"}""");
        await Server.SendOkAsync("POST", $"/v1/client/metadata?node_id={TestServer.NodeId}", """{"Meta": {"role": "web"}}""");
        await Server.SendOkAsync("PUT", Node + "/eligibility", """{"Eligibility": "ineligible"}""");
        var before = await Server.ReadNodeAsync();

        await ActAsync("reboot", $$"""{"JoinAfter": "1m"{{more}} }""");

        Assert.Equal("ready", await StatusAfterAsync("1m"));
        var after = await Server.ReadNodeAsync();
        Assert.All(
            ["Name", "NodePool", "SchedulingEligibility", "CreateIndex", "Attributes", "NodeResources", "HTTPAddr"],
            name => Assert.Equal(before.GetProperty(name).GetRawText(), after.GetProperty(name).GetRawText()));
        Assert.Equal(meta, string.Join(' ', after.GetProperty("Meta").EnumerateObject().Select(pair => $"{pair.Name}={pair.Value}")));
    }

    [Fact]
    public async Task Reboot_EndsEarlierFaults_AndKeepsLaterOnes()
    {
        await AddAsync();
        await ActAsync("status", """{"Status": "down"}""");
        await ActAsync("silence", """{"Silent": true}""");
        await ActAsync("reachable", """{"Reachable": false}""");
        await ActAsync("reboot", """{"JoinAfter": "0s"}""");
        Assert.Equal(("ready", (false, true)), (await StatusAfterAsync("1h"), await SwitchesAsync()));

        await ActAsync("reboot", Times);
        await ActAsync("silence", """{"Silent": true}""");
        await ActAsync("reachable", """{"Reachable": false}""");
        Assert.Equal("down", await StatusAfterAsync("1h"));
        await ActAsync("silence", """{"Silent": false}""");

        Assert.Equal(("ready", (false, false)), (await StatusAfterAsync("10s"), await SwitchesAsync()));
    }

    [Theory]
    [InlineData("PUT", Agent + "/terminate", "down")]
    [InlineData("DELETE", Agent, Absent)]
    [InlineData("PUT", Node + "/purge", "ready")]
    [InlineData("PUT", "/v1/system/gc", "ready")]
    public async Task RebootingMachine_JoinsUnlessItIsEnded(string method, string path, string status)
    {
        await AddAsync();
        await ActAsync("reboot", Times);
        await StatusAfterAsync("1m");

        await Server.SendOkAsync(method, path);

        Assert.Equal(status, await StatusAfterAsync("1h"));
    }

    [Fact]
    public async Task Reboot_OfAMachineThatBoots_BeginsItsBootAgain()
    {
        await AddAsync(""", "JoinAfter": "1m", "SchedulingEligibility": "ineligible" """);
        await StatusAfterAsync("30s");

        await ActAsync("reboot", """{"JoinAfter": "1m"}""");

        Assert.Equal(Absent, await StatusAfterAsync("59s"));
        Assert.Equal("ready", await StatusAfterAsync("1s"));
        Assert.Equal("ineligible", (await Server.ReadNodeAsync()).GetProperty("SchedulingEligibility").GetString());
    }

    [Fact]
    public async Task Start_ThatCouldNotBeSaved_IsRepeated()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        var times = new BootTimes(TimeSpan.FromSeconds(5), TimeSpan.Zero);
        var meta = new Dictionary<string, string> { ["boot"] = "2" };
        await cluster.Bench.Get<NodeAgents>().RebootAsync(UuidKey.Of(cluster.FindNode(1)!.ID), times, meta);
        cluster.Bench.Storage.Failure = new StorageException("The disk is full.");
        await Assert.ThrowsAsync<StorageException>(() => cluster.AdvanceAsync(5));

        cluster.Bench.Storage.Failure = null;
        cluster.Bench.RealTime.Advance(TimeSpan.FromSeconds(1));
        await cluster.AdvanceAsync(1);

        Assert.Equal("2", cluster.FindNode(1)!.Meta!["boot"]);
    }

    [Fact]
    public async Task RebootingMachine_ThatTheFleetRemoves_NeverJoins()
    {
        await Server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 1}""");
        var id = (await Server.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("ID").GetString();
        await Server.SendOkAsync("PUT", $"/_emulator/node/{id}/reboot", Times);

        await Server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 0}""");

        await StatusAfterAsync("1h");
        Assert.Equal((0, 0), (Server.Cluster.Store.Current.Nodes.Count, Server.Cluster.Get<NodeAgentStates>().Count));
    }

    [Theory]
    [InlineData("""{"JoinAfter": 90}""", "JoinAfter: is not a duration")]
    [InlineData("""{"ReadyAfter": "8761h"}""", "ReadyAfter: is not a duration")]
    [InlineData("""{"Name": "other"}""", "Name: is not a known field")]
    [InlineData("""{"Meta": ["a"]}""", "Meta: has the wrong type")]
    [InlineData("""{"ExtraAttributes": {"kernel.version": 6}}""", "ExtraAttributes")]
    [InlineData("[]", "The body is not a JSON object")]
    public async Task Reboot_WithAWrongBody_ChangesNothing(string body, string error)
    {
        await AddAsync();

        var errors = await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", Agent + "/reboot", body);

        Assert.StartsWith(error, Assert.Single(errors), StringComparison.Ordinal);
        Assert.Equal((false, true), await SwitchesAsync());
    }

    [Theory]
    [InlineData("initializing", true)]
    [InlineData("initializing", false)]
    [InlineData("down", true)]
    [InlineData("down", false)]
    [InlineData("disconnected", true)]
    public async Task ReportedStatus_OutlastsASilence(string status, bool isReportedDuringIt)
    {
        var report = $$"""{"Status": "{{status}}"}""";
        await AddAsync();
        await ActAsync("status", isReportedDuringIt ? """{"Status": "ready"}""" : report);
        await ActAsync("silence", """{"Silent": true}""");
        Assert.Equal("down", await StatusAfterAsync("90s"));
        if (isReportedDuringIt)
        {
            await ActAsync("status", report);
        }

        await ActAsync("silence", """{"Silent": false}""");

        Assert.Equal(status, await StatusAfterAsync("1h"));
    }

    [Fact]
    public async Task TerminatedMachine_JoinsAfterItsPurge_OnlyWhenItStarts()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Realistic": true}""");
        await AddAsync();
        await ActAsync("terminate");
        await Server.SendOkAsync("PUT", Node + "/purge");
        Assert.Equal(Absent, await StatusAfterAsync("1h"));

        await ActAsync("silence", """{"Silent": false}""");

        Assert.Equal("ready", await StatusAfterAsync("0s"));
    }

    [Fact]
    public async Task Reboot_WaitsForALeader()
    {
        await AddAsync();
        await ActAsync("reboot", """{"JoinAfter": "1m", "Meta": {"boot": "2"}}""");
        await Server.SendOkAsync("PUT", "/_emulator/condition", """{"NoQuorum": true}""");
        await Server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "10m"}""");
        Assert.Equal((true, false), await SwitchesAsync());

        await Server.SendOkAsync("PUT", "/_emulator/condition", "{}");

        Assert.Equal("ready", await StatusAfterAsync("1m"));
        Assert.Equal("2", (await Server.ReadNodeAsync()).GetProperty("Meta").GetProperty("boot").GetString());
    }

    private async Task<(bool Silent, bool Reachable)> SwitchesAsync()
    {
        var agent = await Server.SendOkAsync("GET", Agent);
        return (agent.GetProperty("Silent").GetBoolean(), agent.GetProperty("Reachable").GetBoolean());
    }
}
