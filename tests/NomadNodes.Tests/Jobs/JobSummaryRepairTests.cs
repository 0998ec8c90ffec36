using System.Net;
using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Jobs;

/// <summary>Imported states whose jobs do not add up, or could not be read again.</summary>
public sealed class JobSummaryRepairTests : IAsyncLifetime
{
    private readonly TestServer _server =
        new(settings => settings with { Simulation = new SimulationSettings { Mode = SimulationMode.Manual } });

    public async ValueTask InitializeAsync()
    {
        await _server.InitializeAsync();
        await _server.RegisterAsync(more: """, "Status": "ready" """);
        await _server.SendOkAsync("PUT", "/_emulator/allocations", $$$"""
            {"NodeID": "{{{TestServer.NodeId}}}", "ClientStatus": "running",
             "Job": {"ID": "web", "Meta": {"a": "b"}, "TaskGroups": [{"Name": "g",
             "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"size": "any"}}]}]}}
            """);
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Reconcile_CountsAllocationsAgain()
    {
        var right = await SummaryAsync();
        var state = await ExportAsync();
        var counts = state["JobSummaries"]![0]!["Summary"]!["g"]!;
        (counts["Running"], counts["Lost"], counts["Complete"]) = (7, 3, 2);
        state["JobSummaries"]![0]!["Children"] = new JsonObject { ["Dead"] = 4 };
        await _server.SendOkAsync("PUT", "/_emulator/state", state.ToJsonString());
        var wrong = await SummaryAsync();

        Assert.Equal(HttpStatusCode.OK, (await _server.SendAsync("PUT", "/v1/system/reconcile/summaries")).Status);
        var index = _server.Index;
        Assert.Equal(HttpStatusCode.OK, (await _server.SendAsync("PUT", "/v1/system/reconcile/summaries")).Status);

        Assert.NotEqual(right, wrong);
        Assert.Equal(right, await SummaryAsync());
        Assert.Equal(index, _server.Index);
    }

    [Theory]
    [InlineData("1e400")]
    [InlineData("-1e400")]
    [InlineData("[1, {\"a\": 1e999}]")]
    public async Task NumbersThatCannotBeWritten_AreRejected(string value)
    {
        var state = (await ExportAsync()).ToJsonString().Replace("\"any\"", value, StringComparison.Ordinal);

        var errors = await _server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/state", state);

        Assert.Contains("has the wrong type or is out of range.", Assert.Single(errors), StringComparison.Ordinal);
        await _server.SendOkAsync("GET", "/v1/job/web");
    }

    private async Task<JsonNode> ExportAsync() => JsonNode.Parse((await _server.SendOkAsync("GET", "/_emulator/state")).GetRawText())!;

    private async Task<string> SummaryAsync()
    {
        var summary = await _server.SendOkAsync("GET", "/v1/job/web/summary");
        return summary.GetProperty("Summary").GetRawText() + summary.GetProperty("Children").GetRawText();
    }
}
