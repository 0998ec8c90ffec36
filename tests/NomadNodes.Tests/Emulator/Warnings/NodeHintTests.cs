using System.Net;
using System.Text.Json;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The hints about drains and machines. Each node runs allocations that cannot move, and that need 20 s to stop.</summary>
public sealed class NodeHintTests() : WarningTest(useJobTimes: true)
{
    private const string Check = "/_emulator/warnings/check";
    private const string Drain = """{"DrainSpec": {"Deadline": 60000000000}}""";

    [Theory]
    [InlineData("drain cancel", 1)]
    [InlineData("drain cancel save restore", 1)]
    [InlineData("drain cancel-eligible", 0)]
    [InlineData("drain cancel-ineligible", 0)]
    [InlineData("drain cancel eligible", 0)]
    [InlineData("drain cancel ineligible", 0)]
    [InlineData("drain cancel drain", 0)]
    [InlineData("drain cancel drain cancel", 1)]
    [InlineData("drain cancel drain cancel drain longer cancel", 1)]
    [InlineData("drain cancel drain cancel-ineligible", 0)]
    [InlineData("drain cancel ineligible drain cancel", 0)]
    [InlineData("drain cancel-ineligible drain cancel", 0)]
    [InlineData("drain cancel terminate", 0)]
    [InlineData("ineligible drain cancel", 0)]
    [InlineData("drain test-cancel", 0)]
    [InlineData("drain 2m cancel", 0)]
    [InlineData("save drain cancel restore", 0)]
    [InlineData("drain cancel clear", 0)]
    public Task LeftIneligible_LastsUntilTheClientDecides(string steps, long count) => CheckAsync("left-ineligible", steps, count);

    [Theory]
    [InlineData("drain 5s drain 5s drain", 3)]
    [InlineData("drain 5s drain 5s drain 5s drain", 4)]
    [InlineData("drain 5s drain save restore 5s drain", 3)]
    [InlineData("drain 5s drain", 0)]
    [InlineData("drain drain drain", 0)]
    [InlineData("drain 5s longer 5s drain", 0)]
    [InlineData("lose-two drain 5s drain 5s drain", 0)]
    [InlineData("drain 5s cancel-eligible drain 5s drain", 0)]
    [InlineData("test-drain 5s test-drain 5s test-drain", 0)]
    public Task DeadlineMoved_ComesAtTheThirdEqualRequest(string steps, long count) => CheckAsync("deadline-moved", steps, count);

    [Theory]
    [InlineData("drain 2m purge", 1)]
    [InlineData("drain 2m reboot 2m purge", 1)]
    [InlineData("drain 2m test-terminate purge", 0)]
    [InlineData("drain 2m silence purge", 0)]
    [InlineData("expire purge", 0)]
    [InlineData("test-purge", 0)]
    public Task PurgedWhileAlive_NeedsARunningMachine(string steps, long count) => CheckAsync("purged-while-alive", steps, count);

    [Theory]
    [InlineData("force 3s test-terminate", 1)]
    [InlineData("force 3s reboot", 1)]
    [InlineData("drain 63s terminate terminate", 1)]
    [InlineData("force 3s save restore terminate", 1)]
    [InlineData("force 2m terminate", 0)]
    [InlineData("test-force 3s terminate", 1)]
    [InlineData("silence force 3s terminate", 0)]
    [InlineData("terminate force 3s", 0)]
    public Task EndedWhileStopping_NeedsTasksThatStillStop(string steps, long count) => CheckAsync("ended-while-stopping", steps, count);

    [Fact]
    public async Task Hint_FailsTheCheck_UnlessItIsLeftOut_AndStaysInTheListOfTheServer()
    {
        await CheckAsync("left-ineligible", "drain cancel", 1);

        await Server.SendOkAsync("GET", $"{Check}?hints=false");
        await Server.SendOkAsync("GET", $"{Check}?allow=left-ineligible");
        await Server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", $"{Check}?hints=true");
        Assert.Collection(
            await Server.ErrorsAsync(HttpStatusCode.ExpectationFailed, "GET", Check),
            line => Assert.Equal("Expected no warnings and no hints, but found 1:", line),
            line => Assert.Matches($"^left-ineligible: The drain of .* First request: PUT /v1/node/{Nodes[0]}/drain. Send MarkE", line));
        Assert.Empty(Log);
        await Server.SendOkAsync("POST", "/_emulator/reset");
        Assert.Empty(await HintsAsync());
        Assert.Single(Server.Cluster.Get<WarningLists>().Hints.Read());
    }

    [Fact]
    public void HintsBeyondTheLimit_Appear_WhenEarlierOnesAreWithdrawn()
    {
        var list = new WarningList();
        var hints = Enumerable.Range(0, 12).Select(_ => new ProvisionalHint(1)).ToList();
        hints.ForEach(hint => list.Add(hint, new Warning(HintKind.LeftIneligible, 1, "", null, default)));
        Assert.Equal((10, 2), (list.Read().Count, list.Dropped));

        hints[..11].ForEach(hint => hint.Withdraw());

        Assert.Equal((1, 0), (list.Read().Count, list.Dropped));
    }

    [Fact]
    public async Task Hint_OutlivesARestart_AndCanStillBeWithdrawn()
    {
        var directory = Directory.CreateTempSubdirectory("nomadnodes-test-");
        try
        {
            await using var server = await TestServer.StartAsync(
                settings => settings with
                {
                    Data = new DataSettings { Directory = directory.FullName },
                    Clock = new ClockSettings { Mode = ClockMode.Manual },
                    Simulation = new SimulationSettings { BatchDuration = TimeSpan.FromDays(1) },
                });
            await ManualCluster.AddNodeAsync(server);
            await ManualCluster.RunAsync(server, "report", "batch");
            await server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", Drain);
            await server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", "{}");

            await server.RestartAsync();

            Assert.Single(await HintsOfAsync(server));
            await server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"MarkEligible": true}""");
            Assert.Empty(await HintsOfAsync(server));
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task EachCluster_HasItsOwnHints_AlsoInAnOlderVersion()
    {
        await Server.SendOkAsync("POST", "/_emulator/clusters/other", """{"NomadVersion": "1.6"}""");
        Server.Client.DefaultRequestHeaders.Host = "other.localhost";
        await Server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"ID": "{{TestServer.NodeId}}", "Name": "a\u001b", "Status": "ready"}""");

        await Server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/purge");

        Assert.DoesNotContain('\e', Assert.Single(await HintsAsync()).Text);
        Server.Client.DefaultRequestHeaders.Host = null;
        Assert.Empty(await HintsAsync());
    }

    private async Task CheckAsync(string kind, string steps, long count)
    {
        var task = new { Name = "t", Driver = "docker", KillTimeout = 25_000_000_000, Config = new { kill_after = "20s" } };
        var job = new
        {
            ID = "web",
            Constraints = new[] { new { Operand = "distinct_property", LTarget = "${node.unique.id}", RTarget = "2" } },
            TaskGroups = new[] { new { Name = "g", Count = 6, Tasks = new[] { task } } },
        };
        await Server.SendOkAsync("PUT", "/v1/jobs", JsonSerializer.Serialize(new { Job = job }));
        await AdvanceAsync("1m");

        foreach (var step in steps.Split(' '))
        {
            if (step.StartsWith("test-", StringComparison.Ordinal))
            {
                Server.Client.DefaultRequestHeaders.Add("X-Emulator-Unseen", "true");
            }

            await RunAsync(step.Replace("test-", "", StringComparison.Ordinal));
            Server.Client.DefaultRequestHeaders.Clear();
        }

        Assert.Equal(count > 0 ? [(kind, count)] : [], (await HintsAsync()).Select(hint => (hint.Kind, hint.Count)));
    }

    private Task RunAsync(string step) => step switch
    {
        "drain" => Server.SendAsync("PUT", $"/v1/node/{Nodes[0]}/drain", Drain),
        "longer" => PutAsync("drain", """{"DrainSpec": {"Deadline": 90000000000}}"""),
        "force" => PutAsync("drain", """{"DrainSpec": {"Deadline": -1}}"""),
        "cancel" => PutAsync("drain", """{"DrainSpec": null}"""),
        "cancel-eligible" => PutAsync("drain", """{"MarkEligible": true}"""),
        "cancel-ineligible" => PutAsync("drain", """{"markEligible": false}"""),
        "eligible" or "ineligible" => PutAsync("eligibility", $$"""{"Eligibility": "{{step}}"}"""),
        "purge" => PutAsync(step, null),
        "terminate" or "reboot" or "expire" => Server.SendOkAsync("PUT", $"/_emulator/node/{Nodes[0]}/{step}"),
        "silence" => Server.SendOkAsync("PUT", $"/_emulator/node/{Nodes[0]}/silence", """{"Silent": true}"""),
        "lose-two" => Server.SendOkAsync("POST", "/_emulator/faults", """{"AfterWrite": true, "Status": 500, "Count": 2}"""),
        "save" => Server.SendOkAsync("PUT", "/_emulator/snapshots/saved"),
        "restore" => Server.SendOkAsync("POST", "/_emulator/snapshots/saved/restore"),
        "clear" => Server.SendOkAsync("DELETE", "/_emulator/history"),
        _ => AdvanceAsync(step),
    };

    private Task<JsonElement> PutAsync(string call, string? body) => Server.SendOkAsync("PUT", $"/v1/node/{Nodes[0]}/{call}", body);
}
