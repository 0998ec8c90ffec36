using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Model;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Model.Json;

/// <summary>Compares the generated readers with the serializer, which writes the stored form.</summary>
public sealed class StoredReaderTests
{
    public static TheoryData<string> Tables => [.. Schemas.All.Select(schema => schema.StorageName)];

    [Theory]
    [MemberData(nameof(Tables))]
    public void EveryMember_IsRead_InAnyOrderCaseAndSpacing(string table)
    {
        var schema = Schemas.All.Single(schema => schema.StorageName == table);

        typeof(StoredReaderTests).GetMethod(nameof(AssertReadsEveryMember), BindingFlags.NonPublic | BindingFlags.Static)!
            .MakeGenericMethod(schema.GetType().GenericTypeArguments)
            .Invoke(null, BindingFlags.DoNotWrapExceptions, null, [schema], null);
    }

    [Theory]
    [InlineData("""{"id":"A"}""")]
    [InlineData("""{"\u0049D":"A"}""")]
    [InlineData("""{"Name":"A","ID":"B","Name":"C"}""")]
    [InlineData("""{"Unknown":{"a":[1,"}",null]},"ID":"A","Other":1.5,"Last":2}""")]
    [InlineData(""" { "ID" : "A" , "Events" : [ ] , "Meta" : { } } """)]
    [InlineData("""{"ID":null,"Events":[null],"Drivers":{"a":null},"NodeResources":{"Cpu":null}}""")]
    [InlineData("""{"Meta":{"k":"1","l":null,"k":"2"},"DynamicMeta":{"k":"2","l":null}}""")]
    [InlineData("""{"Status":"READY","SchedulingEligibility":"other"}""")]
    [InlineData("""{"StatusUpdatedAt":-9223372036854775808,"ModifyIndex":18446744073709551615}""")]
    [InlineData("""{"Events":[{"Timestamp":null},{"Timestamp":"2026-01-02T03:04:05\u002B01:00"}]}""")]
    public void UnusualDocument_IsReadAsByTheSerializer(string document) => AssertAsSerializer(document, Node.ReadStored);

    [Theory]
    [InlineData("""{"Services":[{"portLabel":"http","Checks":[{"Interval":5}]}],"Volumes":{"a.b":{"Type":"host"}},"Scaling":{"Max":3}}""")]
    [InlineData("""{"Services":[null,7,{"Name":"web","Tags":["a",null,1,"b"],"Checks":[{"Interval":"10s","Timeout":2},null]}]}""")]
    [InlineData("""{"Volumes":{"a":{"Type":"host","PerAlloc":"no"},"b":[],"c":null},"Scaling":7,"Name":"after"}""")]
    [InlineData("""{"Scaling":{"Min":1.5,"Max":null,"Policy":{"a":1e400},"Enabled":true},"Services":{}}""")]
    [InlineData("""{"Tasks":[{"Templates":[{"Uid":"root","Gid":5,"Wait":{"Min":"1s"}}],"Name":"after"}]}""")]
    public void SentBlock_LosesOnlyValuesOfAWrongType_AsWithTheSerializer(string group) =>
        AssertAsSerializer($$"""{"ID":"web","TaskGroups":[{{group}}]}""", Job.ReadStored);

    [Theory]
    [InlineData("""{"ID":7}""", "$.ID")]
    [InlineData("""{"ID":"A\ud800"}""", "$.ID")]
    [InlineData("""{"Attributes":{"a":"","b":1}}""", "$.Attributes.b")]
    [InlineData("""{"Meta":[]}""", "$.Meta")]
    [InlineData("""{"CreateIndex":-1}""", "$.CreateIndex")]
    [InlineData("""{"CreateIndex":null}""", "$.CreateIndex")]
    [InlineData("""{"StatusUpdatedAt":1.5}""", "$.StatusUpdatedAt")]
    [InlineData("""{"NodeResources":{"Cpu":{"TotalCpuCores":65536}}}""", "$.NodeResources.Cpu.TotalCpuCores")]
    [InlineData("""{"Events":[{},{"Details":{}},{"Timestamp":"yesterday"}]}""", "$.Events[2].Timestamp")]
    [InlineData("[]", "$")]
    public void ValueOfAWrongType_IsNamedByItsPath(string document, string path) =>
        Assert.Contains($" {path} ", Assert.Throws<JsonException>(() => ReadNode(document)).Message, StringComparison.Ordinal);

    [Fact]
    public void WrongTypes_AreErrorsAgain_AfterASentBlock() =>
        Assert.Throws<JsonException>(() => Read("""{"TaskGroups":[{"Scaling":7,"Count":"1"}]}""", Job.ReadStored));

    [Theory]
    [InlineData("""{"ID":"A",}""")]
    [InlineData("""{,"ID":"A"}""")]
    [InlineData("""{"ID":"A""Name":"B"}""")]
    [InlineData("""{"ID""A"}""")]
    [InlineData("""{"Events":[{},]}""")]
    [InlineData("""{"Events":[{}}}""")]
    [InlineData("""{"Unknown":tru}""")]
    [InlineData("""{"ID":nullx}""")]
    [InlineData("{}{}")]
    [InlineData("null")]
    [InlineData("")]
    public void InvalidJson_IsRejected(string document) => Assert.ThrowsAny<JsonException>(() => ReadNode(document));

    [Fact]
    public void Document_IsRejected_WhereverItIsCutOff()
    {
        var document = Write(FilledRecord.Of(typeof(Node)));

        Assert.All(Enumerable.Range(0, document.Length), length => Assert.ThrowsAny<JsonException>(() => ReadNode(document[..length])));
    }

    [Theory]
    [InlineData("a\nb\u0001")]
    [InlineData("é\\\"😀")]
    [InlineData("+<&>'`")]
    [InlineData("")]
    public void Read_ReturnsTheText_ThatWasWritten(string text)
    {
        var read = ReadNode(Write(new Node { Name = text, Meta = new Dictionary<string, string> { [text] = text } }));

        Assert.Equal((text, text), (read.Name, read.Meta![text]));
    }

    [Fact]
    public void Read_NoticesAnUnusualCharacter_AtEveryPlaceOfAText()
    {
        const string Plain = "a plain text, ~ 3 words";
        static Node Named(string name) => ReadNode($$"""{"Name":"{{name}}"}""");

        Assert.All(Enumerable.Range(0, Plain.Length + 1), place =>
        {
            Assert.Equal(Plain.Insert(place, "é"), Named(Plain.Insert(place, "é")).Name);
            Assert.ThrowsAny<JsonException>(() => Named(Plain.Insert(place, "\0")));
            Assert.ThrowsAny<JsonException>(() => Named(Plain.Insert(place, "\u001f")));
        });
    }

    [Fact]
    public void Read_ReturnsOneObject_ForEqualValues_AndNeverASimilarOne()
    {
        var shared = new SharedValues();
        NodeReservedResources Reserved(long memory) =>
            Read(Write(new Node { ReservedResources = new() { Memory = new() { MemoryMB = memory } } }), Node.ReadStored, shared)
                .ReservedResources!;

        Assert.Same(Reserved(12), Reserved(12));
        // The cache has fewer places than these values.
        Assert.All(Enumerable.Range(0, 2000), memory => Assert.Equal(memory, Reserved(memory).Memory.MemoryMB));
    }

    [Fact]
    public void Read_ReturnsListsAndMaps_OfEveryLength() => Assert.All(Enumerable.Range(0, 140), length =>
    {
        var texts = Enumerable.Range(0, length).Select(i => $"{length}.{i}").ToList();
        var job = new Job { Datacenters = texts, Meta = texts.ToDictionary(text => text, text => text + "!") };

        var read = Read(Write(job), Job.ReadStored);

        Assert.Equal(texts, read.Datacenters);
        Assert.Equal([.. job.Meta], read.Meta!.ToList());
    });

    private static string Write(object record) => JsonSerializer.Serialize(record, record.GetType(), ModelJson.Default);

    private static Node ReadNode(string document) => Read(document, Node.ReadStored);

    private static T Read<T>(string document, StoredRead<T> read, SharedValues? shared = null)
        where T : class => StoredReader.Read(Encoding.UTF8.GetBytes(document), read, shared ?? new SharedValues());

    private static void AssertAsSerializer<T>(string document, StoredRead<T> read)
        where T : class =>
        Assert.Equal(Write(JsonSerializer.Deserialize(document, typeof(T), ModelJson.Default)!), Write(Read(document, read)));

    private static void AssertReadsEveryMember<TKey, T>(TableSchema<TKey, T> schema)
        where TKey : struct, IComparable<TKey>
        where T : class
    {
        var document = Write(FilledRecord.Of(typeof(T)));

        Assert.Equal(document, Write(Read(document, schema.ReadStored)));
        AssertAsSerializer(Rearranged(JsonNode.Parse(document))!.ToJsonString(new() { WriteIndented = true }), schema.ReadStored);
        AssertAsSerializer(Write(Activator.CreateInstance<T>()), schema.ReadStored);
        AssertAsSerializer("{}", schema.ReadStored);
        foreach (var end in new[] { "MinValue", "MaxValue" })
        {
            var extreme = Write(FilledRecord.Of(typeof(T), type => ExtremeOf(type, end)));
            Assert.Equal(extreme, Write(Read(extreme, schema.ReadStored)));
        }
    }

    private static object? ExtremeOf(Type type, string end) =>
        type == typeof(string) ? end == "MinValue" ? "" : "\0\u001f\"\\\u2028\uffff😀" + new string('x', 300)
        : type == typeof(Timestamp)
            ? Timestamp.TryParse(end == "MinValue" ? "0001-01-01T00:00:00+23:59" : "9999-12-31T23:59:59.999999999-23:59", out var time)
                ? time
                : throw new FormatException()
        : type.IsPrimitive ? type.GetField(end)?.GetValue(null)
        : null;

    /// <summary>Reverses the members of each object, and writes their names in upper case.</summary>
    private static JsonNode? Rearranged(JsonNode? node) => node switch
    {
        JsonObject members => new JsonObject(
            members.Reverse().Select(member => KeyValuePair.Create(member.Key.ToUpperInvariant(), Rearranged(member.Value)))),
        // A null in a list of a sent block is left out only by the serializer, even in a value of any type.
        JsonArray list => new JsonArray([.. list.OfType<JsonNode>().Select(Rearranged)]),
        _ => node?.DeepClone(),
    };
}
