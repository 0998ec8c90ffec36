using System.Net;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Jobs;

/// <summary>The recordings of a job whose node pool was deleted are of Nomad 1.11. The default version has the same rule.</summary>
public sealed class DeletedPoolTests
{
    private const string Missing = "job \"web\" is in nonexistent node pool \"old\"";

    [Theory]
    [InlineData("DELETE", "", null)]
    [InlineData("PUT", "/revert", """{"JobID": "web", "JobVersion": 0}""")]
    [InlineData("PUT", "/scale", """{"Target": {"Group": "g"}, "Count": 2}""")]
    [InlineData("PUT", "/stable", """{"JobID": "web", "JobVersion": 1, "Stable": true}""")]
    public async Task Request_Fails_UntilThePoolExistsAgain(string method, string path, string? body)
    {
        await using var server = await StartAsync();
        await server.SendOkAsync("PUT", "/v1/node/pools", """{"Name": "old"}""");
        await server.SendOkAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "web", "NodePool": "old", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
            """);
        await server.SendOkAsync("DELETE", "/v1/job/web");
        await AdvanceAsync(server, "1m");
        await server.SendOkAsync("DELETE", "/v1/node/pool/old");
        var index = server.Index;

        var (status, text) = await server.SendAsync(method, "/v1/job/web" + path, body);

        Assert.Equal((HttpStatusCode.InternalServerError, index), (status, server.Index));
        Assert.Contains(Missing, text, StringComparison.Ordinal);
        await server.SendOkAsync("PUT", "/v1/node/pools", """{"Name": "old"}""");
        await server.SendOkAsync(method, "/v1/job/web" + path, body);
    }
}
