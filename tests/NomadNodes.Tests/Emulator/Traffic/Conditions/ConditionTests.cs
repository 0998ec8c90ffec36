using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class ConditionTests : IAsyncLifetime
{
    private const string Clear = """{"Follower":false,"Lagging":false,"NoQuorum":false,"Gradual":false,"Election":false}""";
    private const string Eligibility = $"/v1/node/{TroubledServer.Node}/eligibility";

    private TroubledServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TroubledServer.StartAsync();

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Theory]
    [InlineData("PUT", "/_emulator/condition")]
    [InlineData("POST", "/_emulator/reset")]
    public async Task Condition_IsShown_UntilItIsCleared(string method, string path)
    {
        var healthy = await _server.GetAsync("/v1/status/peers");
        var set = await _server.SetAsync("""{"Follower": true, "Lagging": true, "NoQuorum": true}""");
        var shown = await _server.GetAsync("/_emulator/condition");
        var held = await _server.BeginAsync("GET", "/v1/status/peers");

        await _server.Control.SendOkAsync(method, path, "{}");

        Assert.Equal("""{"Follower":true,"Lagging":true,"NoQuorum":true,"Gradual":false,"Election":false}""", shown.Text);
        Assert.Equal(shown.Text, set.GetRawText());
        Assert.Equal(Clear, (await _server.GetAsync("/_emulator/condition")).Text);
        Assert.Equal(method == "PUT" ? healthy.Text : "No cluster leader", (await held).Text);
        Assert.Equal((await _server.GetAsync("/v1/nodes")).Text, (await _server.GetAsync("/v1/nodes?stale")).Text);
    }

    [Theory]
    [InlineData("""{"Folower": true}""", "Did you mean Follower?")]
    [InlineData("""{"Lagging": "yes"}""", "Lagging")]
    [InlineData("""{"Gradual": true}""", "Set NoQuorum, too.")]
    public async Task WrongCondition_IsRejected(string body, string error)
    {
        var errors = await _server.Control.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/condition", body);

        Assert.Contains(error, Assert.Single(errors), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Condition_BelongsToOneCluster_AndSparesTheFixture()
    {
        await _server.Control.SendOkAsync("POST", "/_emulator/clusters/other", "{}");
        await _server.SetAsync("""{"NoQuorum": true}""");

        Assert.Equal(200, RawHttp.Exchange(_server.Port, "GET /v1/nodes", "X-Emulator-Cluster: other").Status);
        Assert.Equal(200, RawHttp.Exchange(_server.Port, "GET /v1/nodes", "X-Emulator-Unseen: true").Status);
    }

    [Fact]
    public async Task Follower_NamesTheSameLeaderEverywhere()
    {
        var own = (await _server.GetAsync("/v1/status/leader")).Json.GetString();
        await _server.SetAsync("""{"Follower": true}""");

        var leader = (await _server.GetAsync("/v1/status/leader")).Json.GetString();
        var stats = (await _server.GetAsync("/v1/agent/self")).Json.GetProperty("stats");
        var evaluated = (await _server.SendAsync("PUT", $"/v1/node/{TroubledServer.Node}/evaluate")).Json;

        Assert.NotEqual(own, leader);
        Assert.Equal(("false", leader), (Text(stats.GetProperty("nomad"), "leader"), Text(stats.GetProperty("nomad"), "leader_addr")));
        Assert.Equal(("Follower", "2"), (Text(stats.GetProperty("raft"), "state"), Text(stats.GetProperty("raft"), "num_peers")));
        Assert.Equal((leader, 3), (Text(evaluated, "LeaderRPCAddr"), evaluated.GetProperty("Servers").GetArrayLength()));
    }

    [Fact]
    public async Task Lagging_KeepsStaleReadsAtItsStart_UntilItIsCleared()
    {
        var before = await _server.GetAsync("/v1/nodes");
        await _server.SetAsync("""{"Lagging": true}""");
        await _server.SetStatusAsync("down");
        await _server.AdvanceAsync(3);
        await _server.SetAsync("""{"Lagging": true, "Follower": true}""");
        await _server.AdvanceAsync(4);

        var (stale, current) = (await _server.GetAsync("/v1/nodes?stale"), await _server.GetAsync("/v1/nodes"));
        var counted = (await _server.GetAsync("/v1/evaluations/count?stale")).Json;
        await _server.SetAsync("{}");

        Assert.Equal((before.Text, before.Index, "7000", "true"), (stale.Text, stale.Index, stale.LastContact, stale.KnownLeader));
        Assert.Equal(("down", "0"), (current.NodeStatus, current.LastContact));
        Assert.Equal(7_000_000_000, counted.GetProperty("LastContact").GetInt64());
        Assert.Equal(current.Text, (await _server.GetAsync("/v1/nodes?stale")).Text);
    }

    [Fact]
    public async Task Lagging_HoldsBackStaleQueriesAndStreams_WhichThenCatchUp()
    {
        var before = await _server.GetAsync("/v1/nodes");
        using var stream = await _server.FollowAsync();
        var (line, stale, plain) = (stream.NextLineAsync(), await _server.WatchAsync("&stale"), await _server.WatchAsync());
        await _server.SetAsync("""{"Lagging": true}""");

        await _server.SetStatusAsync("down");
        var first = await plain;
        await _server.SetStatusAsync("initializing");
        var ahead = await _server.WatchAsync("&stale&wait=5s", first.Index);
        await _server.AdvanceAsync(6);

        Assert.Equal(before.Index, (await ahead).Index);
        Assert.False(line.IsCompleted || stale.IsCompleted);
        await _server.SetAsync("{}");
        Assert.Equal(("initializing", "0"), ((await stale).NodeStatus, (await stale).LastContact));
        Assert.Contains($"\"Index\":{first.Index}", await line, StringComparison.Ordinal);
        Assert.Contains("initializing", await stream.NextLineAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Lagging_DoesNotKnowANewerToken()
    {
        await using var server = await TroubledServer.StartAsync(acl: true);
        await server.SetAsync("""{"Lagging": true}""");
        var created = await server.SendAsync("PUT", "/v1/acl/token", """{"Type": "management"}""", TroubledServer.Root);
        var token = Text(created.Json, "SecretID");

        var (stale, current) = (await server.GetAsync("/v1/nodes?stale", token), await server.GetAsync("/v1/nodes", token));
        await server.SetAsync("{}");

        Assert.Equal((403, "Permission denied", 200), (stale.Status, stale.Text, current.Status));
        Assert.Equal(200, (await server.GetAsync("/v1/nodes?stale", token)).Status);
    }

    [Fact]
    public async Task Lagging_PassesOnARestore_WhenItIsCleared()
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/snapshots/ready");
        await _server.SetStatusAsync("down");
        using var stream = await _server.FollowAsync();
        await _server.SetAsync("""{"Lagging": true}""");

        await _server.Control.SendOkAsync("POST", "/_emulator/snapshots/ready/restore");

        Assert.Equal("down", (await _server.GetAsync("/v1/nodes?stale")).NodeStatus);
        Assert.Equal(1, _server.Control.App.Cluster.Store.Events.Followers);
        await _server.SetAsync("{}");
        Assert.Null(await stream.NextLineAsync());
    }

    [Fact]
    public async Task NoQuorum_HoldsAWriteForFiveSeconds_WhichThenHasNoEffect()
    {
        await _server.SetAsync("""{"NoQuorum": true}""");
        var (index, requests) = (_server.Control.Index, await CountAsync());
        var write = await _server.BeginAsync("PUT", Eligibility, TroubledServer.Ineligible);

        await _server.AdvanceAsync(4.999);
        Assert.Equal(1, _server.Held);
        await _server.Control.SendOkAsync("POST", "/_emulator/clock/advance", """{"To": "next"}""");

        Assert.Equal((500, "No cluster leader", index), ((await write).Status, (await write).Text, _server.Control.Index));
        Assert.DoesNotContain((await write).Headers.Keys, name => name.StartsWith("X-Nomad", StringComparison.Ordinal));
        Assert.Equal(requests + 1, await CountAsync());
    }

    [Fact]
    public async Task StepOfTheClock_TakesAHeldRequestForOneThatWaits()
    {
        await _server.SetAsync("""{"NoQuorum": true}""");
        var read = await _server.BeginAsync("GET", "/v1/nodes");

        var step = await _server.Control.SendOkAsync("POST", "/_emulator/clock/step", """{"Timeout": "30s", "Pause": "0s"}""");

        Assert.Equal((true, "No cluster leader"), (step.GetProperty("Waiting").GetBoolean(), (await read).Text));
    }

    [Fact]
    public async Task Recovery_LetsHeldRequestsAndWatchesGoOn()
    {
        using var stream = await _server.FollowAsync();
        var watch = await _server.WatchAsync();
        await _server.SetAsync("""{"NoQuorum": true}""");
        var write = await _server.BeginAsync("PUT", Eligibility, TroubledServer.Ineligible);

        await _server.SetAsync("{}");

        Assert.Equal((await write).Index, (await watch).Index);
        Assert.Contains("ineligible", await stream.NextLineAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task WriteOfALeaderThatIsAlone_Fails_AndTakesEffectAfterTheRecovery()
    {
        await _server.SetAsync("""{"NoQuorum": true, "Gradual": true}""");
        var rejected = await _server.SendAsync("PUT", Eligibility, """{"Eligibility": "x"}""");
        var write = await _server.BeginAsync("PUT", Eligibility, TroubledServer.Ineligible);
        var read = await _server.GetAsync("/v1/nodes");
        await _server.AdvanceAsync(0.7);

        Assert.Equal("invalid scheduling eligibility \"x\"", rejected.Text);
        Assert.Equal((500, "leadership lost while committing log"), ((await write).Status, (await write).Text));
        Assert.Equal("eligible", Text(read.Json[0], "SchedulingEligibility"));
        await _server.SetAsync("{}");
        Assert.Equal("ineligible", Text((await _server.GetAsync("/v1/nodes")).Json[0], "SchedulingEligibility"));
    }

    [Theory]
    [InlineData(false, 500)]
    [InlineData(true, 204)]
    public async Task WriteWithStatus204_AlsoWaitsForTheQuorum(bool quorumReturnsInTime, int status)
    {
        await _server.SendAsync("PUT", "/v1/var/a", """{"Items": {"k": "v"}}""");
        await _server.SetAsync("""{"NoQuorum": true, "Gradual": true}""");
        // The connection must stay open. HttpClient would repeat a request on a new one.
        using var connection = new RawHttp(_server.Port);

        connection.SendText("DELETE /v1/var/a HTTP/1.1\r\nHost: localhost\r\n\r\n");
        await Timeouts.WaitUntilAsync(() => _server.Held == 1);
        await (quorumReturnsInTime ? _server.SetAsync("{}") : _server.AdvanceAsync(0.7));

        Assert.Equal(status, (await Task.Run(() => connection.Receive("DELETE"))).Status);
        await _server.SetAsync("{}");
        Assert.Equal(404, (await Task.Run(() => connection.Send("GET /v1/var/a"))).Status);
    }

    [Fact]
    public async Task NoQuorum_PausesTheSimulation()
    {
        await _server.SendAsync("PUT", $"/v1/node/{TroubledServer.Node}/drain", """{"DrainSpec": {"Deadline": 60000000000}}""");
        await _server.SetAsync("""{"NoQuorum": true}""");
        var index = _server.Control.Index;

        await _server.AdvanceAsync(3600);

        Assert.Equal(index, _server.Control.Index);
        await _server.SetAsync("{}");
        await _server.AdvanceAsync(1);
        Assert.False((await _server.GetAsync("/v1/nodes")).Json[0].GetProperty("Drain").GetBoolean());
    }

    [Fact]
    public async Task Stop_EndsHeldRequests()
    {
        await _server.SetAsync("""{"NoQuorum": true}""");
        var read = await _server.BeginAsync("GET", "/v1/nodes");

        _server.Control.App.Cluster.Lifecycle.EndWaits();

        Assert.Equal("No cluster leader", (await read).Text);
    }

    private static string? Text(JsonElement json, string name) => json.GetProperty(name).GetString();

    private async Task<long> CountAsync() =>
        (await _server.GetAsync("/_emulator")).Json.GetProperty("Requests").GetProperty("Count").GetInt64();
}
