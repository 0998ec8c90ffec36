namespace NomadNodes.Tests.Acl;

/// <summary>A token that passes the check of a route must still not see the objects of a namespace that it cannot read.</summary>
public sealed class OtherNamespaceTests : IAsyncLifetime
{
    private const string OtherNamespace = "hidden";

    private readonly AclServer _server = new();
    private string _token = "";

    public async ValueTask InitializeAsync()
    {
        await _server.InitializeAsync();
        await _server.SendOkAsync(
            "POST", "/_emulator/reset", $$"""{"Simulation": "auto", "Acl": true, "BootstrapSecret": "{{AclServer.Boss}}"}""");
        await _server.SendOkAsync("PUT", "/_emulator/nodes", $$"""{"ID": "{{AclServer.NodeId}}", "Status": "ready", "Fill": true}""");
        await _server.SendOkAsync("PUT", "/v1/namespace", $$"""{"Name": "{{OtherNamespace}}"}""");
        await _server.SendOkAsync("PUT", $"/v1/var/web?namespace={OtherNamespace}", """{"Items": {"k": "v"}}""");
        await _server.SendOkAsync("PUT", $"/v1/jobs?namespace={OtherNamespace}", """
            {"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Scaling": {"Max": 2}, "Services": [{"Name": "web", "Provider": "nomad"}],
             "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
            """);
        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1m"}""");
        _token = await _server.AllowAsync("""
            namespace "default" { policy = "read" variables { path "*" { capabilities = ["list"] } } }
            node { policy = "read" }
            node_pool "*" { policy = "read" }
            """);
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("jobs")]
    [InlineData("jobs/statuses")]
    [InlineData("allocations")]
    [InlineData("evaluations")]
    [InlineData("deployments")]
    [InlineData("scaling/policies")]
    [InlineData("services")]
    [InlineData("vars")]
    [InlineData("node/pool/default/jobs")]
    [InlineData($"node/{AclServer.NodeId}/allocations")]
    public Task ListOfAllNamespaces_LacksItsObjects(string path) => AssertHiddenAsync("GET", $"/v1/{path}?namespace=*");

    [Theory]
    [InlineData("allocations", "allocation/{id}")]
    [InlineData("evaluations", "evaluation/{id}")]
    [InlineData("evaluations", "evaluation/{id}/allocations")]
    [InlineData("deployments", "deployment/{id}")]
    [InlineData("deployments", "deployment/allocations/{id}")]
    public async Task Id_DoesNotOpenItsObject(string list, string path)
    {
        var id = (await _server.SendOkAsync("GET", $"/v1/{list}?namespace=*"))[0].GetProperty("ID").GetString();

        await AssertHiddenAsync("GET", "/v1/" + path.Replace("{id}", id, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("jobs")]
    [InlineData("allocs")]
    [InlineData("vars")]
    public Task Search_LacksItsObjects(string context) =>
        AssertHiddenAsync("POST", "/v1/search/fuzzy?namespace=*", $$"""{"Text": "web", "Context": "{{context}}"}""");

    [Fact]
    public async Task Count_LacksItsEvaluations()
    {
        const string Path = "/v1/evaluations/count?namespace=*";

        Assert.NotEqual(0, (await _server.SendOkAsync("GET", Path)).GetProperty("Count").GetInt32());
        Assert.Equal(0, (await _server.SendOkAsync("GET", Path, token: _token)).GetProperty("Count").GetInt32());
    }

    private async Task AssertHiddenAsync(string method, string path, string? body = null)
    {
        Assert.Contains(OtherNamespace, (await _server.SendOkAsync(method, path, body)).GetRawText(), StringComparison.Ordinal);
        Assert.DoesNotContain(OtherNamespace, (await _server.SendAsync(method, path, body, _token)).Text, StringComparison.Ordinal);
    }
}
