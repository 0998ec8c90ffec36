using System.Net;
using System.Text.Json;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class ExtraAttributesTests : ServerTest
{
    private const string Extra = """ "ExtraAttributes": {"gpu": "a100", "os.name": "debian", "blank": null} """;

    [Theory]
    [InlineData("PUT", "nodes", $$"""{"Fill": true, "Nodes": [{ {{Extra}} }]}""")]
    [InlineData("PUT", "nodes", $$"""{"Fill": true, "Nodes": [{ {{Extra}}, "ReadyAfter": "1h" }]}""")]
    [InlineData("POST", "nodes/scale", $$"""{"Count": 1, "Template": { {{Extra}} } }""")]
    [InlineData("PUT", "state", $$"""{"Fill": true, "Nodes": [{ {{Extra}} }]}""")]
    [InlineData("PUT", "state", $$"""{"Fleet": {"Count": 1, "Template": { {{Extra}} } } }""")]
    public async Task ExtraAttributes_AreAddedToTheGeneratedOnes(string method, string path, string body)
    {
        Assert.False((await Server.SendOkAsync(method, $"/_emulator/{path}", body)).TryGetProperty("Warnings", out _));

        var attributes = await AttributesAsync();
        Assert.Equal(
            ("a100", "debian", "", "linux"), (attributes["gpu"], attributes["os.name"], attributes["blank"], attributes["kernel.name"]));
    }

    [Theory]
    [InlineData($$"""{ {{Extra}} }""", "blank gpu os.name")]
    [InlineData($$"""{"Fill": true, "Nodes": [{ {{Extra}}, "Attributes": {"own": "1"} }]}""", "blank gpu os.name own")]
    public async Task ExtraAttributes_GenerateNothing_WithoutFillOrBesideAttributes(string body, string keys)
    {
        await Server.SendOkAsync("PUT", "/_emulator/nodes", body);

        Assert.Equal(keys.Split(' '), (await AttributesAsync()).Keys.Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("""[{"ExtraAttributes": 7}]""")]
    [InlineData("""[{"ExtraAttributes": {"gpu": 7}}]""")]
    public async Task WrongType_IsRejected(string body) => Assert.StartsWith(
        "Nodes[0].ExtraAttributes",
        Assert.Single(await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/nodes", body)),
        StringComparison.Ordinal);

    private async Task<Dictionary<string, string>> AttributesAsync()
    {
        var id = (await Server.SendOkAsync("GET", "/v1/nodes"))[0].GetProperty("ID").GetString()!;
        return (await Server.ReadNodeAsync(id)).GetProperty("Attributes").Deserialize<Dictionary<string, string>>()!;
    }
}
