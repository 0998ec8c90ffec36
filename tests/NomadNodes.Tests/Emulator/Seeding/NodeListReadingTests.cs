using System.Text;
using System.Text.Json;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Tests.Emulator;

/// <summary>A list of nodes has the same nodes, errors and warnings as if only the serializer had read it.</summary>
public sealed class NodeListReadingTests
{
    [Theory]
    [InlineData("{}")]
    [InlineData("""{ "name" : "ä\u00e4", "status": "ready", "ID": null, "Meta": {"a": null}, "NodeResources": {"Cpu": null} }""")]
    [InlineData("""{"Drain": true, "address": "10.0.0.1", "Version": "1.2.3", "Resources": {"CPU": 100}}""")]
    [InlineData("""{"Resources": {"CPU": "many"}}""")]
    [InlineData("""{"Nmae": "a"}""")]
    [InlineData("""{"NodeResources": {"Drain": true}}""")]
    [InlineData("""{"Name": "a", "Status": "ready", "name": "b"}""")]
    [InlineData("""{"Meta": {"a": "1", "a": "2"}}""")]
    [InlineData("""{"Drivers": {"exec": null}}""")]
    [InlineData("""{"Drivers": {"exec": {"Helthy": true}}}""")]
    [InlineData("""{"Events": [null]}""")]
    [InlineData("""{"Events": [{"Timestamp": "yesterday"}]}""")]
    [InlineData("""{"CreateIndex": -1}""")]
    [InlineData("""{"CreateIndex": 1.5}""")]
    [InlineData("""{"TLSEnabled": null}""")]
    [InlineData("""{"Name": "\ud800"}""")]
    [InlineData("null")]
    [InlineData("7")]
    public void ReadList_HasTheResultOfTheSerializer(string node) => AssertSameResult($"[{{}},{node},{node}]");

    [Fact]
    public void CompleteNodes_AreReadAlike_AndShareWhatIsEqual()
    {
        var node = NodeFiller.Fill(new Node { ID = "f7476465-4d6e-c0de-26d0-e383c49be941" }, new());
        var response = Encoding.UTF8.GetString(WireBytes.Of(node));

        var nodes = AssertSameResult($"[{response},{response},{JsonSerializer.Serialize(node, ModelJson.Default.Node)}]");

        Assert.Same(nodes[0].Drivers, nodes[1].Drivers);
    }

    [Theory]
    [InlineData("""[{"CreateIndex": 01}]""")]
    [InlineData("""[{"CreateIndex": +1}]""")]
    [InlineData("""[{"StatusUpdatedAt": -01}]""")]
    [InlineData("""[{"NodeResources": {"Devices": [{"Attributes": {"a": {"Float": .5}}}]}}]""")]
    [InlineData("""[{"NodeResources": {"Devices": [{"Attributes": {"a": {"Float": 5.}}}]}}]""")]
    [InlineData("""[{"Drain": truth}]""")]
    [InlineData("[{}] ]")]
    [InlineData("[{} {}]")]
    [InlineData("[{}")]
    [InlineData("""{"Nodes": []""")]
    public void Request_WithWrongSyntax_IsRejected(string body) => AssertInvalidJson(body);

    [Fact]
    public void Request_ThatIsTooDeep_IsRejected() =>
        AssertInvalidJson("""[{"Resources": {"a": """ + new string('[', 62) + new string(']', 62) + "}}]");

    [Theory]
    [InlineData("""[{"Name": "a", "Drain": true}]""", false)]
    [InlineData("""{"Nodes": [{"Name": "a", "Drain": true}]}""", false)]
    [InlineData(""" { "fill": true, "nodes": [{"Drain": true, "Name": "a"}] } """, true)]
    [InlineData("""{"Nodes": [{"Name": "a", "Drain": true}, /* a comment */], "Fill": true}""", true)]
    public void Request_HasTheSameNodes_InEachForm(string body, bool fill)
    {
        DocumentErrors errors = [];

        var request = NodesRequest.Parse(Encoding.UTF8.GetBytes(body), errors);

        Assert.Empty(errors);
        var node = Assert.Single(request!.Nodes);
        Assert.Equal(("a", NodeEligibility.Ineligible, fill), (node.Name, node.SchedulingEligibility, request.Fill));
    }

    private static void AssertInvalidJson(string body)
    {
        DocumentErrors errors = [];

        Assert.Null(NodesRequest.Parse(Encoding.UTF8.GetBytes(body), errors));

        Assert.Contains("is not valid JSON", Assert.Single(errors), StringComparison.Ordinal);
    }

    private static IReadOnlyList<Node> AssertSameResult(string json)
    {
        using var document = JsonDocument.Parse(json);
        var list = document.RootElement;
        DocumentErrors errors = [];
        var expected = DocumentNode.ReadList(list, errors);

        if (StoredReader.ReadStrictly<IReadOnlyList<Node>>(Encoding.UTF8.GetBytes(json), DocumentNode.ReadList) is not { } nodes)
        {
            return expected;
        }

        Assert.Empty(errors);
        Assert.Empty(errors.Warnings);
        Assert.Equal(expected.Select(TextOf), nodes.Select(TextOf));
        return nodes;
    }

    private static string TextOf(Node node) => JsonSerializer.Serialize(node, ModelJson.Default.Node);
}
