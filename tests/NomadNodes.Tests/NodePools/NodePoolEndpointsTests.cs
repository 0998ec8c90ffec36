using System.Net;
using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.NodePools;

/// <summary>The cluster has the pools web, with the node web-1 and the job shop, and unused. The recordings test the details.</summary>
public sealed class NodePoolEndpointsTests : EndpointTest
{
    [Fact]
    public async Task List_IncludesTheBuiltInPools()
    {
        using var response = await Client.GetAsync("/v1/node/pools");

        Assert.Equal(["all", "default", "unused", "web"], await ValuesAsync(response, "Name"));
    }

    [Fact]
    public async Task Read_ReturnsThePool()
    {
        var pool = await Client.GetFromJsonAsync<JsonNode>("/v1/node/pool/web");

        Assert.Equal("Web servers", (string?)pool?["Description"]);
    }

    [Fact]
    public async Task Create_AddsThePool()
    {
        using var response = await Client.PutAsJsonAsync("/v1/node/pools", new { Name = "batch", Description = "Nightly jobs" });

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var pool = await Client.GetFromJsonAsync<JsonNode>("/v1/node/pool/batch");
        Assert.Equal("Nightly jobs", (string?)pool?["Description"]);
    }

    [Fact]
    public async Task Update_ReplacesTheWholePool()
    {
        using var response = await Client.PutAsJsonAsync("/v1/node/pool/web", new { Name = "web", Meta = new { team = "shop" } });

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var pool = await Client.GetFromJsonAsync<JsonNode>("/v1/node/pool/web");
        Assert.Equal("shop", (string?)pool?["Meta"]?["team"]);
        Assert.Equal("", (string?)pool?["Description"]);
    }

    [Fact]
    public async Task Delete_RemovesThePool()
    {
        using var response = await Client.DeleteAsync("/v1/node/pool/unused");

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        using var read = await Client.GetAsync("/v1/node/pool/unused");
        Assert.Equal(HttpStatusCode.NotFound, read.StatusCode);
    }

    [Fact]
    public async Task Nodes_AreThoseOfThePool()
    {
        using var response = await Client.GetAsync("/v1/node/pool/web/nodes");

        Assert.Equal(["web-1"], await ValuesAsync(response, "Name"));
    }

    [Fact]
    public async Task Jobs_AreThoseOfThePool()
    {
        using var ofWeb = await Client.GetAsync("/v1/node/pool/web/jobs");
        using var ofDefault = await Client.GetAsync("/v1/node/pool/default/jobs");

        Assert.Equal(["shop"], await ValuesAsync(ofWeb, "ID"));
        Assert.Empty(await ValuesAsync(ofDefault, "ID"));
    }

    [Fact]
    public async Task Paging_ContinuesAtTheNextToken()
    {
        using var first = await Client.GetAsync("/v1/node/pools?per_page=3");
        using var last = await Client.GetAsync($"/v1/node/pools?per_page=3&next_token={Header(first, "X-Nomad-NextToken")}");

        Assert.Equal(["all", "default", "unused"], await ValuesAsync(first, "Name"));
        Assert.Equal(["web"], await ValuesAsync(last, "Name"));
        Assert.False(last.Headers.Contains("X-Nomad-NextToken"));
    }

    [Fact]
    public async Task Filter_SelectsPools()
    {
        using var response = await Client.GetAsync("/v1/node/pools?filter=Description contains Web");

        Assert.Equal(["web"], await ValuesAsync(response, "Name"));
    }

    [Fact]
    public async Task BlockingQuery_ReturnsAfterAWrite()
    {
        using var first = await Client.GetAsync("/v1/node/pools");
        var blocked = Client.GetAsync($"/v1/node/pools?index={Header(first, "X-Nomad-Index")}");
        await WaitUntilBlockedAsync("/v1/node/pools");

        using var write = await Client.PutAsJsonAsync("/v1/node/pools", new { Name = "batch" });

        using var response = await blocked;
        Assert.Equal(Header(write, "X-Nomad-Index"), Header(response, "X-Nomad-Index"));
        Assert.Contains("batch", await ValuesAsync(response, "Name"));
    }

    [Fact]
    public async Task InvalidName_IsRejected()
    {
        using var response = await Client.PutAsJsonAsync("/v1/node/pools", new { Name = "two words" });

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains("invalid name \"two words\"", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restart_KeepsAWriteAndItsIndex()
    {
        using var write = await Client.PutAsJsonAsync("/v1/node/pools", new { Name = "batch" });

        await RestartAsync();

        using var response = await Client.GetAsync("/v1/node/pools");
        Assert.Equal(Header(write, "X-Nomad-Index"), Header(response, "X-Nomad-Index"));
        Assert.Contains("batch", await ValuesAsync(response, "Name"));
    }
}
