using NomadNodes.Authentication;
using NomadNodes.Events;
using NomadNodes.Tests.Acl;
using NomadNodes.Tests.Jobs;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Events;

public sealed class EventAccessTests(AclServer server) : IClassFixture<AclServer>
{
    private const string ReadsJobs = """namespace "default" { capabilities = ["read-job"] }""";

    [Theory]
    [InlineData("""node { policy = "read" }""", "Node")]
    [InlineData("""operator { policy = "read" }""", "Operator")]
    [InlineData(ReadsJobs, "Job Allocation Evaluation Deployment Service CSIPlugin")]
    [InlineData("""namespace "default" { capabilities = ["host-volume-read"] }""", "HostVolume")]
    [InlineData("""namespace "default" { capabilities = ["csi-read-volume"] }""", "CSIVolume")]
    [InlineData("""node_pool "*" { policy = "write" }""", "")]
    public async Task Policy_OpensOnlyItsTopics(string rules, string expected)
    {
        const string Topics =
            "* Node NodePool Operator Job Allocation Evaluation Deployment Service CSIPlugin HostVolume CSIVolume ACLToken";
        var token = await server.AllowAsync(rules);

        Assert.Equal(expected, string.Join(' ', Topics.Split(' ').Where(topic => IsAuthorized(topic, token))));
    }

    [Fact]
    public async Task StreamOfAllNamespaces_LacksTheEventsOfANewOne_ThatTheTokenCannotRead()
    {
        var token = await server.AllowAsync(ReadsJobs);
        using var stream = await RawStream.OpenAsync(server.App.Address.Port, "?topic=Job&namespace=*", "X-Nomad-Token: " + token);
        Assert.Equal("{}", await stream.NextLineAsync().WaitAsync(Timeouts.Long));

        await server.SendOkAsync("PUT", "/v1/namespace", """{"Name": "prod"}""");
        await server.SendOkAsync("PUT", "/v1/jobs?namespace=prod", $$"""{"Job": {{SentJobs.Simple()}} }""");
        await server.SendOkAsync("PUT", "/v1/jobs", $$"""{"Job": {{SentJobs.Simple()}} }""");

        Assert.Contains("\"Namespace\":\"default\"", await stream.NextLineAsync().WaitAsync(Timeouts.Long), StringComparison.Ordinal);
    }

    private bool IsAuthorized(string topic, string token)
    {
        Assert.True(TopicSelection.Parse([topic]).Succeeded(out var topics, out _));
        return new EventAccess(server.App.Cluster.Get<Callers>(), new(true, 0, topics, "default", token), []).IsAuthorized();
    }
}
