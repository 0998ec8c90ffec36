using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Emulator;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Jobs;

/// <summary>The children of parameterized and periodic jobs.</summary>
public sealed class JobLaunchesApiTests : IAsyncLifetime
{
    private DedicatedServer _dedicated = null!;

    private ControlServer Server => _dedicated.Server;

    public async Task InitializeAsync()
    {
        _dedicated = await DedicatedServer.StartAsync(settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });
        await Server.ControlAsync(
            "PUT",
            "/_emulator/nodes",
            $$"""{"Nodes": [{"ID": "{{ControlServer.NodeId}}", "Status": "ready", "Datacenter": "dc1"}], "Fill": true}""");
    }

    public async Task DisposeAsync() => await _dedicated.DisposeAsync();

    [Fact]
    public async Task DispatchedJob_Runs_AndIsCollectedWhenItIsDead()
    {
        await RegisterAsync("enc", "\"ParameterizedJob\": {}");
        var id = (await Server.ControlAsync("PUT", "/v1/job/enc/dispatch", "{}")).GetProperty("DispatchedJobID").GetString();

        await AdvanceAsync("2s");
        Assert.Equal("running", (await Server.ControlAsync("GET", "/v1/job/" + id)).GetProperty("Status").GetString());
        await AdvanceAsync("10m");
        Assert.Equal("dead", (await Server.ControlAsync("GET", "/v1/job/" + id)).GetProperty("Status").GetString());
        await Server.SendAsync("PUT", "/v1/system/gc");
        await AdvanceAsync("1s");

        Assert.Equal(
            ["enc"],
            (await Server.ControlAsync("GET", "/v1/jobs")).EnumerateArray().Select(job => job.GetProperty("ID").GetString()));
    }

    [Theory]
    [InlineData(16384, "DispatchedJobID")]
    [InlineData(16385, "Payload exceeds maximum size; 16385 > 16384")]
    public async Task Payload_HasALimit(int length, string text)
    {
        await RegisterAsync("enc", "\"ParameterizedJob\": {}");

        var response = await Server.SendAsync("PUT", "/v1/job/enc/dispatch", JsonSerializer.Serialize(new { Payload = new byte[length] }));

        Assert.Contains(text, response.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ForcedLaunches_HaveDifferentNames_IfTheClockStands()
    {
        await RegisterAsync("beat", "\"Periodic\": {\"Specs\": [\"@yearly\"], \"ProhibitOverlap\": true}");

        await Server.ControlAsync("PUT", "/v1/job/beat/periodic/force");
        await Server.ControlAsync("PUT", "/v1/job/beat/periodic/force");

        Assert.Equal(
            3,
            (await Server.ControlAsync("GET", "/v1/jobs"))
                .EnumerateArray()
                .Select(job => job.GetProperty("ID").GetString())
                .Distinct()
                .Count());
    }

    private Task<JsonElement> RegisterAsync(string id, string members) => Server.ControlAsync(
        "PUT",
        "/v1/jobs",
        $$$"""{"Job": {"ID": "{{{id}}}", "Type": "batch", "TaskGroups": [{"Name": "g","""
        + $$$""" "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"image": "x", "run_for": "1m"}}]}], {{{members}}}}}""");

    private Task<JsonElement> AdvanceAsync(string by) => Server.ControlAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{by}}"}""");
}
