using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Acl;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Agent;

/// <summary>The endpoints of the agent, as far as no recording covers them.</summary>
public sealed class AgentApiTests
{
    [Fact]
    public async Task Schedulers_AreOneWorker()
    {
        await using var server = await TestServer.StartAsync(Named);

        var response = await server.SendOkAsync("GET", "/v1/agent/schedulers");

        Assert.Equal(["schedulers", "server_id"], Names(response));
        Assert.Equal("server-1.global", response.GetProperty("server_id").GetString());
        var worker = Assert.Single(response.GetProperty("schedulers").EnumerateArray());
        Assert.Equal(["enabled_schedulers", "id", "started", "status", "workload_status"], Names(worker));
        Assert.Equal(
            ["batch", "system", "sysbatch", "service", "_core"],
            worker.GetProperty("enabled_schedulers").EnumerateArray().Select(one => one.GetString()));
        Assert.True(Guid.TryParse(worker.GetProperty("id").GetString(), out _));
        Assert.Equal(response.GetRawText(), (await server.SendAsync("GET", "/v1/agent/schedulers")).Text);
        Assert.Equal(1, (await server.SendOkAsync("GET", "/v1/agent/schedulers/config")).GetProperty("num_schedulers").GetInt32());
    }

    [Theory]
    [InlineData("PUT", "join", 400, "missing address to join")]
    [InlineData("PUT", "join?address=127.0.0.1:4648", 200, """{"error":"","num_joined":1,"warning":""}""")]
    [InlineData(
        "POST",
        "join?address=a:1&address=127.0.0.1",
        200,
        """{"error":"1 error occurred:\n\t* Failed to join a:1: no agent responds at this address\n\n","num_joined":1,"warning":""}""")]
    [InlineData("PUT", "force-leave", 400, "missing node to force leave")]
    [InlineData("PUT", "force-leave?node=x", 200, "")]
    [InlineData("PUT", "reload", 200, "")]
    [InlineData("GET", "reload", 405, "Invalid method")]
    public async Task Servers_NeitherComeNorGo(string method, string path, int status, string text)
    {
        await using var server = await TestServer.StartAsync();

        Assert.Equal(((HttpStatusCode)status, text), await server.SendAsync(method, "/v1/agent/" + path));
    }

    [Fact]
    public async Task Host_IsRejected_WhileAclsAreOff()
    {
        await using var server = await TestServer.StartAsync();

        Assert.Equal((HttpStatusCode.Forbidden, "Permission denied"), await server.SendAsync("GET", "/v1/agent/host"));
    }

    [Fact]
    public async Task Servers_AreThisOne_IfTheAgentIsAClient()
    {
        await using var server =
            await TestServer.StartAsync(settings => settings with { Client = new ClientSettings { Enabled = true } });

        Assert.Equal((HttpStatusCode.OK, "[\"127.0.0.1:4647\"]"), await server.SendAsync("GET", "/v1/agent/servers"));
        Assert.Equal((HttpStatusCode.BadRequest, "missing server address"), await server.SendAsync("PUT", "/v1/agent/servers"));
        Assert.Equal((HttpStatusCode.OK, ""), await server.SendAsync("PUT", "/v1/agent/servers?address=127.0.0.1:4647"));
    }

    [Theory]
    [InlineData("GET", "/v1/agent/host", "", "Permission denied")]
    [InlineData("GET", "/v1/agent/host?node_id=" + AclServer.Unknown, "agent { policy = \"read\" }", "Unknown node " + AclServer.Unknown)]
    [InlineData("GET", "/v1/agent/host?server_id=x", "agent { policy = \"read\" }", "unknown Nomad server x")]
    [InlineData("GET", "/v1/agent/schedulers", "node { policy = \"read\" }", "Permission denied")]
    [InlineData("GET", "/v1/agent/schedulers/config", "node { policy = \"read\" }", "Permission denied")]
    [InlineData("GET", "/v1/agent/servers", "node { policy = \"read\" }", "Permission denied")]
    [InlineData("GET", "/v1/agent/servers", "agent { policy = \"read\" }", "[\"127.0.0.1:4647\"]")]
    [InlineData("PUT", "/v1/agent/servers?address=a", "agent { policy = \"read\" }", "Permission denied")]
    [InlineData("PUT", "/v1/agent/servers?address=a", "agent { policy = \"write\" }", "")]
    [InlineData("PUT", "/v1/agent/force-leave?node=a", "agent { policy = \"read\" }", "Permission denied")]
    [InlineData("PUT", "/v1/agent/reload", "agent { policy = \"write\" }", "")]
    public async Task Agent_RespondsToAuthorizedCallers(string method, string path, string rules, string text)
    {
        var server = new AclServer(settings => settings with { Client = new ClientSettings { Enabled = true } });
        await server.InitializeAsync();
        var token = await server.AllowAsync(rules);

        Assert.Equal(text, (await server.SendAsync(method, path, token: token)).Text);
        await server.DisposeAsync();
    }

    [Fact]
    public async Task Host_SaysItsSystemAndNoMore()
    {
        var server = new AclServer();
        await server.InitializeAsync();
        var token = await server.AllowAsync("agent { policy = \"read\" }");

        var response = await server.SendOkAsync("GET", "/v1/agent/host", token: token);

        Assert.Equal(server.App.ServerId, response.GetProperty("AgentID").GetString());
        Assert.Equal("{}", response.GetProperty("HostData").GetProperty("Environment").GetRawText());
        Assert.NotEmpty(response.GetProperty("HostData").GetProperty("OS").GetString()!);
        Assert.Equal(
            "ACL token not found or invalid workload identity: failed to parse signed token: go-jose/go-jose: "
                + "compact JWS format must have three parts",
            (await server.SendAsync("GET", "/v1/agent/host", token: "x")).Text);
        await server.DisposeAsync();
    }

    private static ServerSettings Named(ServerSettings settings) => settings with { Agent = new AgentSettings { Name = "server-1" } };

    private static IEnumerable<string> Names(JsonElement response) => response.EnumerateObject().Select(member => member.Name);
}
