using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Acl;

/// <summary>The secret of a node in requests for a client. The responses are those of Nomad 1.11.3 with a real client.</summary>
public sealed class AclClientSecretTests : IAsyncLifetime
{
    private const string Accepted = "200";
    private const string Denied = "403 Permission denied";
    private const string NoToken = "403 ACL token not found";

    // NODE and ALLOC stand for the IDs.
    private static readonly (string Path, string AtServer, string AtMachine)[] Responses =
    [
        ("/v1/client/stats?node_id=NODE", NoToken, NoToken),
        ("/v1/client/metadata?node_id=NODE", NoToken, NoToken),
        ("/v1/client/identity?node_id=NODE", NoToken, NoToken),
        ("/v1/client/stats", "400 No local Node and node_id not provided", NoToken),
        ("/v1/client/gc?node_id=NODE", Denied, NoToken),
        ("/v1/client/allocation/ALLOC/stats", Denied, NoToken),
        ("/v1/client/fs/ls/ALLOC", Denied, NoToken),
        ("/v1/agent/self", Accepted, NoToken),
        ("/v1/agent/servers", "501 Invalid method", NoToken),
        ("/v1/agent/host", Accepted, NoToken),
        ("/v1/agent/host?node_id=NODE", NoToken, NoToken),
        ("/v1/agent/monitor", Accepted, NoToken),
        ("/v1/agent/monitor?node_id=NODE", NoToken, NoToken),
        ("/v1/agent/members", Accepted, Accepted),
        ("/v1/node/NODE", Accepted, Accepted),
        ("/v1/allocation/ALLOC", Accepted, Accepted),
    ];

    private readonly AclServer _server = new(settings => settings with
    {
        Http = settings.Http with { Address = "0.0.0.0" },
        Clock = new() { Mode = ClockMode.Manual },
        Simulation = new(),
    });

    public async ValueTask InitializeAsync()
    {
        await _server.InitializeAsync();
        await _server.SendOkAsync("PUT", "/_emulator/nodes", $$"""
            {"ID": "{{AclServer.NodeId}}", "SecretID": "{{AclServer.NodeSecret}}", "Status": "ready", "Fill": true}
            """);
        await _server.SendOkAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
            """);
        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1m"}""");
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Server_AcceptsTheSecret_UnlessItForwardsTheRequestToAClient() =>
        Assert.Equal(Responses.Select(one => one.AtServer), await AskAsync("127.0.0.1", AclServer.NodeSecret));

    [SystemFact(Needs.AllLoopbackAddresses)]
    public async Task Machine_RejectsTheSecret_AndAcceptsAToken()
    {
        var host = (await _server.SendOkAsync("GET", $"/v1/node/{AclServer.NodeId}")).GetProperty("HTTPAddr").GetString()!.Split(':')[0];

        Assert.Equal(Responses.Select(one => one.AtMachine), await AskAsync(host, AclServer.NodeSecret));
        Assert.All(await AskAsync(host, AclServer.Boss), response => Assert.Equal(Accepted, response));
    }

    private async Task<List<string>> AskAsync(string host, string token)
    {
        var alloc = (await _server.SendOkAsync("GET", "/v1/allocations"))[0].GetProperty("ID").GetString();
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false, MaxResponseDrainSize = 0 });
        http.BaseAddress = new UriBuilder(_server.Client.BaseAddress!) { Host = host }.Uri;
        http.DefaultRequestHeaders.Add("X-Nomad-Token", token);
        List<string> responses = [];
        foreach (var (path, _, _) in Responses)
        {
            var target = path.Replace("NODE", AclServer.NodeId, StringComparison.Ordinal).Replace("ALLOC", alloc, StringComparison.Ordinal);
            using var response = await http.GetAsync(target, HttpCompletionOption.ResponseHeadersRead);
            var text = response.IsSuccessStatusCode ? "" : " " + await response.Content.ReadAsStringAsync();
            responses.Add($"{(int)response.StatusCode}{text}");
        }

        return responses;
    }
}
