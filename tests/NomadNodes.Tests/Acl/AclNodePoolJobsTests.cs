namespace NomadNodes.Tests.Acl;

/// <summary>The jobs of a node pool that a token can see.</summary>
public sealed class AclNodePoolJobsTests : IAsyncLifetime
{
    private const string Job = """
        {"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "nginx"}}]}]}}
        """;

    private readonly AclServer _server = new();

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("default", "list-jobs", 1)]
    [InlineData("default", "read-job", 0)]
    [InlineData("*", "list-jobs", 1)]
    [InlineData("*", "read-job", 0)]
    public async Task List_HasOnlyTheJobsOfNamespacesWithListJobs(string ns, string capability, int count)
    {
        await _server.SendOkAsync("PUT", "/v1/jobs", Job);
        var token = await _server.AllowAsync(
            $$"""node_pool "default" { policy = "read" } namespace "default" { capabilities = ["{{capability}}"] }""");

        var jobs = await _server.SendOkAsync("GET", $"/v1/node/pool/default/jobs?namespace={ns}", token: token);

        Assert.Equal(count, jobs.GetArrayLength());
    }
}
