using System.Net;
using System.Text.Json;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;
using NomadNodes.SeedSchema;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>The published schema, against what reads seeds and against the seeds there are.</summary>
public sealed class SeedSchemaTests : ServerTest
{
    private static readonly string File = Repository.PathOf("src", "NomadNodes", "Seeds", "seed.schema.json");

    private static readonly SchemaCheck Schema = new(JsonSerializer.Deserialize<JsonElement>(System.IO.File.ReadAllText(File)));

    public static TheoryData<string> Seeds() =>
    [
        .. Directory.EnumerateFiles(Repository.PathOf("src", "NomadNodes", "Seeds"), "*.json")
            .Concat(SamplesIn(Repository.PathOf("samples")))
            .Where(path => path != File)
            .Select(path => Path.GetRelativePath(Repository.Root, path)),
    ];

    [Fact]
    public void Schema_SaysWhatTheReaderTakes() => Assert.True(
        SeedSchemaMaker.Make() == System.IO.File.ReadAllText(File),
        $"What reads seeds has changed, and the schema has not. Run: {SeedSchemaMaker.Command}");

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Seed_Fits_AndIsTaken(string path)
    {
        var json = System.IO.File.ReadAllBytes(Repository.PathOf(path));
        var errors = new DocumentErrors();

        Assert.Empty(Schema.Validate(JsonSerializer.Deserialize<JsonElement>(json)));
        Assert.NotNull(StateDocumentReader.Read(json, JobLimits.Default, errors));
        Assert.Empty(errors);
        Assert.Empty(errors.Warnings);
    }

    [Fact]
    public async Task ExportedState_Fits()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "demo", "Acl": true}""");
        await Server.SendOkAsync("PUT", "/v1/acl/bootstrap");

        Assert.Empty(Schema.Validate(await Server.SendOkAsync("GET", "/_emulator/state")));
    }

    [Theory]
    [InlineData("""{"$schema": "seed.schema.json"}""")]
    [InlineData(
        """{"Nodes": null, "Jobs": [{"ID": "a", "TaskGroups": [{"Name": "g","""
        + """ "Tasks": [{"Name": "t", "Driver": "d", "Config": {"any": ["thing"]}}]}]}]}""")]
    [InlineData("""{"Nodes": [{"Name": "a", "Status": null, "Newer": 1}]}""")]
    public async Task WhatFits_IsTaken(string seed)
    {
        Assert.Empty(Schema.Validate(JsonSerializer.Deserialize<JsonElement>(seed)));
        await Server.SendOkAsync("PUT", "/_emulator/state", seed);
    }

    [Theory]
    [InlineData("[1]", "$ is no \"object\"")]
    [InlineData("""{"Node": []}""", "$.Node is not known")]
    [InlineData("""{"Nodes": {}}""", "$.Nodes is no [\"array\",\"null\"]")]
    [InlineData(
        """{"Nodes": [{"Status": "up"}]}""",
        "$.Nodes[0].Status is none of [\"\",\"initializing\",\"ready\",\"down\",\"disconnected\",null]")]
    [InlineData("""{"Nodes": [{"Attributes": {"a": 1}}]}""", "$.Nodes[0].Attributes.a is no [\"string\",\"null\"]")]
    [InlineData(
        """{"Nodes": [{"NodeResources": {"Memory": {"MemoryMB": 1.5}}}]}""",
        "$.Nodes[0].NodeResources.Memory.MemoryMB is no [\"integer\",\"null\"]")]
    [InlineData("""{"Jobs": [{"ID": 1}]}""", "$.Jobs[0].ID is no [\"string\",\"null\"]")]
    [InlineData("""{"ACL": {"Tokens": [{"Type": "root"}]}}""", "$.ACL.Tokens[0].Type is none of [\"client\",\"management\",null]")]
    public async Task WhatDoesNotFit_IsRejected(string seed, string error)
    {
        Assert.Contains(
            error,
            Schema.Validate(JsonSerializer.Deserialize<JsonElement>(seed))
                .Select(one => one.Replace(" ", "", StringComparison.Ordinal))
                .Select(Spaced));
        await Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/state", seed);
    }

    [Fact]
    public async Task Schema_IsServed() =>
        Assert.Equal(
            (HttpStatusCode.OK, await System.IO.File.ReadAllTextAsync(File)),
            await Server.SendAsync("GET", "/_emulator/schema/seed.json"));

    private static IEnumerable<string> SamplesIn(string folder) => Directory.Exists(folder)
        ? Directory.EnumerateFiles(folder, "*.json", SearchOption.AllDirectories).Where(path =>
            Path.GetDirectoryName(path)!.EndsWith("seeds", StringComparison.Ordinal) || Path.GetFileName(path) == "seed.json")
        : [];

    // The file has several lines, and so do the values that an error quotes.
    private static string Spaced(string error) =>
        error.Replace("\n", "", StringComparison.Ordinal).Replace("isnoneof", " is none of ", StringComparison.Ordinal)
            .Replace("isnotknown", " is not known", StringComparison.Ordinal).Replace("isno", " is no ", StringComparison.Ordinal);
}
