using System.Text.Json;
using NomadNodes.Model;

namespace NomadNodes.Tests.Model.Json;

public sealed class StoredWriterTests
{
    [Fact]
    public void Texts_AreEscapedAsByTheSerializer()
    {
        string[] texts = [.. Enumerable.Range(0, 0x180).Select(code => $"a{(char)code}"), "", "😀", "\uD800", new('x', 20_000)];

        Assert.All(texts, text => AssertAsSerialized(new Node { Name = text, Meta = new Dictionary<string, string> { [text] = text } }));
    }

    [Fact]
    public void ExtremeNumbersAndEmptyLists_AreWrittenAsByTheSerializer() =>
        AssertAsSerialized(new Node { StatusUpdatedAt = long.MinValue, ModifyIndex = ulong.MaxValue, Events = [] });

    [Fact]
    public void SharedObjects_AreWrittenAsByTheSerializer_InAnyOrder()
    {
        var drivers = Enumerable.Range(0, 12)
            .Select(size => new Dictionary<string, DriverInfo> { ["d"] = new() { HealthDescription = new('x', size * 7_000) } })
            .ToArray();

        Assert.All(new Random(1).GetItems(drivers, 60), shared => AssertAsSerialized(new Node { Drivers = shared }));
    }

    [Theory]
    [InlineData("2026-01-02T03:04:05.5Z")]
    [InlineData("2026-01-02T03:04:05+01:00")]
    public void Times_AreWrittenAsByTheSerializer(string text)
    {
        Assert.True(Timestamp.TryParse(text, out var time));

        AssertAsSerialized(new Node { Events = [new NodeEvent { Timestamp = time }] });
    }

    private static void AssertAsSerialized(Node node) =>
        Assert.Equal(JsonSerializer.SerializeToUtf8Bytes(node, ModelJson.Default.Node), StoredWriter.Write(node, Node.WriteStored));
}
