using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Emulator;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Agent;

/// <summary>What the server does not implement is refused. What it can answer truly is answered.</summary>
public sealed class NotImplementedTests : ControlTest
{
    private const string Alloc = "/v1/client/allocation/" + ControlServer.OtherId;

    private const string Multiregion = """
        {"Job": {"ID": "web", "Multiregion": {"Regions": [{"Name": "global"}, {"Name": "west"}]},
         "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
        """;

    private static readonly string[] Missing =
    [
        "GET /v1/job/a/b/action", $"GET {Alloc}/exec", $"PUT {Alloc}/restart", $"POST {Alloc}/signal", $"GET {Alloc}/pause",
        $"GET {Alloc}/gc", $"GET {Alloc}/snapshot", "PUT /v1/volumes", "DELETE /v1/volumes/snapshot", "PUT /v1/volume/csi/v/create",
        "DELETE /v1/volume/csi/v", "PUT /v1/volume/host/create", "DELETE /v1/volumes/claim/a", "POST /v1/acl/login",
        "POST /v1/acl/oidc/auth-url", "POST /v1/acl/oidc/complete-auth", "GET /v1/agent/keyring/list", "PUT /v1/agent/keyring/use",
        "GET /v1/agent/monitor/export", "GET /v1/operator/snapshot", "PUT /v1/operator/raft/transfer-leadership",
        "PUT /v1/operator/keyring/rotate", "DELETE /v1/operator/keyring/key/a", "GET /v1/operator/upgrade-check/vault-workload-identity",
        "PUT /v1/var/leader?lock-acquire", "PUT /v1/var/leader?lock-renew", "PUT /v1/var/leader?lock-release",
        "GET /v1/event/stream?topic=Variable",
    ];

    [Fact]
    public async Task MissingFeatures_AreRefusedInOneLine_AndCounted()
    {
        var index = Server.Index;

        foreach (var request in Missing)
        {
            var (status, text) = await Server.SendAsync(request.Split(' ')[0], request.Split(' ')[1], """{"Items": {"a": "1"}}""");

            Assert.True(status == HttpStatusCode.NotImplemented, $"{request}: {status} {text}");
            Assert.Matches(@"\ANomadNodes does not implement [^\n]+\z", text);
        }

        Assert.Equal(Missing.Order(StringComparer.Ordinal), await CountedAsync());
        Assert.Equal(index, Server.Index);
    }

    [Fact]
    public async Task EnterpriseFeatures_AreCounted_OnlyInTheEditionThatShouldHaveThem()
    {
        Assert.Equal(HttpStatusCode.NotImplemented, (await Server.SendAsync("GET", "/v1/quotas")).Status);
        Assert.Equal(HttpStatusCode.NotImplemented, (await Server.SendAsync("PUT", "/v1/jobs", Multiregion)).Status);
        await Server.ControlAsync("POST", "/_emulator/reset", """{"Edition": "community"}""");
        var counted = await CountedAsync();

        Assert.Equal(HttpStatusCode.NotImplemented, (await Server.SendAsync("GET", "/v1/sentinel/policies")).Status);
        Assert.Equal(
            (HttpStatusCode.InternalServerError, "1 error occurred:\n\t* Multiregion jobs are unlicensed.\n\n"),
            await Server.SendAsync("PUT", "/v1/jobs", Multiregion));
        Assert.Equal(["GET /v1/quotas", "PUT /v1/jobs"], counted);
        Assert.Equal(counted, await CountedAsync());
    }

    [Theory]
    [InlineData("", HttpStatusCode.OK)]
    [InlineData("""{"Name": "a", "Provider": "consul", "Checks": [{"Type": "tcp"}]}""", HttpStatusCode.OK)]
    [InlineData("""{"Name": "a", "Provider": "nomad", "Checks": [{"Type": "tcp"}]}""", HttpStatusCode.NotImplemented)]
    public async Task Checks_AreEmpty_OnlyIfTheAllocationHasNone(string service, HttpStatusCode expected)
    {
        await PlaceAsync(service);

        foreach (var path in new[] { Alloc, "/v1/allocation/" + ControlServer.OtherId })
        {
            var (status, text) = await Server.SendAsync("GET", path + "/checks");
            Assert.Equal((expected, expected == HttpStatusCode.OK), (status, text == "null"));
        }
    }

    [Fact]
    public async Task Actions_AreListed()
    {
        await PlaceAsync();

        Assert.Equal(
            (HttpStatusCode.OK, """[{"Name":"hi","Command":"/bin/echo","Args":["a"],"TaskName":"t","TaskGroupName":"g"}]"""),
            await Server.SendAsync("GET", "/v1/job/web/actions"));
        Assert.Equal((HttpStatusCode.InternalServerError, "Unknown job \"nope\""), await Server.SendAsync("GET", "/v1/job/nope/actions"));
    }

    [Theory]
    [InlineData("", "t,u")]
    [InlineData("?task=u", "u")]
    [InlineData("?task=nope", "")]
    public async Task Statistics_AreThoseOfTheRequestedTask(string query, string tasks)
    {
        await PlaceAsync();

        var stats = await Server.ControlAsync("GET", $"{Alloc}/stats{query}");

        Assert.Equal(tasks, string.Join(',', stats.GetProperty("Tasks").EnumerateObject().Select(task => task.Name)));
    }

    [Fact]
    public async Task Stop_StoresThatItIsAReschedule()
    {
        await PlaceAsync();

        await Server.ControlAsync("PUT", $"/v1/allocation/{ControlServer.OtherId}/stop?reschedule=true");

        var alloc = await Server.ControlAsync("GET", $"/v1/allocation/{ControlServer.OtherId}");
        Assert.True(alloc.GetProperty("DesiredTransition").GetProperty("Reschedule").GetBoolean());
    }

    [Fact]
    public async Task Dispatch_TakesTheBodyAsThePayload()
    {
        await Server.ControlAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "enc", "Type": "batch", "ParameterizedJob": {},
             "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
            """);

        var child = (await Server.ControlAsync("POST", "/v1/job/enc/dispatch/payload", "hello")).GetProperty("DispatchedJobID");

        Assert.Equal("aGVsbG8=", (await Server.ControlAsync("GET", $"/v1/job/{child}")).GetProperty("Payload").GetString());
    }

    [Fact]
    public async Task AuthMethodsAndBindingRules_SendEvents_WithoutSecrets()
    {
        const string Token = "5ec4e7a0-0000-4000-8000-000000000001";
        await Server.ControlAsync("POST", "/_emulator/reset", """{"Acl": true}""");
        await Server.ControlAsync("PUT", "/v1/acl/bootstrap", $$"""{"BootstrapSecret": "{{Token}}"}""");
        Server.Client.DefaultRequestHeaders.Add("X-Nomad-Token", Token);
        using var stream = await RawStream.OpenAsync(Server.Port, "?topic=ACLAuthMethod&topic=ACLBindingRule", "X-Nomad-Token: " + Token);

        await Server.ControlAsync("PUT", "/v1/acl/auth-method", """
            {"Name": "m", "Type": "OIDC", "TokenLocality": "local", "MaxTokenTTL": "1h", "Config": {"OIDCClientSecret": "hush"}}
            """);
        var rule = await Server.ControlAsync("PUT", "/v1/acl/binding-rule", """{"AuthMethod": "m", "BindType": "management"}""");
        await Server.SendAsync("DELETE", $"/v1/acl/binding-rule/{rule.GetProperty("ID")}");
        await Server.SendAsync("DELETE", "/v1/acl/auth-method/m");

        List<string> types = [];
        while (types.Count < 4 && await stream.NextLineAsync() is { } line)
        {
            Assert.DoesNotContain("hush", line, StringComparison.Ordinal);
            if (JsonSerializer.Deserialize<JsonElement>(line).TryGetProperty("Events", out var events))
            {
                types.Add(events[0].GetProperty("Type").ToString());
            }
        }

        Assert.Equal(["ACLAuthMethodUpserted", "ACLBindingRuleUpserted", "ACLBindingRuleDeleted", "ACLAuthMethodDeleted"], types);
    }

    private async Task<string[]> CountedAsync() =>
    [
        .. (await Server.ControlAsync("GET", "/_emulator")).GetProperty("Requests").GetProperty("Unknown").EnumerateObject()
            .Select(request => request.Name)
            .Order(StringComparer.Ordinal),
    ];

    private Task<JsonElement> PlaceAsync(string service = "") => Server.ControlAsync("PUT", "/_emulator/state", $$"""
        {"Nodes": [{"ID": "{{ControlServer.NodeId}}", "Status": "ready"}], "Fill": true,
         "Jobs": [{"ID": "web", "TaskGroups": [{"Name": "g", "Services": [{{service}}], "Tasks": [
          {"Name": "t", "Driver": "docker", "Actions": [{"Name": "hi", "Command": "/bin/echo", "Args": ["a"]}]},
          {"Name": "u", "Driver": "docker"}]}]}],
         "Allocs": [{"ID": "{{ControlServer.OtherId}}", "JobID": "web", "NodeID": "{{ControlServer.NodeId}}", "ClientStatus": "running"}]}
        """);
}
