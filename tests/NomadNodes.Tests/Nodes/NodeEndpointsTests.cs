using System.Net;
using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Nodes;

/// <summary>The cluster has the nodes web-1, which runs the job shop, and spare-1. The recordings test the details.</summary>
public sealed class NodeEndpointsTests : EndpointTest
{
    private const string WebNode = $"/v1/node/{WebNodeId}";
    private const long HourInNanoseconds = 3_600_000_000_000;

    [Fact]
    public async Task List_ReturnsTheNodesInTheOrderOfTheirIds()
    {
        using var response = await Client.GetAsync("/v1/nodes");

        Assert.Equal(["web-1", "spare-1"], await ValuesAsync(response, "Name"));
    }

    [Fact]
    public async Task Read_ReturnsTheNode()
    {
        var node = await Client.GetFromJsonAsync<JsonNode>(WebNode);

        Assert.Equal("web-1", (string?)node?["Name"]);
        Assert.Equal("ready", (string?)node?["Status"]);
    }

    [Fact]
    public async Task Allocations_AreThoseOfTheNode()
    {
        using var ofWeb = await Client.GetAsync($"{WebNode}/allocations");
        using var ofSpare = await Client.GetAsync($"/v1/node/{SpareNodeId}/allocations");

        Assert.Equal(["shop"], await ValuesAsync(ofWeb, "JobID"));
        Assert.Empty(await ValuesAsync(ofSpare, "JobID"));
    }

    [Fact]
    public async Task Evaluate_CreatesAnEvaluationForTheJobOnTheNode()
    {
        using var response = await Client.PostAsync($"{WebNode}/evaluate", content: null);

        var result = await response.Content.ReadFromJsonAsync<JsonNode>();
        var id = Assert.Single(result!["EvalIDs"]!.AsArray());
        var evaluation = await Client.GetFromJsonAsync<JsonNode>($"/v1/evaluation/{id}");
        Assert.Equal("shop", (string?)evaluation?["JobID"]);
    }

    [Fact]
    public async Task Drain_StartsADrain_AndMakesTheNodeIneligible()
    {
        using var response = await Client.PostAsJsonAsync($"{WebNode}/drain", new { DrainSpec = new { Deadline = HourInNanoseconds } });

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var node = await Client.GetFromJsonAsync<JsonNode>(WebNode);
        Assert.Equal(HourInNanoseconds, (long?)node?["DrainStrategy"]?["Deadline"]);
        Assert.Equal("ineligible", (string?)node?["SchedulingEligibility"]);
    }

    [Fact]
    public async Task Eligibility_ChangesTheNode()
    {
        using var response = await Client.PostAsJsonAsync($"{WebNode}/eligibility", new { Eligibility = "ineligible" });

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var node = await Client.GetFromJsonAsync<JsonNode>(WebNode);
        Assert.Equal("ineligible", (string?)node?["SchedulingEligibility"]);
    }

    [Fact]
    public async Task Purge_RemovesTheNode()
    {
        using var response = await Client.PostAsync($"{WebNode}/purge", content: null);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        using var read = await Client.GetAsync(WebNode);
        Assert.Equal(HttpStatusCode.NotFound, read.StatusCode);
    }

    [Fact]
    public async Task Paging_ContinuesAtTheNextToken()
    {
        using var first = await Client.GetAsync("/v1/nodes?per_page=1");
        using var last = await Client.GetAsync($"/v1/nodes?per_page=1&next_token={Header(first, "X-Nomad-NextToken")}");

        Assert.Equal(["web-1"], await ValuesAsync(first, "Name"));
        Assert.Equal(["spare-1"], await ValuesAsync(last, "Name"));
        Assert.False(last.Headers.Contains("X-Nomad-NextToken"));
    }

    [Fact]
    public async Task Filter_SelectsNodes()
    {
        using var response = await Client.GetAsync("/v1/nodes?filter=NodePool==web");

        Assert.Equal(["web-1"], await ValuesAsync(response, "Name"));
    }

    [Fact]
    public async Task BlockingQuery_ReturnsAfterAWrite()
    {
        using var first = await Client.GetAsync("/v1/nodes");
        var blocked = Client.GetAsync($"/v1/nodes?index={Header(first, "X-Nomad-Index")}");
        await WaitUntilBlockedAsync("/v1/nodes");

        using var write = await Client.PostAsJsonAsync($"{WebNode}/eligibility", new { Eligibility = "ineligible" });

        using var response = await blocked;
        Assert.Equal(Header(write, "X-Nomad-Index"), Header(response, "X-Nomad-Index"));
        Assert.Equal(["ineligible", "eligible"], await ValuesAsync(response, "SchedulingEligibility"));
    }

    // Nomad: this validation error has the status 500.
    [Fact]
    public async Task InvalidEligibility_IsRejected()
    {
        using var response = await Client.PostAsJsonAsync($"{WebNode}/eligibility", new { Eligibility = "maybe" });

        Assert.Equal(HttpStatusCode.InternalServerError, response.StatusCode);
        Assert.Equal("invalid scheduling eligibility \"maybe\"", await response.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Restart_KeepsAWriteAndItsIndex()
    {
        using var write = await Client.PostAsJsonAsync($"{WebNode}/eligibility", new { Eligibility = "ineligible" });

        await RestartAsync();

        using var response = await Client.GetAsync("/v1/nodes");
        Assert.Equal(Header(write, "X-Nomad-Index"), Header(response, "X-Nomad-Index"));
        Assert.Equal(["ineligible", "eligible"], await ValuesAsync(response, "SchedulingEligibility"));
    }
}
