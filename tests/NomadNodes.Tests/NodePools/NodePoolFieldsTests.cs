using System.Reflection;
using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.NodePools;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.NodePools;

public sealed class NodePoolFieldsTests : ServerTest
{
    [Fact]
    public async Task EachWritableProperty_IsReadBack()
    {
        // Give a new property a value here only if its validation rejects the generated one.
        var filled = (NodePool)FilledRecord.Of(typeof(NodePool));
        var pool = filled with
        {
            Name = "filled",
            SchedulerConfiguration = filled.SchedulerConfiguration! with { SchedulerAlgorithm = "spread" },
        };
        var sent = JsonSerializer.Deserialize<JsonElement>(WireBytes.Of(pool));

        await Server.SendOkAsync("PUT", "/v1/node/pools", sent.GetRawText());

        var read = await Server.SendOkAsync("GET", "/v1/node/pool/filled");
        var writable = sent.EnumerateObject().Where(field => !IsSetByTheServer(field.Name)).ToList();
        Assert.NotEmpty(writable);
        Assert.All(writable, field => Assert.True(
            read.TryGetProperty(field.Name, out var value) && JsonElement.DeepEquals(field.Value, value),
            $"{field.Name} was sent as {field.Value}, and read as '{value}'. Copy it in {nameof(RequestedNodePool)}."));
    }

    private static bool IsSetByTheServer(string name) =>
        typeof(NodePool).GetProperty(name)?.IsDefined(typeof(IgnoredInRequestAttribute)) is true;
}
