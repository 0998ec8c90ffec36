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

    [Theory]
    [InlineData("2026-01-02T03:04:05.5Z")]
    [InlineData("2026-01-02T03:04:05+01:00")]
    public void Times_AreWrittenAsByTheSerializer(string text)
    {
        Assert.True(Timestamp.TryParse(text, out var time));

        AssertAsSerialized(new Node { Events = [new NodeEvent { Timestamp = time }] });
    }

    [Fact]
    public void Value_IsRejected_IfItsDocumentIsTooDeepToBeRead()
    {
        Assert.Throws<InvalidOperationException>(() => WriteInList(depth: 64));
        Assert.Equal(1, JsonSerializer.Deserialize<JsonElement>(WriteInList(depth: 63)).GetArrayLength());

        static byte[] WriteInList(int depth) => StoredWriter.Write(
            JsonSerializer.Deserialize<JsonElement>(new string('[', depth) + new string(']', depth)),
            static (writer, value) => writer.PutList([value], static (writer, value) => writer.Put(value)));
    }

    private static void AssertAsSerialized(Node node) =>
        Assert.Equal(JsonSerializer.SerializeToUtf8Bytes(node, ModelJson.Default.Node), StoredWriter.Write(node, Node.WriteStored));
}
