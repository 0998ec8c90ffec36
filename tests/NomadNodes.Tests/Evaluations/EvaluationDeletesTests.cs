using System.Net;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Evaluations;

public sealed class EvaluationDeletesTests
{
    private const string NoDeployment = """ "Update": {"MaxParallel": 0}, """;

    [Fact]
    public async Task PendingEvaluations_AreDeleted()
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server);
        await RunAsync(server, "web", "service");
        await PauseBrokerAsync(server, isPaused: true);
        await server.SendOkAsync("POST", "/v1/job/web/evaluate");
        await server.SendOkAsync("POST", "/v1/job/web/evaluate");

        var deleted = await server.SendOkAsync("DELETE", "/v1/evaluations", """{"Filter": "Status == pending"}""");

        Assert.Equal(2, deleted.GetProperty("Count").GetInt32());
    }

    [Fact]
    public async Task JobWithoutItsBlockedEvaluation_IsDead_AndIsNotPlacedLater()
    {
        await using var server = await StartAsync();
        await RunAsync(server, "web", "service", NoDeployment);
        await PauseBrokerAsync(server, isPaused: true);

        await server.SendOkAsync("DELETE", "/v1/evaluations", """{"Filter": "Status == blocked"}""");
        await PauseBrokerAsync(server, isPaused: false);
        await AddNodeAsync(server);
        await AdvanceAsync(server, "1m");

        Assert.Equal("dead", (await server.SendOkAsync("GET", "/v1/job/web")).GetProperty("Status").GetString());
        Assert.Empty(await RunningAsync(server, "web"));
    }

    [Theory]
    [InlineData("running", false, HttpStatusCode.InternalServerError)]
    [InlineData("running", true, HttpStatusCode.OK)]
    [InlineData("pending", false, HttpStatusCode.OK)]
    [InlineData("failed", false, HttpStatusCode.InternalServerError)]
    public async Task Allocation_ProtectsItsEvaluation_WhileItRunsOrAwaitsItsReplacement(
        string status, bool stopsJob, HttpStatusCode expected)
    {
        await using var server = await StartAsync();
        await AddNodeAsync(server);
        await RunAsync(server, "web", "service", NoDeployment);
        var id = Assert.Single(await RunningAsync(server, "web")).GetProperty("EvalID").GetString();
        await PauseBrokerAsync(server, isPaused: true);
        await server.SendOkAsync(
            "PUT", $"/_emulator/node/{TestServer.NodeId}/client", $$"""{"Step": "set", "Job": "web", "ClientStatus": "{{status}}"}""");
        if (stopsJob)
        {
            await server.SendOkAsync("DELETE", "/v1/job/web");
        }

        var response = await server.SendAsync("DELETE", "/v1/evaluations", $$"""{"EvalIDs": ["{{id}}"]}""");

        Assert.Equal(expected, response.Status);
    }

    private static async Task PauseBrokerAsync(TestServer server, bool isPaused) => await server.SendOkAsync(
        "PUT", "/v1/operator/scheduler/configuration", $$"""{"PauseEvalBroker": {{(isPaused ? "true" : "false")}} }""");
}
