using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Program.Export.Copies;
using static NomadNodes.Tests.Support.ManualCluster;
using static NomadNodes.Tests.Support.TestServer;

namespace NomadNodes.Tests.Emulator;

/// <summary>Each test saves the only node of a service with its allocations, loads them as a seed, and lets another node join.</summary>
public sealed class WaitingServicesTests : IAsyncLifetime
{
    private const string Node = $"/v1/node/{NodeId}";

    private TestServer _server = null!;

    public async ValueTask InitializeAsync()
    {
        _server = await ManualCluster.StartAsync();
        await AddNodeAsync(_server, members: """ "Name": "a",""");
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("drain", 2)]
    [InlineData("lose", 2)]
    [InlineData("close fail", 2)]
    [InlineData("fail close", 2)]
    [InlineData("drain scale-to-1", 1)]
    public async Task Work_IsPlaced_IfItAwaitsAReplacement(string steps, int placed)
    {
        await PlayAsync(steps);

        await LoadAsync(_server, (await SaveAsync()).ToJsonString());

        Assert.Equal(placed, await CountOnNewNodeAsync());
        Assert.False((await _server.SendOkAsync("GET", Node)).GetProperty("Drain").GetBoolean());
    }

    [Theory]
    [InlineData("drain stop")]
    [InlineData("drain scale-to-0")]
    [InlineData("join drain")]
    [InlineData("join lose")]
    [InlineData("join close fail wait")]
    public async Task Work_IsNotPlaced_IfItWasStopped_OrReplacedOnANodeThatTheSeedLacks(string steps)
    {
        await PlayAsync(steps);

        await LoadAsync(_server, (await SaveAsync()).ToJsonString());

        Assert.Equal(0, await CountOnNewNodeAsync());
    }

    [Fact]
    public async Task EvictedWork_IsPlaced()
    {
        await PlayAsync("close");
        var seed = await SaveAsync();
        Edit(seed, alloc => alloc["DesiredStatus"] = "evict");

        await LoadAsync(_server, seed.ToJsonString());

        Assert.Equal(2, await CountOnNewNodeAsync());
    }

    [Fact]
    public async Task DisconnectedWork_IsReplaced()
    {
        await PlayAsync("lose wait", """ "Disconnect": {"LostAfter": 86400000000000},""");

        await LoadAsync(_server, (await SaveAsync()).ToJsonString());

        Assert.Equal(2, await CountOnNewNodeAsync());
    }

    [Fact]
    public async Task FailedWork_WithoutAnAttempt_CausesNoEvaluation()
    {
        await PlayAsync("close fail", """ "ReschedulePolicy": {"Unlimited": false, "Attempts": 0},""");
        var seed = await SaveAsync();
        // An evaluation would place the allocation that the seed lacks.
        seed["Allocs"]!.AsArray().RemoveAt(0);

        await LoadAsync(_server, seed.ToJsonString());

        Assert.Equal(0, await CountOnNewNodeAsync());
    }

    [Fact]
    public async Task FailedWork_IsNotPlaced_IfItWasUnhealthyInARollout()
    {
        await PlayAsync("close fail");
        var seed = await SaveAsync();
        Edit(seed, alloc => alloc["DeploymentStatus"]!["Healthy"] = false);

        await LoadAsync(_server, seed.ToJsonString());

        Assert.Equal(0, await CountOnNewNodeAsync());
    }

    [Fact]
    public async Task RescheduleDelay_BeginsAgain()
    {
        await PlayAsync("fail");

        await LoadAsync(_server, (await SaveAsync()).ToJsonString());

        await AdvanceAsync(_server, "29s");
        Assert.Empty(await CountsAsync(_server));
        await AdvanceAsync(_server, "10s");
        Assert.Equal(["'web' g: 2 running, 0 queued"], await CountsAsync(_server));
    }

    [Fact]
    public async Task LostWork_IsNotWaiting_IfALaterAllocationHasItsName()
    {
        await PlayAsync("lose join");
        var seed = await SaveAsync(NodeId, OtherId);
        Edit(seed, alloc => alloc["Job"]!["TaskGroups"]![0]!["Count"] = 5);

        await LoadAsync(_server, seed.ToJsonString());
        await AdvanceAsync(_server, "1m");

        Assert.Equal(["'web' g: 2 running, 0 queued"], await CountsAsync(_server));
    }

    [Theory]
    [InlineData("lose stop")]
    [InlineData("close fail stop")]
    public async Task SavedJob_ShowsAStop_ThatItsAllocationsDoNot(string steps)
    {
        await PlayAsync(steps);
        var seed = await SaveAsync();
        seed["Jobs"] = new JsonArray(await ReadAsync("/v1/job/web"));

        await LoadAsync(_server, seed.ToJsonString());

        Assert.Equal(0, await CountOnNewNodeAsync());
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData(true, false)]
    [InlineData(false, false)]
    public async Task Load_Warns_IfItAddsAllocationsUnasked(bool? evaluate, bool warns)
    {
        await PlayAsync("fail");
        var seed = await SaveAsync();
        Edit(seed, alloc => alloc["Job"]!["TaskGroups"]![0]!["Count"] = 10);
        Edit(seed, alloc => alloc["Job"]!["Evaluate"] = evaluate);

        var response = (await _server.SendOkAsync("PUT", "/_emulator/state", seed.ToJsonString())).GetRawText();

        Assert.Equal(warns, response.Contains("also places the 8 allocations that the seed lacks", StringComparison.Ordinal));
    }

    [Fact]
    public async Task StatedEvaluate_TakesPrecedence()
    {
        await PlayAsync("lose");
        var seed = await SaveAsync();
        Edit(seed, alloc => alloc["Job"]!["Evaluate"] = false);

        await LoadAsync(_server, seed.ToJsonString());

        Assert.Equal(0, await CountOnNewNodeAsync());
    }

    [Fact]
    public async Task HandwrittenWork_StaysAsItIs()
    {
        await LoadAsync(_server, $$"""
            {"Nodes": [{"ID": "{{NodeId}}", "Status": "ready"}],
             "Job": {"ID": "web", "Allocs": [{"NodeID": "{{NodeId}}", "ClientStatus": "failed"}],
                     "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]} }
            """);

        Assert.Equal(0, await CountOnNewNodeAsync());
    }

    private static void Edit(JsonObject seed, Action<JsonNode> change) => seed["Allocs"]!.AsArray().ToList().ForEach(one => change(one!));

    private async Task PlayAsync(string steps, string group = "")
    {
        await RunAsync(_server, "web", "service", group + """ "Count": 2,""");
        foreach (var step in steps.Split(' '))
        {
            await TakeAsync(step);
            await AdvanceAsync(_server, step == "fail" ? "5s" : "1m");
        }
    }

    private Task TakeAsync(string step) => step switch
    {
        "drain" => DrainAsync(_server, NodeId, TimeSpan.FromHours(1)),
        "lose" => _server.SendOkAsync("PUT", $"/_emulator/node/{NodeId}/silence", """{"Silent": true}"""),
        "close" => _server.SendOkAsync("PUT", $"{Node}/eligibility", """{"Eligibility": "ineligible"}"""),
        "fail" => ReportAsync(_server, NodeId, "web", "failed"),
        "join" => AddNodeAsync(_server, OtherId),
        "stop" => _server.SendOkAsync("DELETE", "/v1/job/web"),
        "scale-to-0" => _server.SendOkAsync("PUT", "/v1/job/web/scale", """{"Count": 0, "Target": {"Group": "g"}}"""),
        "scale-to-1" => _server.SendOkAsync("PUT", "/v1/job/web/scale", """{"Count": 1, "Target": {"Group": "g"}}"""),
        "wait" => Task.CompletedTask,
        _ => throw new ArgumentException(step, nameof(step)),
    };

    private Task<JsonObject> SaveAsync() => SaveAsync(NodeId);

    private async Task<JsonObject> SaveAsync(params string[] ids)
    {
        JsonArray nodes = [], allocs = [];
        foreach (var id in ids)
        {
            nodes.Add(await ReadAsync($"/v1/node/{id}"));
            foreach (var alloc in (await ReadAsync($"/v1/node/{id}/allocations")).AsArray())
            {
                allocs.Add(alloc!.DeepClone());
            }
        }

        return new JsonObject { ["Nodes"] = nodes, ["Allocs"] = allocs };
    }

    private async Task<JsonNode> ReadAsync(string path) => JsonNode.Parse((await _server.SendOkAsync("GET", path)).GetRawText())!;

    private async Task<int> CountOnNewNodeAsync()
    {
        await AddNodeAsync(_server, OtherId);
        await AdvanceAsync(_server, "10m");
        return (await RunningAsync(_server, "web")).Count(alloc => alloc.GetProperty("NodeID").GetString() == OtherId);
    }
}
