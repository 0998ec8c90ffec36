using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Jobs;

/// <summary>The children of parameterized and periodic jobs.</summary>
public sealed class JobLaunchesApiTests : IAsyncLifetime
{
    private TestServer _server = null!;

    public async ValueTask InitializeAsync()
    {
        _server = await TestServer.StartAsync(settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });
        await _server.SendOkAsync(
            "PUT",
            "/_emulator/nodes",
            $$"""{"Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "ready", "Datacenter": "dc1"}], "Fill": true}""");
    }

    public async ValueTask DisposeAsync() => await _server.DisposeAsync();

    [Fact]
    public async Task Dispatch_TakesTheBodyAsThePayload()
    {
        await _server.SendOkAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "enc", "Type": "batch", "ParameterizedJob": {},
             "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}}
            """);

        var child = (await _server.SendOkAsync("POST", "/v1/job/enc/dispatch/payload", "hello")).GetProperty("DispatchedJobID");

        Assert.Equal("aGVsbG8=", (await _server.SendOkAsync("GET", $"/v1/job/{child}")).GetProperty("Payload").GetString());
    }

    [Fact]
    public async Task DispatchedJob_CannotBeReverted()
    {
        await RegisterAsync("enc", "\"ParameterizedJob\": {}");
        var id = (await _server.SendOkAsync("PUT", "/v1/job/enc/dispatch", "{}")).GetProperty("DispatchedJobID").GetString();
        await _server.SendOkAsync("DELETE", "/v1/job/" + id);

        var (_, text) = await _server.SendAsync("PUT", $"/v1/job/{id}/revert", $$"""{"JobID": "{{id}}", "JobVersion": 0}""");

        Assert.Equal("1 error occurred:\n\t* job can't be submitted with a payload, only dispatched\n\n", text);
    }

    [Fact]
    public async Task DispatchedJob_Runs_AndIsCollectedWhenItIsDead()
    {
        await RegisterAsync("enc", "\"ParameterizedJob\": {}");
        var id = (await _server.SendOkAsync("PUT", "/v1/job/enc/dispatch", "{}")).GetProperty("DispatchedJobID").GetString();

        await AdvanceAsync("2s");
        Assert.Equal("running", (await _server.SendOkAsync("GET", "/v1/job/" + id)).GetProperty("Status").GetString());
        await AdvanceAsync("10m");
        Assert.Equal("dead", (await _server.SendOkAsync("GET", "/v1/job/" + id)).GetProperty("Status").GetString());
        await _server.SendAsync("PUT", "/v1/system/gc");
        await AdvanceAsync("1s");

        Assert.Equal(
            ["enc"],
            (await _server.SendOkAsync("GET", "/v1/jobs")).EnumerateArray().Select(job => job.GetProperty("ID").GetString()));
    }

    [Theory]
    [InlineData(16384, "DispatchedJobID")]
    [InlineData(16385, "Payload exceeds maximum size; 16385 > 16384")]
    public async Task Payload_HasALimit(int length, string text)
    {
        await RegisterAsync("enc", "\"ParameterizedJob\": {}");

        var response = await _server.SendAsync("PUT", "/v1/job/enc/dispatch", JsonSerializer.Serialize(new { Payload = new byte[length] }));

        Assert.Contains(text, response.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ForcedLaunches_HaveDifferentNames_IfTheClockStands()
    {
        await RegisterAsync("beat", "\"Periodic\": {\"Specs\": [\"@yearly\"], \"ProhibitOverlap\": true}");

        await _server.SendOkAsync("PUT", "/v1/job/beat/periodic/force");
        await _server.SendOkAsync("PUT", "/v1/job/beat/periodic/force");

        Assert.Equal(
            3,
            (await _server.SendOkAsync("GET", "/v1/jobs"))
                .EnumerateArray()
                .Select(job => job.GetProperty("ID").GetString())
                .Distinct()
                .Count());
    }

    private Task<JsonElement> RegisterAsync(string id, string members) => _server.SendOkAsync(
        "PUT",
        "/v1/jobs",
        $$$"""{"Job": {"ID": "{{{id}}}", "Type": "batch", "TaskGroups": [{"Name": "g","""
        + $$$""" "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "x", "run_for": "1m"}}]}], {{{members}}}}}""");

    private Task<JsonElement> AdvanceAsync(string by) => _server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{by}}"}""");
}
