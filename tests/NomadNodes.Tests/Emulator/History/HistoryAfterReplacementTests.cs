using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class HistoryAfterReplacementTests : IAsyncLifetime
{
    private const string Restore = "/_emulator/snapshots/saved/restore";

    private readonly TestServer _server = new(settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });
    private string[] _nodes = [];

    public async ValueTask InitializeAsync()
    {
        await _server.InitializeAsync();
        await _server.SendOkAsync("POST", "/_emulator/nodes/scale", """{"Count": 3}""");
        _nodes = [.. (await _server.SendOkAsync("GET", "/v1/nodes")).EnumerateArray().Select(node => node.GetProperty("ID").GetString()!)];
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("restore")]
    [InlineData("as Nomad")]
    [InlineData("import")]
    public async Task Outage_Counts_AfterAReplacementInTheMiddleOfADrain(string way)
    {
        await RegisterAsync("web", count: 3);
        await AdvanceAsync("1m");
        await DrainAsync(_nodes[0]);

        await (await SaveAsync(way))();
        await DrainAsync(_nodes[1]);
        await DrainAsync(_nodes[2]);

        var group = await GroupAsync("web");
        Assert.Equal((0, "2m59s"), (group.GetProperty("Lowest").GetInt32(), group.GetProperty("TimeBelow").GetString()));
    }

    [Theory]
    [InlineData("restore")]
    [InlineData("import")]
    public async Task StartOfAJob_IsNoOutage_AfterAReplacement(string way)
    {
        await RegisterAsync("web", count: 3);
        var replace = await SaveAsync(way);
        await AdvanceAsync("1m");

        await replace();
        await AdvanceAsync("1m");

        Assert.Equal(3, (await GroupAsync("web")).GetProperty("Lowest").GetInt32());
    }

    [Fact]
    public async Task TimeBelow_KeepsTheTimeBeforeARestoreThatSetsTheClockBack()
    {
        await RegisterAsync("web", count: 3);
        await AdvanceAsync("1m");
        var restore = await SaveAsync("restore");
        await DrainAsync(_nodes[0]);

        await restore();

        Assert.Equal("59s", (await GroupAsync("web")).GetProperty("TimeBelow").GetString());
    }

    [Theory]
    [InlineData("restore")]
    [InlineData("import")]
    [InlineData("purge")]
    public async Task Shortage_KeepsItsDepthAndItsReason_WhenItsJobIsReplacedOrRemoved(string way)
    {
        await RegisterAsync("web", count: 3);
        await AdvanceAsync("1m");
        var end = way == "purge" ? () => _server.SendOkAsync("DELETE", "/v1/job/web?purge=true") : await SaveAsync(way);
        await DrainAsync(_nodes[0]);
        await DrainAsync(_nodes[1]);

        await end();

        var shortage = Assert.Single((await GroupAsync("web")).GetProperty("Shortages").EnumerateArray());
        Assert.Equal((1, 3), (shortage.GetProperty("Lowest").GetInt32(), shortage.GetProperty("Count").GetInt32()));
        Assert.Contains("distinct_hosts", shortage.GetProperty("Unplaced").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Shortage_HasTheScalingThatBeganIt()
    {
        await RegisterAsync("web", count: 2);
        await AdvanceAsync("1m");

        await RegisterAsync("web", count: 4);
        await RegisterAsync("web", count: 5);

        var scaling = Assert.Single((await GroupAsync("web")).GetProperty("Shortages").EnumerateArray()).GetProperty("Scaling");
        Assert.Equal((2, 4), (scaling.GetProperty("From").GetInt32(), scaling.GetProperty("To").GetInt32()));
    }

    [Fact]
    public async Task Shortage_HasNoScaling_IfARestoreBringsAHigherCountBack()
    {
        await RegisterAsync("web", count: 3);
        await AdvanceAsync("1m");
        await DrainAsync(_nodes[0]);
        var restore = await SaveAsync("restore");
        await RegisterAsync("web", count: 2);

        await restore();
        await AdvanceAsync("1m");

        var shortages = (await GroupAsync("web")).GetProperty("Shortages").EnumerateArray();
        Assert.Equal([JsonValueKind.Null, JsonValueKind.Null], shortages.Select(shortage => shortage.GetProperty("Scaling").ValueKind));
    }

    /// <summary>The canary finds no node, but the missing allocation needs none.</summary>
    [Fact]
    public async Task Shortage_GetsNoReasonFromOtherAllocations_IfItsAllocationRunsAgain()
    {
        await RegisterAsync("web", count: 3);
        await AdvanceAsync("1m");
        var job = JsonNode.Parse((await _server.SendOkAsync("GET", "/v1/job/web")).GetRawText())!;
        job["TaskGroups"]![0]!["Update"]!["Canary"] = 1;
        job["TaskGroups"]![0]!["Tasks"]![0]!["Env"] = new JsonObject { ["VERSION"] = "2" };
        await _server.SendOkAsync("PUT", "/v1/jobs", new JsonObject { ["Job"] = job }.ToJsonString());
        Assert.NotEmpty((await _server.SendOkAsync("GET", "/v1/evaluations?status=blocked")).EnumerateArray());

        await _server.SendOkAsync("PUT", $"/_emulator/node/{_nodes[0]}/reboot", """{"JoinAfter": "5s"}""");
        await AdvanceAsync("1m");

        var shortage = Assert.Single((await GroupAsync("web")).GetProperty("Shortages").EnumerateArray());
        Assert.Null(shortage.GetProperty("Unplaced").GetString());
    }

    [Theory]
    [InlineData("restore")]
    [InlineData("as Nomad")]
    [InlineData("import")]
    public async Task Removal_HasTheDrainOfTheReplacedState(string way)
    {
        await DrainAsync(_nodes[0]);
        var replace = await SaveAsync(way);
        await DrainAsync(_nodes[1]);
        await _server.SendOkAsync("PUT", $"/v1/node/{_nodes[0]}/eligibility", """{"Eligibility": "eligible"}""");

        await replace();

        Assert.Equal((true, false), (await PurgeAsync(_nodes[0]), await PurgeAsync(_nodes[1])));
    }

    [Fact]
    public async Task Removal_HasTheDrainFromBeforeAClear()
    {
        await DrainAsync(_nodes[0]);

        await _server.SendOkAsync("DELETE", "/_emulator/history");

        Assert.Equal((true, false), (await PurgeAsync(_nodes[0]), await PurgeAsync(_nodes[1])));
    }

    [Fact]
    public async Task Limit_DropsTheOldestGroupsWithoutAJob_HoweverTheyWereRemoved()
    {
        var restore = await SaveAsync("restore");
        for (var i = 0; i < 2; i++)
        {
            await RegisterAsync("web", count: 0);
            await _server.SendOkAsync("DELETE", "/v1/job/web?purge=true");
        }

        await RegisterAsync("restored", count: 0, groups: 5000);
        await restore();
        await RegisterAsync("web", count: 1);
        await RegisterAsync("purged", count: 0, groups: 5002);
        await _server.SendOkAsync("DELETE", "/v1/job/purged?purge=true");

        var history = await _server.SendOkAsync("GET", "/_emulator/history");
        Assert.Equal((10_001, 2), (history.GetProperty("Groups").GetArrayLength(), history.GetProperty("DroppedGroups").GetInt32()));
        Assert.Equal(1, (await GroupAsync("web")).GetProperty("Count").GetInt32());
    }

    /// <summary>Returns what brings the present state back.</summary>
    private async Task<Func<Task>> SaveAsync(string way)
    {
        var exported = (await _server.SendOkAsync("GET", "/_emulator/state")).GetRawText();
        await _server.SendOkAsync("PUT", "/_emulator/snapshots/saved");
        return () => way == "import"
            ? _server.SendOkAsync("PUT", "/_emulator/state", exported)
            : _server.SendOkAsync("POST", Restore, JsonSerializer.Serialize(new { AsNomad = way == "as Nomad" }));
    }

    private async Task RegisterAsync(string id, int count, int groups = 1)
    {
        var tasks = new[] { new { Name = "t", Driver = "docker" } };
        var job = new
        {
            ID = id,
            Constraints = new[] { new { Operand = "distinct_hosts" } },
            TaskGroups = Enumerable.Range(0, groups).Select(i => new { Name = $"g{i}", Count = count, Tasks = tasks }),
        };
        await _server.SendOkAsync("PUT", "/v1/jobs", JsonSerializer.Serialize(new { Job = job }));
    }

    private async Task DrainAsync(string node)
    {
        await _server.SendOkAsync("PUT", $"/v1/node/{node}/drain", """{"DrainSpec": {"Deadline": -1}}""");
        await AdvanceAsync("1m");
    }

    private async Task<bool> PurgeAsync(string node)
    {
        await _server.SendOkAsync("PUT", $"/v1/node/{node}/purge");
        var changes = (await _server.SendOkAsync("GET", "/_emulator/history")).GetProperty("Changes").EnumerateArray();
        return changes.Last().GetProperty("Drained").GetBoolean();
    }

    private async Task AdvanceAsync(string by) => await _server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{by}}"}""");

    private async Task<JsonElement> GroupAsync(string job) => (await _server.SendOkAsync("GET", "/_emulator/history"))
        .GetProperty("Groups").EnumerateArray().Single(group => group.GetProperty("JobID").GetString() == job);
}
