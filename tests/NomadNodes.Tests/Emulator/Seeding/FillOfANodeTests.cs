using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>A node's own Fill takes precedence over that of its request or seed.</summary>
public sealed class FillOfANodeTests : ServerTest
{
    private const string Nodes = """
        [{"Name": "a", "Status": "ready", "Fill": true}, {"Name": "b", "fill": false}, {"Name": "c"}, {"Name": "d", "Fill": null}]
        """;

    [Theory]
    [InlineData("nodes", Nodes, "a")]
    [InlineData("nodes", $$"""{"Nodes": {{Nodes}}, "Fill": false}""", "a")]
    [InlineData("nodes", $$"""{"Nodes": {{Nodes}}, "Fill": true}""", "a c d")]
    [InlineData("nodes", """{"Nodes": [{"Name": "a", "Fill": true}, {"Name": "b"}], "Fill": null}""", "a")]
    [InlineData("nodes", """[{"Name": "a", "Fill": true, "CreateIndex": 9}, {"Name": "b", "CreateIndex": 8}]""", "a")]
    [InlineData("state", Nodes, "a")]
    [InlineData("state", $$"""{"Nodes": {{Nodes}}, "Fill": true}""", "a c d")]
    [InlineData("state", """{"Nodes": [{"Name": "a", "Fill": true, "CreateIndex": 9}, {"Name": "b", "CreateIndex": 8}]}""", "a")]
    [InlineData("state", """{"Name": "a", "Fill": true} {"Name": "b", "Status": "ready"}""", "a")]
    public async Task Fill_OfAListedNode_IsApplied(string path, string body, string filled)
    {
        var response = await Server.SendOkAsync("PUT", $"/_emulator/{path}", body);

        Assert.False(response.TryGetProperty("Warnings", out _));
        Assert.Equal(filled.Split(' '), await FilledNamesAsync());
    }

    [Fact]
    public async Task Fill_OfAnExportedNode_IsApplied()
    {
        await Server.SendOkAsync("PUT", "/_emulator/nodes", """[{"Name": "a"}, {"Name": "b"}]""");
        var state = JsonNode.Parse((await Server.SendAsync("GET", "/_emulator/state")).Text)!;
        state["Nodes"]!.AsArray().Single(node => (string?)node!["Name"] == "a")!["Fill"] = true;

        await Server.SendOkAsync("PUT", "/_emulator/state", state.ToJsonString());

        Assert.Equal(["a"], await FilledNamesAsync());
    }

    [Theory]
    [InlineData("PUT", "nodes", """[{}, {"Fill": "yes"}]""", "Nodes[1].")]
    [InlineData("PUT", "state", """{"Nodes": [{}, {"Fill": 1}]}""", "Nodes[1].")]
    [InlineData("POST", "nodes/scale", """{"Count": 1, "Template": {"Fill": 1}}""", "Template.")]
    public async Task Fill_MustBeABoolean(string method, string path, string body, string place) => Assert.Equal(
        [$"{place}Fill: is not true or false."], await Server.ErrorsAsync(HttpStatusCode.BadRequest, method, $"/_emulator/{path}", body));

    [Theory]
    [InlineData("POST", "nodes/scale", """{"Count": 1, "Template": {"Fill": false}}""", "Template.")]
    [InlineData("PUT", "state", """{"Fleet": {"Count": 1, "Template": {"Fill": false} } }""", "Fleet.Template.")]
    public async Task Fleet_SaysThatItIsAlwaysFilled(string method, string path, string body, string place)
    {
        var response = await Server.SendOkAsync(method, $"/_emulator/{path}", body);

        Assert.Equal(
            $"{place}Fill: was ignored, because the nodes of a fleet are always filled.",
            Assert.Single(response.GetProperty("Warnings").EnumerateArray()).GetString());
    }

    private async Task<IEnumerable<string?>> FilledNamesAsync() => (await Server.SendOkAsync("GET", "/v1/nodes")).EnumerateArray()
        .Where(node => node.GetProperty("Drivers").ValueKind is JsonValueKind.Object)
        .Select(node => node.GetProperty("Name").GetString())
        .Order(StringComparer.Ordinal);
}
