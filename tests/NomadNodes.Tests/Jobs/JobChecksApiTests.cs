using System.Net;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Acl;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Jobs;

/// <summary>Less common requests for jobs, evaluations and files.</summary>
public sealed class JobChecksApiTests
{
    private const string Node = TestServer.NodeId;
    private const string Unknown = AclServer.Unknown;
    private const string Web =
        """{"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Count": 2, "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}""";

    [Theory]
    [InlineData(Web, null, "")]
    [InlineData("""{"Job": {"ID": "x"}}""", "Missing job task groups", "")]
    [InlineData(
        """{"Job": {"ID": "x", "NodePool": "nope"}}""",
        "job \"x\" is in nonexistent node pool \"nope\"|Missing job task groups",
        "")]
    public async Task Validate_ReportsTheErrorsOfARegistration(string body, string? errors, string warnings)
    {
        await using var server = await TestServer.StartAsync();

        var verdict = await server.SendOkAsync("PUT", "/v1/validate/job", body);

        Assert.Equal(
            ["DriverConfigValidated", "Error", "ValidationErrors", "Warnings"],
            verdict.EnumerateObject().Select(member => member.Name));
        var reported = verdict.GetProperty("ValidationErrors");
        Assert.Equal(
            errors,
            reported.ValueKind == JsonValueKind.Null
                ? null
                : string.Join('|', reported.EnumerateArray().Select(error => error.GetString())));
        Assert.Equal(errors is null, verdict.GetProperty("Error").GetString() == "");
        Assert.Equal(warnings, verdict.GetProperty("Warnings").GetString());
        Assert.Equal(7ul, server.Index);
    }

    [Theory]
    [InlineData("PUT", "/v1/validate/job", "{}", 400, "Job must be specified")]
    [InlineData("POST", "/v1/validate/job", null, 400, "Request body is empty")]
    [InlineData("PUT", "/v1/validate/job?region=mars", Web, 500, "No path to region")]
    [InlineData("GET", "/v1/jobs/parse", null, 405, "Invalid method")]
    [InlineData("PUT", "/v1/jobs/parse", "{}", 501, "this server does not read jobs written in HCL: send them as JSON")]
    [InlineData("DELETE", "/v1/evaluations", null, 400, "Request body is empty")]
    [InlineData("DELETE", "/v1/evaluations", "{}", 400, "evals must be deleted by either ID or filter")]
    [InlineData("DELETE", "/v1/evaluations", """{"EvalIDs": ["a"], "Filter": "b"}""", 400, "evals cannot be deleted by both ID and filter")]
    [InlineData(
        "DELETE", "/v1/evaluations", """{"EvalIDs": ["a"]}""", 500, "eval broker is enabled; eval broker must be paused to delete evals")]
    [InlineData("GET", "/v1/client/fs/ls/", null, 400, "must provide a valid alloc id")]
    [InlineData("GET", "/v1/client/fs/ls", null, 400, "must provide a valid alloc id")]
    [InlineData("GET", "/v1/client/fs/ls/" + Unknown, null, 404, "Unknown allocation \"" + Unknown + "\"")]
    [InlineData("GET", "/v1/client/fs/logs/" + Unknown, null, 400, "must provide task name")]
    [InlineData("GET", "/v1/client/fs/logs/" + Unknown + "?task=t&type=x", null, 400, "log type must be stdout or stderr")]
    [InlineData("GET", "/v1/client/fs/logs/" + Unknown + "?task=t&type=stdout", null, 404, "Unknown allocation \"" + Unknown + "\"")]
    [InlineData("GET", "/v1/client/fs/nope/x", null, 404, "Invalid method")]
    public async Task Request_GetsTheServersText(string method, string path, string? body, int status, string text)
    {
        await using var server = await TestServer.StartAsync();

        Assert.Equal(((HttpStatusCode)status, text), await server.SendAsync(method, path, body));
    }

    [Fact]
    public async Task Statuses_ShowJobsWithTheirAllocations_LatestChangeFirst()
    {
        await using var server = await StartAsync();
        using var empty = await server.Client.GetAsync("/v1/jobs/statuses");
        Assert.Equal(("0", "[]"), (empty.Headers.GetValues("X-Nomad-Index").Single(), await empty.Content.ReadAsStringAsync()));
        await PlaceAsync(server);
        await server.SendOkAsync("PUT", "/v1/jobs", Web.Replace("\"web\"", "\"later\"", StringComparison.Ordinal));

        var jobs = (await server.SendOkAsync("GET", "/v1/jobs/statuses")).EnumerateArray().ToList();

        Assert.Equal(["later", "web"], jobs.Select(job => job.GetProperty("ID").GetString()));
        Assert.Equal(2, jobs[1].GetProperty("GroupCountSum").GetInt32());
        Assert.Equal(
            "running running",
            string.Join(
                ' ',
                jobs[1].GetProperty("Allocs").EnumerateArray().Select(alloc => alloc.GetProperty("ClientStatus").GetString())));
        Assert.Equal(
            (await server.SendOkAsync("GET", "/v1/job/web/deployment")).GetProperty("ID").GetString(),
            jobs[1].GetProperty("LatestDeployment").GetProperty("ID").GetString());
        Assert.Equal("web", (await server.SendOkAsync("GET", "/v1/jobs/statuses?reverse=true"))[0].GetProperty("ID").GetString());
        Assert.Equal("[]", (await server.SendAsync("GET", "/v1/jobs/statuses?namespace=x")).Text);
    }

    [Fact]
    public async Task Evaluations_AreDeleted_WhileTheBrokerIsPaused()
    {
        await using var server = await StartAsync();
        await PlaceAsync(server);
        await server.SendOkAsync("PUT", "/v1/operator/scheduler/configuration", """{"PauseEvalBroker": true}""");
        var id = (await server.SendOkAsync("GET", "/v1/evaluations?filter=TriggeredBy+%3D%3D+%22job-register%22"))[0]
            .GetProperty("ID")
            .GetString();
        Assert.Equal(
            (HttpStatusCode.InternalServerError, $"eval {id} is not safe to delete"),
            await server.SendAsync("DELETE", "/v1/evaluations", $$"""{"EvalIDs": ["{{id}}"]}"""));
        Assert.Equal(
            (HttpStatusCode.InternalServerError, "eval not found"),
            await server.SendAsync("DELETE", "/v1/evaluations", $$"""{"EvalIDs": ["{{Unknown}}"]}"""));
        await server.SendOkAsync("DELETE", "/v1/job/web");
        await server.SendOkAsync("PUT", "/v1/operator/scheduler/configuration", "{}");
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "60s"}""");
        await server.SendOkAsync("PUT", "/v1/operator/scheduler/configuration", """{"PauseEvalBroker": true}""");
        var before = (await server.SendOkAsync("GET", "/v1/evaluations")).GetArrayLength();

        var byId = await server.SendOkAsync("DELETE", "/v1/evaluations", $$"""{"EvalIDs": ["{{id}}"]}""");
        Assert.Equal((1, server.Index), (byId.GetProperty("Count").GetInt32(), byId.GetProperty("Index").GetUInt64()));
        Assert.Equal(before - 1, (await server.SendOkAsync("GET", "/v1/evaluations")).GetArrayLength());
        var byFilter = await server.SendOkAsync("DELETE", "/v1/evaluations", """{"Filter": "JobID == \"web\""}""");

        Assert.Equal(before - 1, byFilter.GetProperty("Count").GetInt32());
        Assert.Equal("[]", (await server.SendAsync("GET", "/v1/evaluations")).Text);
        Assert.Equal(
            HttpStatusCode.InternalServerError,
            (await server.SendAsync("DELETE", "/v1/evaluations", """{"Filter": "JobID = 1"}""")).Status);
    }

    [Fact]
    public async Task Files_AreFoldersAlone()
    {
        await using var server = await StartAsync();
        await PlaceAsync(server);
        var id = (await server.SendOkAsync("GET", "/v1/allocations"))[0].GetProperty("ID").GetString();

        var folders = await server.SendOkAsync("GET", $"/v1/client/fs/ls/{id}?path=/");

        Assert.Equal(["alloc", "t"], folders.EnumerateArray().Select(folder => folder.GetProperty("Name").GetString()));
        Assert.Equal(
            (HttpStatusCode.NotFound, "stat /alloc/x: no such file or directory"),
            await server.SendAsync("GET", $"/v1/client/fs/stat/{id}?path=/alloc/x"));
        Assert.Equal((HttpStatusCode.OK, ""), await server.SendAsync("GET", $"/v1/client/fs/logs/{id}?task=t&type=stderr"));
        await server.SendOkAsync("PUT", $"/_emulator/node/{Node}/reachable", """{"Reachable": false}""");
        Assert.Equal((HttpStatusCode.NotFound, "No path to node"), await server.SendAsync("GET", $"/v1/client/fs/ls/{id}"));
    }

    private static Task<TestServer> StartAsync() =>
        TestServer.StartAsync(settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });

    private static async Task PlaceAsync(TestServer server)
    {
        await server.SendOkAsync(
            "PUT",
            "/_emulator/nodes",
            $$"""{"Nodes": [{"ID": "{{Node}}", "Status": "ready", "Datacenter": "dc1"}], "Fill": true}""");
        await server.SendOkAsync("PUT", "/v1/jobs", Web);
        await server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "5s"}""");
    }
}
