using System.Text;
using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Model.Json;

/// <summary>The generated readers and writers, against the serializer.</summary>
public sealed class StoredReaderTests
{
    private const string Id = "00000000-0000-4000-8000-000000000000";

    [Fact]
    public void EveryMember_OfEveryRecord_IsWrittenAndRead()
    {
        // Metadata that was set at run time is rare, so the reader leaves it to the serializer.
        AssertReads(Schemas.Nodes, Node.ReadStored, node => node with { DynamicMeta = null, HiddenMeta = null });
        AssertReads(Schemas.NodePools, NodePool.ReadStored);
        AssertReads(Schemas.Jobs, Job.ReadStored);
        AssertReads(Schemas.JobSummaries, JobSummary.ReadStored);
        AssertReads(Schemas.Allocs, Allocation.ReadStored);
        AssertReads(Schemas.Evals, Evaluation.ReadStored);
        AssertReads(Schemas.Deployments, Deployment.ReadStored);
        AssertReads(Schemas.Namespaces, Namespace.ReadStored);
        AssertReads(Schemas.AclTokens, ACLToken.ReadStored);
        AssertReads(Schemas.AclRoles, ACLRole.ReadStored);
        AssertReads(Schemas.SchedulerConfig, OperatorSchedulerConfiguration.ReadStored);
        AssertReads(Schemas.Services, ServiceRegistration.ReadStored);
    }

    [Theory]
    [InlineData("""{"id":"A"}""")]
    [InlineData("""{"Name":"A","ID":"B"}""")]
    [InlineData("""{"ID":"A","Unknown":1}""")]
    [InlineData("""{ "ID": "A" }""")]
    [InlineData("""{"ID":"A"} """)]
    [InlineData("""{"ID":"A","Events":[null]}""")]
    [InlineData("""{"ID":"A","Meta":{"k":"1","k":"2"}}""")]
    [InlineData("""{"ID":"A","CreateIndex":-1}""")]
    [InlineData("""{"ID":"A","StatusUpdatedAt":1.5}""")]
    [InlineData("""{"ID":"A\ud800"}""")]
    [InlineData("""{"ID":"A""")]
    [InlineData("null")]
    [InlineData("")]
    public void Read_LeavesOtherForms_ToTheSerializer(string document) =>
        Assert.Null(StoredReader.Read(Encoding.UTF8.GetBytes(document), Node.ReadStored));

    [Theory]
    [InlineData("a\nb\u0001")]
    [InlineData("é\\\"😀")]
    [InlineData("+<&>'`")]
    [InlineData("")]
    public void Read_ReturnsTheText_ThatWasWritten(string text)
    {
        var node = new Node { ID = Id, Name = text, Meta = new Dictionary<string, string> { [text] = text } };

        var read = StoredReader.Read(Schemas.Nodes.Serialize(node), Node.ReadStored)!;

        Assert.Equal((text, text), (read.Name, read.Meta![text]));
    }

    [Fact]
    public void Read_ReturnsEachMap_AmongSimilarOnes()
    {
        string[] texts = ["", "a", "ab", "b", "é", "\"", "\\", "\",\"", "}"];
        var random = new Random(20);
        for (var i = 0; i < 3000; i++)
        {
            // The maps begin alike. Most have the same keys, and a few other values.
            var map = Enumerable.Range(0, random.Next(10) == 0 ? random.Next(10, 14) : 12).ToDictionary(
                place => $"attribute.of.similar.maps.{place}{(random.Next(100) == 0 ? "x" : "")}",
                _ => random.Next(5) == 0 ? texts[random.Next(texts.Length)] : "a");
            var document = Schemas.Nodes.Serialize(new Node { Attributes = map, NodePool = "after" });

            var read = StoredReader.Read(document, Node.ReadStored)!;

            Assert.Equal([.. map], read.Attributes!.ToList());
            Assert.Equal("after", read.NodePool);
            Assert.Null(StoredReader.Read(document.AsMemory(0, random.Next(document.Length)), Node.ReadStored));
        }
    }

    [Fact]
    public void Read_NoticesAnUnusualCharacter_AtEveryPlaceOfAText()
    {
        const string Plain = "a plain text, ~ 3 words";
        static Node? Read(string name) => StoredReader.Read(Encoding.UTF8.GetBytes($$"""{"Name":"{{name}}"}"""), Node.ReadStored);

        Assert.All(Enumerable.Range(0, Plain.Length + 1), place =>
        {
            Assert.Equal(Plain.Insert(place, "é"), Read(Plain.Insert(place, "é"))!.Name);
            Assert.Null(Read(Plain.Insert(place, "\0")));
            Assert.Null(Read(Plain.Insert(place, "\u001f")));
        });
    }

    [Fact]
    public void Read_ReturnsOneObject_ForWhatDocumentsHaveInCommon()
    {
        var cores = new Topology { Cores = [.. Enumerable.Range(0, 8).Select(i => new Core { ID = (ushort)i, MaxSpeed = 4321 })] };
        var documents = Enumerable.Range(0, 2).Select(i => Schemas.Nodes.Serialize(new Node
        {
            Name = $"node-{i}",
            Attributes = new Dictionary<string, string> { ["os.name"] = "plan 9" },
            NodeResources = new NodeResources { Processors = new NodeProcessorResources { Topology = cores } },
        }));

        AssertShared(() => documents.Select(document => StoredReader.Read(document, Node.ReadStored)!).ToList() is [var one, var other]
            && ReferenceEquals(one.NodeResources!.Processors, other.NodeResources!.Processors)
            && ReferenceEquals(one.Attributes!["os.name"], other.Attributes!["os.name"]));
    }

    [Fact]
    public void Read_ReturnsOneObject_ForAShortValue_AndNeverASimilarOne()
    {
        static NodeReservedResources Read(long memory)
        {
            var node = new Node { ReservedResources = new() { Memory = new() { MemoryMB = memory } } };
            return StoredReader.Read(Schemas.Nodes.Serialize(node), Node.ReadStored)!.ReservedResources!;
        }

        AssertShared(() => ReferenceEquals(Read(12), Read(12)));
        // The cache has fewer places than these values.
        Assert.All(Enumerable.Range(0, 2000), memory => Assert.Equal(memory, Read(memory).Memory.MemoryMB));
    }

    [Fact]
    public void Read_ReturnsListsAndMaps_OfEveryLength() => Assert.All(Enumerable.Range(0, 140), length =>
    {
        var texts = Enumerable.Range(0, length).Select(i => $"{length}.{i}").ToList();
        var job = new Job { Datacenters = texts, Meta = texts.ToDictionary(text => text, text => text + "!") };

        var read = StoredReader.Read(Schemas.Jobs.Serialize(job), Job.ReadStored)!;

        Assert.Equal(texts, read.Datacenters);
        Assert.Equal([.. job.Meta], read.Meta!.ToList());
    });

    // Servers of other tests empty the caches when they have loaded their state, so one of several tries must do.
    private static void AssertShared(Func<bool> isShared) => Assert.Contains(Enumerable.Range(0, 20), _ => isShared());

    private static void AssertReads<TKey, T>(TableSchema<TKey, T> schema, StoredRead<T> read, Func<T, T>? simplify = null)
        where TKey : struct, IComparable<TKey>
        where T : class
    {
        var filled = (T)FilledRecord.Of(typeof(T));
        var document = JsonSerializer.SerializeToUtf8Bytes(filled, typeof(T), ModelJson.Default);
        Assert.Equal(Encoding.UTF8.GetString(document), Encoding.UTF8.GetString(schema.Serialize(filled)));
        var empty = Activator.CreateInstance<T>();
        Assert.Equal(JsonSerializer.Serialize(empty, typeof(T), ModelJson.Default), Encoding.UTF8.GetString(schema.Serialize(empty)));

        Assert.Equal(Encoding.UTF8.GetString(document), Encoding.UTF8.GetString(schema.Serialize(schema.Deserialize(document))));
        var simple = schema.Serialize(simplify is null ? filled : simplify(filled));
        Assert.Equal(Encoding.UTF8.GetString(simple), Encoding.UTF8.GetString(schema.Serialize(StoredReader.Read(simple, read)!)));
    }
}
