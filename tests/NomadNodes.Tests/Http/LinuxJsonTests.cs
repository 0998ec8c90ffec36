using System.Text;
using System.Text.Json.Nodes;
using NomadNodes.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http;

public sealed class LinuxJsonTests
{
    [Theory]
    [InlineData("""{"b":[{"z":1,"a":[]},{}],"B":{"y":null,"x":-1.5e+21}}""", """{"B":{"x":-1.5e+21,"y":null},"b":[{"a":[],"z":1},{}]}""")]
    [InlineData("""{"IDs":1,"Id":2,"ID":3,"ID 2":4}""", """{"ID":3,"ID 2":4,"IDs":1,"Id":2}""")]
    [InlineData("""{"ü":"\u003c\"}","a\"":"<é\\"}""", """{"a\"":"<é\\","ü":"\u003c\"}"}""")]
    [InlineData("{\"Index\":1,\"Events\":[]}\n", "{\"Events\":[],\"Index\":1}\n")]
    [InlineData("""{"LastContact":{"use":"b","a":2}}""", """{"LastContact":{"a":2,"use":"b"}}""")]
    public void Members_AreSortedByTheirBytes_AndValuesStay(string json, string expected) => Assert.Equal(expected, Convert(json));

    [Theory]
    [InlineData("""[{"Address":"","Attributes":null,"NodeResources":null,"ReservedResources":null}]""", """[{"Address":""}]""")]
    [InlineData("""{"PreemptedAllocs":[{"JobType":"","AllocatedResources":null}]}""", """{"PreemptedAllocs":[{"JobType":""}]}""")]
    [InlineData("""[{"Meta":null,"JobSummary":null}]""", """[{"JobSummary":null}]""")]
    [InlineData("""{"p":{"PluginID":"p","NodeInfo":null,"ControllerInfo":null}}""", """{"p":{"PluginID":"p"}}""")]
    [InlineData("""{"Path":"a","Lock":null,"Items":null}""", """{"Path":"a"}""")]
    public void NineNulls_AreLeftOut(string json, string expected) => Assert.Equal(expected, Convert(json));

    [Theory]
    [InlineData("null")]
    [InlineData("7")]
    [InlineData("\"127.0.0.1:4647\"")]
    [InlineData("""{"Attributes":null,"HTTPAddr":"","Meta":null,"NodeResources":null}""")]
    [InlineData("""{"Address":"","Attributes":{},"LastDrain":null}""")]
    [InlineData("""{"Config":{"mounts":[{"Items":null,"Lock":null,"Path":"/"}]}}""")]
    [InlineData("""{"Policy":{"Address":"","Attributes":null}}""")]
    [InlineData("""{"Meta":{"JobSummary":"","Meta":null}}""")]
    [InlineData("""{"Dynamic":{"Lock":null,"Path":"/"}}""")]
    [InlineData("""{"Token":{"ExpirationTTL":"","AccessorID":"a"}}""")]
    [InlineData("""{"MaxTokenTTL":"1h0m0s","Config":{"ExpirationLeeway":"","BoundIssuer":null}}""")]
    public void OtherNulls_AndTheOrderOfSomeRecords_Stay(string json) => Assert.Equal(json, Convert(json));

    [Fact]
    public void RandomValues_KeepTheirContent_InAnyPieces()
    {
        var random = new Random(1);
        for (var round = 0; round < 200; round++)
        {
            var items = Enumerable.Range(0, random.Next(4)).Select(_ => RandomJson(random, depth: 4)).ToList();
            using var converted = new PooledBuffer();

            LinuxJson.Write(new ListBody([.. items.Select(item => new ReadOnlyMemory<byte>(Encoding.UTF8.GetBytes(item)))]), converted);

            var text = string.Concat(Enumerable.Range(0, converted.Count).Select(piece => Encoding.UTF8.GetString(converted[piece].Span)));
            Assert.Equal(SortedJson.Of(JsonNode.Parse($"[{string.Join(',', items)}]"))!.ToJsonString(), text);
        }
    }

    private static string RandomJson(Random random, int depth)
    {
        var names = Enumerable.Range(0, random.Next(6)).Select(_ => random.GetString("aB_", random.Next(4))).Distinct().ToList();
        return random.Next(depth == 0 ? 3 : 7) switch
        {
            0 => "null",
            1 => $"{random.Next()}",
            2 => $"\"{random.GetString("{}[],:x", random.Next(300))}\"",
            3 => $"[{string.Join(',', names.Select(_ => RandomJson(random, depth - 1)))}]",
            _ => $"{{{string.Join(',', names.Select(name => $"\"{name}\":{RandomJson(random, depth - 1)}"))}}}",
        };
    }

    private static string Convert(string json) => Encoding.UTF8.GetString(LinuxJson.Of(Encoding.UTF8.GetBytes(json)).Span);
}
