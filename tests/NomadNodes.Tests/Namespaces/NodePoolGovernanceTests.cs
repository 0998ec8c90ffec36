using System.Net;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Namespaces;

/// <summary>The node pools that the jobs of a namespace may use, in the Enterprise edition.</summary>
public sealed class NodePoolGovernanceTests : ServerTest
{
    private const string Groups = """ "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]""";

    [Theory]
    [InlineData("""{"Default": "gpu-a"}""", "all default gpu-a gpu-b")]
    [InlineData("""{"Default": "gpu-a", "Allowed": []}""", "gpu-a")]
    [InlineData("""{"Allowed": ["gpu-*"]}""", "default gpu-a gpu-b")]
    [InlineData("""{"Default": "gpu-b", "Allowed": ["all"], "Denied": []}""", "all gpu-b")]
    [InlineData("""{"Denied": ["*-b", "all"]}""", "default gpu-a")]
    public async Task Jobs_CanUseOnlyTheAllowedPools_AlsoAfterAnExport(string configuration, string allowed)
    {
        await ConfigureAsync(configuration);
        await Server.SendOkAsync("PUT", "/_emulator/state", (await Server.SendAsync("GET", "/_emulator/state")).Text);

        foreach (var pool in new[] { "all", "default", "gpu-a", "gpu-b" })
        {
            var isAllowed = allowed.Split(' ').Contains(pool);
            foreach (var path in new[] { "/v1/job/train/plan", "/v1/validate/job", "/v1/jobs" })
            {
                var (_, text) = await Server.SendAsync("PUT", path, Job(pool));

                Assert.True(isAllowed != text.Contains("does not allow jobs", StringComparison.Ordinal), $"{pool} {path}: {text}");
            }
        }
    }

    [Fact]
    public async Task JobWithoutAPool_GetsTheDefaultOfItsNamespace()
    {
        await ConfigureAsync("""{"Default": "gpu-a", "Allowed": []}""");

        await Server.SendOkAsync("PUT", "/v1/jobs", Job(""));

        Assert.Equal("gpu-a", await PoolOfJobAsync());
        var plan = await Server.SendOkAsync("PUT", "/v1/job/train/plan", Job("")[..^1] + """, "Diff": true}""");
        Assert.Equal("None", plan.GetProperty("Diff").GetProperty("Type").GetString());
        Assert.Equal("", (await Server.SendOkAsync("PUT", "/v1/validate/job", Job(""))).GetProperty("Error").GetString());
        Assert.Equal(
            """{"Allowed":[],"Default":"gpu-a","Denied":null}""",
            (await Server.SendOkAsync("GET", "/v1/namespace/lab")).GetProperty("NodePoolConfiguration").GetRawText());
    }

    [Fact]
    public async Task JobOfASeed_GetsTheDefaultOfItsNamespace()
    {
        await Server.SendOkAsync("PUT", "/_emulator/state", $$$"""
            {"NodePools": [{"Name": "gpu"}], "Namespaces": [{"Name": "lab", "NodePoolConfiguration": {"Default": "gpu"}}],
             "Jobs": [{"ID": "train", "Namespace": "lab", {{{Groups}}}}]}
            """);

        Assert.Equal("gpu", await PoolOfJobAsync());
    }

    [Fact]
    public async Task Revert_CannotReturnToADeniedPool()
    {
        await ConfigureAsync("{}");
        await Server.SendOkAsync("PUT", "/v1/jobs", Job("gpu-a"));
        await Server.SendOkAsync("PUT", "/v1/jobs", Job("gpu-b"));
        await ConfigureAsync("""{"Denied": ["gpu-a"]}""");

        var refused = await Server.SendAsync("PUT", "/v1/job/train/revert?namespace=lab", """{"JobID": "train", "JobVersion": 0}""");

        Assert.Equal(HttpStatusCode.InternalServerError, refused.Status);
        Assert.Equal("1 error occurred:\n\t* namespace \"lab\" does not allow jobs to use node pool \"gpu-a\"\n\n", refused.Text);
    }

    [Theory]
    [InlineData("""{"Allowed": ["a"], "Denied": ["b"]}""", "allowed and denied node pools cannot be used together")]
    [InlineData("""{"Default": "a b"}""", "invalid default node pool \"a b\"")]
    public async Task Configuration_IsValidated(string configuration, string error)
    {
        var body = $$"""{"Name": "lab", "NodePoolConfiguration": {{configuration}} }""";

        var (status, text) = await Server.SendAsync("PUT", "/v1/namespace", body);
        var errors = await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/state", $$"""{"Namespaces": [{{body}}]}""");

        Assert.Equal(HttpStatusCode.InternalServerError, status);
        Assert.Contains("invalid node pool configuration: " + error, text, StringComparison.Ordinal);
        Assert.StartsWith("Namespaces[0].NodePoolConfiguration: " + error, Assert.Single(errors), StringComparison.Ordinal);
    }

    private static string Job(string pool) =>
        $$$"""{"Job": {"ID": "train", "Namespace": "lab", "NodePool": "{{{pool}}}", {{{Groups}}} }}""";

    private async Task ConfigureAsync(string configuration)
    {
        await Server.SendAsync("PUT", "/v1/node/pools", """{"Name": "gpu-a"}""");
        await Server.SendAsync("PUT", "/v1/node/pools", """{"Name": "gpu-b"}""");
        Assert.Equal(
            (HttpStatusCode.OK, ""),
            await Server.SendAsync("PUT", "/v1/namespace", $$"""{"Name": "lab", "NodePoolConfiguration": {{configuration}} }"""));
    }

    private async Task<string?> PoolOfJobAsync() =>
        (await Server.SendOkAsync("GET", "/v1/job/train?namespace=lab")).GetProperty("NodePool").GetString();
}
