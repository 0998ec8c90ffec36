using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Jobs;

public sealed class JobVersionsApiTests
{
    [Fact]
    public async Task Versions_AreTheLastSix_NewestFirst()
    {
        await using var server = await TestServer.StartAsync();
        for (var i = 0; i < 8; i++)
        {
            await server.SendOkAsync(
                "PUT",
                "/v1/jobs",
                $$$"""{"Job": {"ID": "web", "Meta": {"i": "{{{i}}}"}, "TaskGroups": [{"Name": "g","""
                + $$$""" "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "x"}}]}]}}""");
        }

        var response = await server.SendOkAsync("GET", "/v1/job/web/versions?diffs=false");

        Assert.Equal(
            [7UL, 6, 5, 4, 3, 2],
            response.GetProperty("Versions").EnumerateArray().Select(job => job.GetProperty("Version").GetUInt64()));
        Assert.Equal(["7", "6", "5", "4", "3", "2"], Marks(response));
        Assert.Equal(JsonValueKind.Null, response.GetProperty("Diffs").ValueKind);
        var document = await server.SendOkAsync("GET", "/_emulator/state");
        await server.SendOkAsync("POST", "/_emulator/reset");
        await server.SendOkAsync("PUT", "/_emulator/state", document.GetRawText());
        Assert.Equal(Marks(response), Marks(await server.SendOkAsync("GET", "/v1/job/web/versions")));
    }

    [Fact]
    public async Task Versions_AreNotFound_WithoutAJob()
    {
        await using var server = await TestServer.StartAsync();

        Assert.Equal((HttpStatusCode.NotFound, "job versions not found"), await server.SendAsync("GET", "/v1/job/web/versions"));
        Assert.Equal(HttpStatusCode.NotFound, (await server.SendAsync("GET", "/v1/job/web/versions?diffs=true")).Status);
    }

    [Fact]
    public async Task Versions_AreKept_IfTheyHaveATag()
    {
        await using var server = await TestServer.StartAsync();
        await RegisterAsync(server, 0);
        Assert.Equal(
            "good/one",
            (await server.SendOkAsync("POST", "/v1/job/web/versions/good%2Fone/tag", """{"Version": 0}"""))
                .GetProperty("Name")
                .GetString());
        for (var i = 1; i < 9; i++)
        {
            await RegisterAsync(server, i);
        }

        var response = await server.SendOkAsync("GET", "/v1/job/web/versions?diffs=true&diff_tag=good/one");

        Assert.Equal(["8", "7", "6", "5", "4", "3", "0"], Marks(response));
        Assert.Equal(
            "Edited Edited Edited Edited Edited Edited None",
            string.Join(' ', response.GetProperty("Diffs").EnumerateArray().Select(diff => diff.GetProperty("Type").GetString())));
        Assert.Equal((HttpStatusCode.NotFound, ""), await server.SendAsync("POST", "/v1/job/web/tag", "{}"));
    }

    [Fact]
    public async Task Revert_BringsBackTheTextOfTheVersion()
    {
        await using var server = await TestServer.StartAsync();
        await RegisterAsync(server, 0);
        await RegisterAsync(server, 1);

        await server.SendOkAsync("POST", "/v1/job/web/revert", """{"JobID": "web", "JobVersion": 0}""");

        Assert.Equal(
            "source 0", (await server.SendOkAsync("GET", "/v1/job/web/submission?version=2")).GetProperty("Source").GetString());
        Assert.Equal(["0", "1", "0"], Marks(await server.SendOkAsync("GET", "/v1/job/web/versions")));
    }

    [Theory]
    [InlineData("{}", HttpStatusCode.BadRequest, "DeploymentID must be specified")]
    [InlineData("""{"DeploymentID": "other"}""", HttpStatusCode.BadRequest, "Deployment ID does not match")]
    [InlineData(
        """{"DeploymentID": "11111111-2222-3333-4444-555555555555"}""",
        HttpStatusCode.InternalServerError,
        "must specify at least one healthy/unhealthy allocation ID")]
    [InlineData(
        """{"DeploymentID": "11111111-2222-3333-4444-555555555555", "HealthyAllocationIDs": ["x"]}""",
        HttpStatusCode.InternalServerError,
        "deployment not found")]
    public async Task AllocationHealth_IsRejected(string body, HttpStatusCode status, string text)
    {
        await using var server = await TestServer.StartAsync();

        Assert.Equal(
            (status, text),
            await server.SendAsync("PUT", "/v1/deployment/allocation-health/11111111-2222-3333-4444-555555555555", body));
    }

    private static Task<JsonElement> RegisterAsync(TestServer server, int number) => server.SendOkAsync(
        "PUT",
        "/v1/jobs",
        $$$"""{"Job": {"ID": "web", "Meta": {"i": "{{{number}}}"}, "TaskGroups": [{"Name": "g","""
        + $$$""" "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "x"}}]}]},"""
        + $$$""" "Submission": {"Source": "source {{{number}}}"}}""");

    private static IEnumerable<string?> Marks(JsonElement response) =>
        response.GetProperty("Versions").EnumerateArray().Select(job => job.GetProperty("Meta").GetProperty("i").GetString());
}
