using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Nodes;

/// <summary>A request at the generated address of a node is one for its agent.</summary>
public sealed class AddressedAgentTests : IAsyncLifetime
{
    private const string Agent = $"/_emulator/node/{TestServer.NodeId}";

    private readonly TestServer _server = new(settings => settings with
    {
        Http = settings.Http with { Address = "0.0.0.0" },
        Client = new ClientSettings { Enabled = true },
        Clock = new ClockSettings { Mode = ClockMode.Manual },
    });

    private HttpClient _machine = null!;

    public async ValueTask InitializeAsync()
    {
        await _server.InitializeAsync();
        await _server.SendOkAsync("PUT", "/_emulator/nodes", $$"""
            {"Fill": true, "Nodes": [
              {"ID": "{{TestServer.OtherId}}", "Status": "ready"},
              {"ID": "{{TestServer.NodeId}}", "Status": "ready", "Name": "web", "NodePool": "gpu", "Meta": {"rack": "r1"} }]}
            """);
        var host = (await _server.ReadNodeAsync()).GetProperty("HTTPAddr").GetString()!.Split(':')[0];
        _machine = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new Uri($"http://{host}:{_server.Port}") };
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _machine.Dispose();
    }

    [SystemFact(Needs.AllLoopbackAddresses)]
    public async Task Self_IsThatOfAClient_AndTheServerKeepsItsOwn()
    {
        var self = await _machine.GetFromJsonAsync<JsonElement>("/v1/agent/self");
        var ofServer = await _server.SendOkAsync("GET", "/v1/agent/self");

        Assert.Equal(TestServer.NodeId, NodeIdIn(self));
        Assert.Equal(["client", "runtime"], self.GetProperty("stats").EnumerateObject().Select(member => member.Name));
        Assert.Equal("none", self.GetProperty("member").GetProperty("Status").GetString());
        var config = self.GetProperty("config");
        Assert.Equal("web", config.GetProperty("NodeName").GetString());
        Assert.False(config.GetProperty("Server").GetProperty("Enabled").GetBoolean());
        Assert.Equal("gpu", config.GetProperty("Client").GetProperty("NodePool").GetString());
        Assert.Equal("r1", config.GetProperty("Client").GetProperty("Meta").GetProperty("rack").GetString());
        Assert.NotEqual(TestServer.NodeId, NodeIdIn(ofServer));
    }

    [SystemFact(Needs.AllLoopbackAddresses)]
    public async Task ClientEndpoints_ReferToTheNode_UnlessTheyNameAnother()
    {
        using var own = await _machine.PostAsync("/v1/client/metadata", new StringContent("""{"Meta": {"a": "own"}}"""));
        using var other = await _machine.PostAsync(
            $"/v1/client/metadata?node_id={TestServer.OtherId}", new StringContent("""{"Meta": {"a": "other"}}"""));
        await ManualCluster.AdvanceAsync(_server, "7s");

        Assert.Equal("own", (await _server.ReadNodeAsync()).GetProperty("Meta").GetProperty("a").GetString());
        Assert.Equal("other", (await _server.ReadNodeAsync(TestServer.OtherId)).GetProperty("Meta").GetProperty("a").GetString());
    }

    [SystemFact(Needs.AllLoopbackAddresses)]
    public async Task Agent_ThatTheServerCannotReach_RespondsItself()
    {
        await _server.SendOkAsync("PUT", Agent + "/reachable", """{"Reachable": false}""");

        using var direct = await _machine.GetAsync("/v1/client/stats");

        Assert.Equal(HttpStatusCode.OK, direct.StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, (await _server.SendAsync("GET", $"/v1/client/stats?node_id={TestServer.NodeId}")).Status);
    }

    [SystemFact(Needs.AllLoopbackAddresses)]
    public async Task Machine_DoesNotRespond_WhileItIsOff()
    {
        await _server.SendOkAsync("PUT", Agent + "/reboot", """{"JoinAfter": "1m"}""");

        foreach (var path in (string[])["agent/self", "agent/health", "client/stats", "status/leader", "nodes", "none"])
        {
            await Assert.ThrowsAsync<HttpRequestException>(() => _machine.GetAsync($"/v1/{path}"));
        }

        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1m"}""");
        Assert.Equal(TestServer.NodeId, NodeIdIn(await _machine.GetFromJsonAsync<JsonElement>("/v1/agent/self")));
    }

    [SystemFact(Needs.AllLoopbackAddresses)]
    public async Task DeadNodeOfClutter_DoesNotRespond_UntilItIsReady()
    {
        var clutter = await _server.SendOkAsync("PUT", "/_emulator/clutter", """{"Pool": "gpu", "Kinds": ["down", "same-name"]}""");

        Assert.Equal(3, clutter.GetProperty("Nodes").GetArrayLength());
        foreach (var id in clutter.GetProperty("Nodes").EnumerateArray().Select(node => node.GetProperty("ID").GetString()!))
        {
            var host = (await _server.ReadNodeAsync(id)).GetProperty("HTTPAddr").GetString()!.Split(':')[0];
            var self = $"http://{host}:{_server.Port}/v1/agent/self";
            await Assert.ThrowsAsync<HttpRequestException>(() => _machine.GetAsync(self));

            await _server.SendOkAsync("PUT", $"/_emulator/node/{id}/status", """{"Status": "ready"}""");

            Assert.Equal(id, NodeIdIn(await _machine.GetFromJsonAsync<JsonElement>(self)));
        }
    }

    [SystemFact(Needs.AllLoopbackAddresses)]
    public async Task Agent_ThatTheServerCannotReach_RespondsForItsAllocation()
    {
        await _server.SendOkAsync("PUT", "/_emulator/allocations", $$"""
            {"NodeID": "{{TestServer.NodeId}}", "ClientStatus": "running",
             "Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]} }
            """);
        var id = (await _server.SendOkAsync("GET", "/v1/allocations"))[0].GetProperty("ID").GetString();
        await _server.SendOkAsync("PUT", Agent + "/reachable", """{"Reachable": false}""");

        using var direct = await _machine.GetAsync($"/v1/client/allocation/{id}/stats");

        Assert.Equal(HttpStatusCode.OK, direct.StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, (await _server.SendAsync("GET", $"/v1/client/allocation/{id}/stats")).Status);
    }

    [SystemFact(Needs.AllLoopbackAddresses)]
    public async Task Machine_ThatIsOff_TakesNoWriteAndNoFault_ButControlCalls()
    {
        await _server.SendOkAsync("PUT", Agent + "/terminate");
        await _server.SendOkAsync("PUT", "/_emulator/faults", """{"Path": "/v1/nodes", "Status": 503}""");

        await Assert.ThrowsAsync<HttpRequestException>(() => _machine.GetAsync("/v1/nodes"));
        await Assert.ThrowsAsync<HttpRequestException>(() => _machine.PutAsync($"/v1/node/{TestServer.NodeId}/purge", null));
        _machine.DefaultRequestHeaders.Add("X-Emulator-Unseen", "true");
        await Assert.ThrowsAsync<HttpRequestException>(() => _machine.GetAsync("/v1/nodes"));

        await _server.ReadNodeAsync();
        var journal = await _machine.GetFromJsonAsync<JsonElement>("/_emulator/requests?method=PUT&status=0");
        Assert.Equal("machine off", journal.GetProperty("Requests")[0].GetProperty("Condition").GetString());
    }

    [SystemFact(Needs.AllLoopbackAddresses)]
    public async Task Machine_StaysOff_AfterThePurgeOfItsNode()
    {
        await _server.SendOkAsync("PUT", Agent + "/terminate");
        await _server.SendOkAsync("PUT", $"/v1/node/{TestServer.NodeId}/purge");

        await Assert.ThrowsAsync<HttpRequestException>(() => _machine.GetAsync("/v1/agent/health"));
    }

    [SystemFact(Needs.AllLoopbackAddresses)]
    public async Task Reboot_ClosesOnlyTheWatchesAtTheMachine()
    {
        var watch = $"/v1/node/pool/new?index={_server.Index}";
        var (atMachine, atServer) = (_machine.GetAsync(watch), _server.SendOkAsync("GET", watch));
        await _server.SendOkAsync("GET", "/_emulator/requests/watchers?count=2");

        await _server.SendOkAsync("PUT", Agent + "/reboot", """{"JoinAfter": "1m"}""");

        await Assert.ThrowsAsync<HttpRequestException>(() => atMachine);
        await _server.SendOkAsync("PUT", "/v1/node/pools", """{"Name": "new"}""");
        await atServer;
    }

    // The responses are those of a client of Nomad 1.11.3.
    [SystemFact(Needs.AllLoopbackAddresses)]
    public async Task HealthAndServers_AreThoseOfAClient_AlsoWithoutALeader()
    {
        await _server.SendOkAsync("PUT", "/_emulator/condition", """{"NoQuorum": true}""");

        using var asServer = await _machine.GetAsync("/v1/agent/health?type=server");

        Assert.Equal("""{"client":{"message":"ok","ok":true}}""", await _machine.GetStringAsync("/v1/agent/health"));
        Assert.Equal(HttpStatusCode.InternalServerError, asServer.StatusCode);
        Assert.Equal("""{"server":{"ok":false,"message":"server not enabled"}}""", await asServer.Content.ReadAsStringAsync());
        Assert.Equal((await _server.SendAsync("GET", "/v1/status/peers?stale")).Text, await _machine.GetStringAsync("/v1/agent/servers"));
    }

    [SystemFact(Needs.AllLoopbackAddresses)]
    public async Task Metrics_AreThoseOfTheMachine()
    {
        var gauges = (await _machine.GetFromJsonAsync<JsonElement>("/v1/metrics")).GetProperty("Gauges").EnumerateArray().ToList();

        Assert.Single(gauges, gauge => gauge.GetProperty("Name").ValueEquals("nomad.client.allocations.running"));
        Assert.All(gauges, gauge => Assert.Matches(@"^nomad\.(runtime|client\.(un)?allocat)", gauge.GetProperty("Name").GetString()));
        Assert.All(gauges, gauge => Assert.Equal("web", gauge.GetProperty("Labels").GetProperty("host").GetString()));
    }

    private static string? NodeIdIn(JsonElement self) => self.GetProperty("stats").GetProperty("client").GetProperty("node_id").GetString();
}
