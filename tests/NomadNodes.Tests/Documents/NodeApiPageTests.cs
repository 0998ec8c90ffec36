using System.Globalization;
using System.Text.Json;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

/// <summary>docs/node-api.md has the fields and the errors that the demo cluster returns.</summary>
public sealed class NodeApiPageTests
{
    private const string Page = "node-api.md";
    private const string Node = "f7476465-4d6e-c0de-26d0-e383c49be941";

    // CommandTests runs the examples.
    [Fact]
    public void SectionOfEachEndpoint_HasACommandAndItsResponse()
    {
        var blocks = CodeBlock.AllOf($"docs/{Page}").ToLookup(block => block.Section);
        var sections = ManualTable.RowsOf(Page, "| Method | Path | Parameters | Purpose |").Select(cells => cells[3].Split('[', ']')[1]);

        Assert.All(sections, section => Assert.Collection(
            blocks[section],
            command => Assert.Equal(("bash", "curl"), (command.Language, command.Text.Split(' ')[0])),
            response => Assert.NotEqual("bash", response.Language)));
    }

    [Fact]
    public async Task ExampleOfEachError_GetsItsStatusAndMessage()
    {
        await using var server = await StartDemoAsync();
        await server.SendOkAsync("PUT", $"/v1/node/{Node}/drain", """{"DrainSpec": {}}""");
        var rows = ManualTable.RowsOf(Page, "| error | example | status | the message contains |").ToList();

        Assert.NotEmpty(rows);
        foreach (var cells in rows)
        {
            var request = cells[1].Trim('`').Replace(":id", Node, StringComparison.Ordinal).Split(' ', 3);
            var (status, text) = await server.SendAsync(request[0], request[1], request.ElementAtOrDefault(2));

            Assert.Equal((cells[1], int.Parse(cells[2], CultureInfo.InvariantCulture)), (cells[1], (int)status));
            Assert.Contains(cells[3].Trim('`'), text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Tables_HaveEachFieldOfNodesAndPools()
    {
        await using var server = await StartDemoAsync();
        var ofNodes = ManualTable.RowsOf(Page, "| field of a node | in lists | value |").ToList();

        AssertFields(await server.ReadNodeAsync(Node), ofNodes.Where(cells => cells[1] != "only in lists"));
        AssertFields((await server.SendOkAsync("GET", "/v1/nodes?os=true&resources=true"))[0], ofNodes.Where(cells => cells[1] != "no"));
        AssertFields(await server.SendOkAsync("GET", "/v1/node/pool/gpu"), ManualTable.RowsOf(Page, "| field of a pool | value |"));
    }

    private static Task<TestServer> StartDemoAsync() =>
        TestServer.StartAsync(settings => settings with { Seed = "demo", Clock = new() { Mode = ClockMode.Manual } });

    private static void AssertFields(JsonElement response, IEnumerable<string[]> rows) => Assert.Equal(
        response.EnumerateObject().Select(member => member.Name).Order(StringComparer.Ordinal),
        rows.SelectMany(cells => cells[0].Split(", ")).Select(name => name.Trim('`')).Order(StringComparer.Ordinal));
}
