using System.Net;
using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Agent;

/// <summary>Responses that the tests of public clients check.</summary>
public sealed class PublicClientsTests : IAsyncLifetime
{
    private TestServer _server = null!;

    public async ValueTask InitializeAsync() => _server = await TestServer.StartAsync(settings => settings with
    {
        AgentFile = new AgentFileSettings { Shown = new JsonObject { ["enable_debug"] = true } },
        Simulation = new SimulationSettings { SchedulingDelay = TimeSpan.FromSeconds(60) },
    });

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Theory]
    [InlineData("cmdline", 200)]
    [InlineData("heap", 200)]
    [InlineData("invalid", 404)]
    [InlineData("cmdline?server_id=unknown.global", 500)]
    public async Task Profile_HasContent(string profile, int status)
    {
        var (actual, text) = await _server.SendAsync("GET", "/v1/agent/pprof/" + profile);

        Assert.Equal((HttpStatusCode)status, actual);
        Assert.NotEmpty(text);
    }

    [Fact]
    public async Task Profile_IsRejected_IfDebuggingIsOff()
    {
        await using var plain = await TestServer.StartAsync();

        Assert.Equal((HttpStatusCode.Forbidden, "Permission denied"), await plain.SendAsync("GET", "/v1/agent/pprof/heap"));
    }

    [Theory]
    [InlineData("{\"num_schedulers\": -1, \"enabled_schedulers\": [\"_core\"]}", "Invalid request")]
    [InlineData("{\"num_schedulers\": 1, \"enabled_schedulers\": [\"batch\"]}", "Invalid request")]
    [InlineData("{\"num_schedulers\": 1, \"enabled_schedulers\": [\"_core\", \"other\"]}", "Invalid request")]
    [InlineData("x", "Invalid request: invalid character 'x' looking for beginning of value")]
    public async Task SchedulerWorkers_AreValidated(string body, string text) =>
        Assert.Equal((HttpStatusCode.BadRequest, text), await _server.SendAsync("PUT", "/v1/agent/schedulers/config", body));

    [Fact]
    public async Task SchedulerWorkers_AreReportedAsConfigured()
    {
        await _server.SendOkAsync(
            "PUT", "/v1/agent/schedulers/config", """{"num_schedulers": 2, "enabled_schedulers": ["_core", "batch"]}""");

        Assert.Equal(2, (await _server.SendOkAsync("GET", "/v1/agent/schedulers/config")).GetProperty("num_schedulers").GetInt32());
        Assert.Equal(
            2,
            (await _server.SendOkAsync("GET", "/v1/agent/schedulers"))
                .GetProperty("schedulers")
                .EnumerateArray()
                .Select(worker => worker.GetProperty("id").GetString())
                .Distinct()
                .Count());
    }

    [Fact]
    public async Task Metrics_HaveSamplesOfCommits()
    {
        await RegisterAsync(100);

        var sample = (await _server.SendOkAsync("GET", "/v1/metrics")).GetProperty("Samples")[0];

        Assert.Equal("nomad.raft.fsm.apply", sample.GetProperty("Name").GetString());
        Assert.True(sample.GetProperty("Count").GetInt64() > 0);
        Assert.True(sample.GetProperty("Max").GetDouble() >= sample.GetProperty("Mean").GetDouble());
    }

    [Fact]
    public async Task Registration_PreservesResources()
    {
        await RegisterAsync(100);

        await RegisterAsync(50, ", \"PreserveResources\": true");

        Assert.Equal(100, await CpuAsync());
        await RegisterAsync(50);
        Assert.Equal(50, await CpuAsync());
    }

    [Theory]
    [InlineData("?eval_priority=97", 97)]
    [InlineData("", 50)]
    public async Task Deregistration_SetsThePriorityOfItsEvaluation(string query, int priority)
    {
        await RegisterAsync(100);

        var eval = (await _server.SendOkAsync("DELETE", "/v1/job/web" + query)).GetProperty("EvalID").GetString();

        Assert.Equal(priority, (await _server.SendOkAsync("GET", "/v1/evaluation/" + eval)).GetProperty("Priority").GetInt32());
    }

    private async Task RegisterAsync(int cpu, string more = "") => await _server.SendOkAsync(
        "PUT",
        "/v1/jobs",
        $$$"""{"Job": {"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker","""
        + $$$""" "Resources": {"CPU": {{{cpu}}}}}]}]}{{{more}}}}""");

    private async Task<int> CpuAsync() =>
        (await _server.SendOkAsync("GET", "/v1/job/web"))
            .GetProperty("TaskGroups")[0]
            .GetProperty("Tasks")[0]
            .GetProperty("Resources")
            .GetProperty("CPU")
            .GetInt32();
}
