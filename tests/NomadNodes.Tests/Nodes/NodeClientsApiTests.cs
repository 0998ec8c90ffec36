using System.Buffers.Text;
using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Nodes;

/// <summary>The responses of simulated clients.</summary>
public sealed class NodeClientsApiTests
{
    private const string Node = TestServer.NodeId;

    [Fact]
    public async Task Stats_AreThoseOfTheMachine()
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"Nodes": [{"ID": "{{Node}}", "Status": "ready"}], "Fill": true}""");
        var megabytes = (await server.SendOkAsync("GET", $"/v1/node/{Node}"))
            .GetProperty("NodeResources")
            .GetProperty("Memory")
            .GetProperty("MemoryMB")
            .GetInt64();

        var stats = await server.SendOkAsync("GET", $"/v1/client/stats?node_id={Node}");

        Assert.Equal(
            ["AllocDirStats", "CPU", "CPUTicksConsumed", "DeviceStats", "DiskStats", "Memory", "Timestamp", "Uptime"],
            stats.EnumerateObject().Select(member => member.Name));
        Assert.Equal(megabytes << 20, stats.GetProperty("Memory").GetProperty("Total").GetInt64());
        Assert.InRange(stats.GetProperty("Memory").GetProperty("Used").GetInt64(), 1, megabytes << 20);
        Assert.InRange(stats.GetProperty("CPU")[0].GetProperty("TotalPercent").GetDouble(), 0.1, 99);
        Assert.Equal(
            ["CPU", "Idle", "System", "TotalPercent", "TotalTicks", "User"],
            stats.GetProperty("CPU")[0].EnumerateObject().Select(member => member.Name));
    }

    [Theory]
    [InlineData("stats")]
    [InlineData("metadata")]
    [InlineData("identity")]
    [InlineData("gc")]
    public async Task Client_IsUnreachable_OnRequest(string what)
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"ID": "{{Node}}", "Status": "ready"}""");
        Assert.Equal(HttpStatusCode.OK, (await server.SendAsync("GET", $"/v1/client/{what}?node_id={Node}")).Status);

        await server.SendOkAsync("PUT", $"/_emulator/node/{Node}/reachable", """{"Reachable": false}""");

        Assert.Equal((HttpStatusCode.NotFound, "No path to node"), await server.SendAsync("GET", $"/v1/client/{what}?node_id={Node}"));
    }

    [Fact]
    public async Task MachineThatIsOff_CanBeMadeReachable()
    {
        await using var server = await ManualCluster.StartAsync();
        await ManualCluster.AddNodeAsync(server);
        await server.SendOkAsync("PUT", $"/_emulator/node/{Node}/terminate");
        Assert.Equal(HttpStatusCode.NotFound, (await server.SendAsync("GET", $"/v1/client/stats?node_id={Node}")).Status);

        await server.SendOkAsync("PUT", $"/_emulator/node/{Node}/reachable", """{"Reachable": true}""");

        Assert.Equal(HttpStatusCode.OK, (await server.SendAsync("GET", $"/v1/client/stats?node_id={Node}")).Status);
    }

    [Fact]
    public async Task Metadata_IsChanged_AndShownByTheNode()
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync(
            "PUT",
            "/_emulator/nodes",
            $$$"""{"ID": "{{{Node}}}", "Status": "ready", "Meta": {"rack": "r1", "row": "1"}}""");

        var changed = await server.SendOkAsync(
            "POST",
            $"/v1/client/metadata?node_id={Node}",
            """{"Meta": {"rack": null, "a.b": "c", "none": null}}""");

        Assert.Equal(
            """{"Dynamic":{"a.b":"c","rack":null},"Meta":{"a.b":"c","row":"1"},"Static":{"rack":"r1","row":"1"}}""",
            changed.GetRawText());
        Assert.Equal(
            """{"a.b":"c","row":"1"}""", (await server.SendOkAsync("GET", $"/v1/node/{Node}")).GetProperty("Meta").GetRawText());
        Assert.Equal(changed.GetRawText(), (await server.SendAsync("GET", $"/v1/client/metadata?node_id={Node}")).Text);
    }

    [Theory]
    [InlineData("{}", "missing required Meta object")]
    [InlineData("""{"Meta": {"": "x"}}""", "metadata keys must not be empty")]
    [InlineData("""{"Meta": {"a b": "x"}}""", "\"a b\" is invalid; metadata keys must be valid dotted hcl identifiers")]
    [InlineData("""{"Meta": {"a..b": "x"}}""", "\"a..b\" is invalid; metadata keys must be valid dotted hcl identifiers")]
    public async Task Metadata_IsRejected_IfItOrItsKeysAreNotValid(string body, string text)
    {
        await using var server = await TestServer.StartAsync();
        await server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"ID": "{{Node}}", "Status": "ready"}""");

        Assert.Equal((HttpStatusCode.BadRequest, text), await server.SendAsync("POST", $"/v1/client/metadata?node_id={Node}", body));
    }

    [Fact]
    public async Task Client_IsTheAgentsOwn_IfNoNodeIsNamed()
    {
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Client = new ClientSettings { Enabled = true, Meta = ["rack=r1"] },
            Clock = new ClockSettings { Mode = ClockMode.Manual },
        });
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1s"}""");
        var id = (await server.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("ID").GetString();

        foreach (var what in new[] { "stats", "metadata", "identity", "gc" })
        {
            Assert.Equal(
                await server.SendAsync("GET", $"/v1/client/{what}?node_id={id}"),
                await server.SendAsync("GET", $"/v1/client/{what}"));
        }

        var changed = await server.SendOkAsync("POST", "/v1/client/metadata", """{"Meta": {"rack": "r2"}}""");
        Assert.Equal("r2", changed.GetProperty("Meta").GetProperty("rack").GetString());
        Assert.Equal((HttpStatusCode.OK, "{}"), await server.SendAsync("PUT", "/v1/client/identity/renew"));
        Assert.Equal("Unknown node " + Node, (await server.SendAsync("GET", $"/v1/client/stats?node_id={Node}")).Text);
    }

    [Fact]
    public async Task Preflight_IsAccepted_WhereOtherOriginsMayRead()
    {
        await using var server = await TestServer.StartAsync();
        using var request = new HttpRequestMessage(HttpMethod.Options, "/v1/client/stats");
        request.Headers.Add("Origin", "http://x.test");
        request.Headers.Add("Access-Control-Request-Method", "GET");

        using var response = await server.Client.SendAsync(request);

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
        Assert.Equal(["*"], response.Headers.GetValues("Access-Control-Allow-Origin"));
        Assert.Equal(["GET"], response.Headers.GetValues("Access-Control-Allow-Methods"));
    }

    [Fact]
    public async Task Unknown_IsCounted_ForEveryReader()
    {
        await using var server = await TestServer.StartAsync();
        await server.SendAsync("GET", "/v1/nope?a=b");
        await server.SendAsync("GET", "/v1/nope");
        await server.SendAsync("GET", "/v1/nodes");

        var requests = (await server.SendOkAsync("GET", "/_emulator")).GetProperty("Requests");

        Assert.Equal("""{"Count":3,"Unknown":{"GET /v1/nope":2}}""", requests.GetRawText());
    }

    [Theory]
    [InlineData("PUT", "/v1/allocation/" + Node + "/pause")]
    [InlineData("POST", "/v1/deployment/cancel/" + Node)]
    public async Task Unserved_IsCounted_BelowWhatIsServed(string method, string path)
    {
        await using var server = await TestServer.StartAsync();

        Assert.Equal((HttpStatusCode.NotFound, ""), await server.SendAsync(method, path, "{}"));

        var unknown = (await server.SendOkAsync("GET", "/_emulator")).GetProperty("Requests").GetProperty("Unknown");
        Assert.Equal($$"""{"{{method}} {{path}}":1}""", unknown.GetRawText());
    }

    [Fact]
    public async Task Identity_HasNomadsClaims()
    {
        await using var server = await TestServer.StartAsync();
        await server.RegisterAsync(more: """, "Status": "ready" """);

        var claims = (await server.SendOkAsync("GET", $"/v1/client/identity?node_id={Node}")).GetProperty("Claims");

        Assert.Equal(
            ["aud", "exp", "iat", "jti", "nbf", "nomad_node_datacenter", "nomad_node_id", "nomad_node_pool", "sub"],
            claims.EnumerateObject().Select(claim => claim.Name));
    }

    [Fact]
    public async Task IntroductionToken_ExpiresAfterItsTtl()
    {
        await using var server = await TestServer.StartAsync();

        var token = await server.SendOkAsync("POST", "/v1/acl/identity/client-introduction-token", """{"TTL": "10m"}""");

        using var claims = JsonDocument.Parse(Base64Url.DecodeFromChars(token.GetProperty("JWT").GetString()!.Split('.')[1]));
        Assert.Equal(600, claims.RootElement.GetProperty("exp").GetInt64() - claims.RootElement.GetProperty("iat").GetInt64());
    }

    [Fact]
    public async Task Identity_HasTheClassOfItsNode_AndItsRenewalNeedsJson()
    {
        await using var server = await TestServer.StartAsync();
        await server.RegisterAsync(more: """, "Status": "ready", "NodeClass": "large" """);

        var identity = await server.SendOkAsync("GET", $"/v1/client/identity?node_id={Node}");

        Assert.Equal("large", identity.GetProperty("Claims").GetProperty("nomad_node_class").GetString());
        Assert.Equal(HttpStatusCode.BadRequest, (await server.SendAsync("PUT", $"/v1/client/identity/renew?node_id={Node}", "{")).Status);
    }
}
