using System.Net;
using NomadNodes.Jobs;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Jobs;

/// <summary>Evaluating, marking and planning jobs.</summary>
public sealed class JobActionsApiTests : IAsyncLifetime
{
    private TestServer _server = null!;

    public async ValueTask InitializeAsync()
    {
        _server = await TestServer.StartAsync(settings =>
            settings with { Simulation = new SimulationSettings { SchedulingDelay = TimeSpan.FromSeconds(60) } });
        await RegisterAsync("web", "");
    }

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Fact]
    public async Task Evaluate_MovesTheIndexOfAllocations()
    {
        var index = (await _server.SendOkAsync("PUT", "/v1/job/web/evaluate")).GetProperty("Index").GetRawText();

        using var list = await _server.Client.GetAsync(new Uri("/v1/allocations", UriKind.Relative));

        Assert.Equal([index], list.Headers.GetValues("X-Nomad-Index"));
    }

    [Theory]
    [InlineData("evaluate", "{}", 400, "Job ID must be specified")]
    [InlineData("evaluate", "{\"JobID\": \"api\"}", 400, "JobID not same as job name")]
    [InlineData("evaluate?namespace=dev", null, 500, "job not found")]
    [InlineData("evaluate?region=mars", null, 500, "No path to region")]
    [InlineData("stable", "{}", 400, "JobID must be specified")]
    [InlineData("stable", "{\"JobID\": \"api\"}", 400, "Job ID does not match")]
    [InlineData("stable", "{\"JobID\": \"web\", \"JobVersion\": 4}", 500, "job \"web\" in namespace \"default\" at version 4 not found")]
    [InlineData("plan", "{}", 400, "Job must be specified")]
    [InlineData("plan", "{\"Job\": {}}", 400, "Job must have a valid ID")]
    [InlineData("plan", "{\"Job\": {\"ID\": \"api\"}}", 400, "Job ID does not match")]
    public async Task Request_IsRejected(string action, string? body, int status, string text) =>
        Assert.Equal(((HttpStatusCode)status, text), await _server.SendAsync("PUT", "/v1/job/web/" + action, body));

    [Theory]
    [InlineData("\"Periodic\": {\"Specs\": [\"@daily\"]}", "can't evaluate periodic job")]
    [InlineData("\"ParameterizedJob\": {}", "can't evaluate parameterized job")]
    public async Task Evaluate_IsRejected_IfTheJobIsLaunchedLater(string members, string text)
    {
        await RegisterAsync("later", ", \"Type\": \"batch\", " + members);

        Assert.Equal((HttpStatusCode.InternalServerError, text), await _server.SendAsync("PUT", "/v1/job/later/evaluate"));
    }

    [Fact]
    public async Task Evaluate_CreatesAnEvaluation()
    {
        var id = (await _server.SendOkAsync("PUT", "/v1/job/web/evaluate")).GetProperty("EvalID").GetString();

        Assert.Equal("job-register", (await _server.SendOkAsync("GET", "/v1/evaluation/" + id)).GetProperty("TriggeredBy").GetString());
    }

    [Fact]
    public async Task Stable_MovesTheModifyIndexOnly()
    {
        var before = await _server.SendOkAsync("GET", "/v1/job/web");

        var index = (await _server.SendOkAsync("PUT", "/v1/job/web/stable", """{"JobID": "web", "Stable": true}"""))
            .GetProperty("Index")
            .GetUInt64();

        var after = await _server.SendOkAsync("GET", "/v1/job/web");
        Assert.True(after.GetProperty("Stable").GetBoolean());
        Assert.Equal(
            (index, before.GetProperty("JobModifyIndex").GetUInt64()),
            (after.GetProperty("ModifyIndex").GetUInt64(), after.GetProperty("JobModifyIndex").GetUInt64()));
    }

    [Fact]
    public async Task Plan_StoresNothing()
    {
        // The scheduler finishes the evaluation of the registration.
        await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "0s"}""");
        var index = _server.Index;

        var plan = await _server.SendOkAsync("PUT", "/v1/job/web/plan", Job("web", ", \"Priority\": 70"));

        Assert.Equal(1, plan.GetProperty("Annotations").GetProperty("DesiredTGUpdates").GetProperty("g").GetProperty("Place").GetInt32());
        Assert.Equal(index, _server.Index);
        Assert.Equal(50, (await _server.SendOkAsync("GET", "/v1/job/web")).GetProperty("Priority").GetInt32());
    }

    [Fact]
    public void Plan_IsCancelled_WhenItsClientLeaves()
    {
        var order = new JobRegistrationRequest(JobCanonical.Of(SentJobs.Read(SentJobs.OfGroup("\"Count\":1")), "global", "default"));

        Assert.Throws<OperationCanceledException>(() =>
            _server.App.Cluster.Get<JobPlans>().Plan(order, aborted: new CancellationToken(canceled: true)));
    }

    [Fact]
    public async Task Plan_IsCancelled_WhenTheServerStops()
    {
        _server.App.Cluster.Lifecycle.EndWaits();

        Assert.Equal(
            (HttpStatusCode.ServiceUnavailable, "The server is stopping."),
            await _server.SendAsync("PUT", "/v1/job/web/plan", Job("web", "")));
    }

    private async Task RegisterAsync(string id, string members) => await _server.SendAsync("PUT", "/v1/jobs", Job(id, members));

    private static string Job(string id, string members) =>
        $$$"""{"Job": {"ID": "{{{id}}}", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]{{{members}}}}}""";
}
