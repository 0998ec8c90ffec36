using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class ElectionTests : IAsyncLifetime
{
    private TroubledServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TroubledServer.StartAsync();

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Fact]
    public async Task OnAFollower_OnlyQueriesThatWaitOnTheLeaderFail()
    {
        using var stream = await _server.FollowAsync();
        var (plain, stale) = (await _server.WatchAsync(), await _server.WatchAsync("&stale"));
        await _server.SetAsync("""{"Follower": true}""");

        await _server.ElectAsync();

        Assert.Equal((500, "rpc error: EOF", null), ((await plain).Status, (await plain).Text, (await plain).KnownLeader));
        await _server.AdvanceAsync(20);
        await _server.SetStatusAsync("down");
        Assert.Equal(("down", "true"), ((await stale).NodeStatus, (await stale).KnownLeader));
        Assert.Contains("\"down\"", await stream.NextLineAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task OnTheLeader_WatchesAreClosed_AndTheServerContinuesAsAFollower()
    {
        var own = await LeaderAsync();
        using var stream = await _server.FollowAsync();
        using var query = await _server.WatchRawAsync();

        var condition = await _server.ElectAsync();

        await TroubledServer.AssertClosedAsync(query);
        await TroubledServer.AssertClosedAsync(stream);
        await Assert.ThrowsAsync<HttpRequestException>(() => _server.GetAsync("/v1/nodes?stale&index=1000"));
        Assert.True(condition.GetProperty("Follower").GetBoolean() && condition.GetProperty("Election").GetBoolean());
        Assert.Contains($"dial tcp {own}: connect", (await _server.GetAsync("/v1/nodes")).Text, StringComparison.Ordinal);
        await _server.AdvanceAsync(7);
        Assert.NotEqual(own, await LeaderAsync());
        Assert.Equal(200, (await _server.GetAsync("/v1/operator/autopilot/health")).Status);
    }

    [Fact]
    public async Task EveryElection_HasAnotherLeader_AndAnAdvanceToTheNextEventStepsThroughIt()
    {
        await _server.SetAsync("""{"Follower": true}""");
        var index = _server.Control.Index;
        for (var round = 0; round < 3; round++)
        {
            var before = await LeaderAsync();
            await _server.ElectAsync();
            var refused = await _server.GetAsync("/v1/status/leader");
            await NextAsync();
            var held = await _server.BeginAsync("GET", "/v1/status/leader");
            Assert.Equal(1, _server.Held);
            await NextAsync();

            Assert.Equal($"rpc error: failed to get conn: dial tcp {before}: connect: connection refused", refused.Text);
            Assert.NotEqual(before, (await held).Json.GetString());
            Assert.Equal(index, _server.Control.Index);
        }
    }

    [Fact]
    public async Task HeldWrite_Succeeds_HoweverFarTheClockIsAdvanced()
    {
        await _server.ElectAsync();
        await _server.AdvanceAsync(2);
        var write = await _server.BeginAsync("PUT", "/v1/node/pool/a", """{"Name": "a"}""");

        await _server.AdvanceAsync(3600);

        Assert.Equal((200, 200), ((await write).Status, (await _server.GetAsync("/v1/node/pool/a")).Status));
    }

    [Fact]
    public async Task SilentNode_GetsFiveMinutes_UnlessItFallsSilentAfterwards()
    {
        await _server.RegisterAsync(TestServer.OtherId);
        await SilenceAsync(TroubledServer.Node);
        await _server.AdvanceAsync(5);
        await _server.ElectAsync();
        await _server.AdvanceAsync(3.5);
        await SilenceAsync(TestServer.OtherId);

        await _server.AdvanceAsync(40);
        Assert.Equal(["ready", "down"], await StatusesAsync());
        await _server.AdvanceAsync(259.9);
        Assert.Equal(["ready", "down"], await StatusesAsync());
        await _server.AdvanceAsync(0.1);
        Assert.Equal(["down", "down"], await StatusesAsync());
    }

    [Fact]
    public async Task Election_NeedsALeader()
    {
        await _server.ElectAsync();
        var during = await _server.Control.ErrorsAsync(HttpStatusCode.Conflict, "POST", "/_emulator/election");
        await _server.SetAsync("""{"NoQuorum": true}""");
        var without = await _server.Control.ErrorsAsync(HttpStatusCode.Conflict, "POST", "/_emulator/election");

        Assert.StartsWith("An election is in progress.", during[0], StringComparison.Ordinal);
        Assert.StartsWith("There is no quorum", without[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task RunningClock_EndsTheElectionByItself()
    {
        await _server.Control.SendOkAsync("PUT", "/_emulator/clock", """{"Mode": "scaled", "Scale": 100}""");
        var before = await LeaderAsync();
        await _server.ElectAsync();

        Reply reply;
        while ((reply = await _server.GetAsync("/v1/status/leader")).Status != 200)
        {
            Assert.EndsWith("connection refused", reply.Text, StringComparison.Ordinal);
        }

        Assert.NotEqual(before, reply.Json.GetString());
    }

    private Task<JsonElement> NextAsync() => _server.Control.SendOkAsync("POST", "/_emulator/clock/advance", """{"To": "next"}""");

    private Task<JsonElement> SilenceAsync(string id) =>
        _server.Control.SendOkAsync("PUT", $"/_emulator/node/{id}/silence", """{"Silent": true}""");

    private async Task<string?> LeaderAsync() => (await _server.GetAsync("/v1/status/leader")).Json.GetString();

    private async Task<IEnumerable<string?>> StatusesAsync() =>
        (await _server.GetAsync("/v1/nodes")).Json.EnumerateArray().Select(node => node.GetProperty("Status").GetString());
}
