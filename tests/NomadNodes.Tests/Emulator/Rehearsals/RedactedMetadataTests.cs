using System.Text.Json;
using NomadNodes.Cli.Rehearse;
using NomadNodes.Tests.Processes;
using NomadNodes.Tests.Program.Export;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator.Rehearsals;

/// <summary>A filter that reads a redacted value could select other nodes than in the real cluster.</summary>
public sealed class RedactedMetadataTests : IAsyncLifetime
{
    private const string Cluster = """
        {"Fill": true, "Nodes": [
          {"Name": "a", "Status": "ready", "Meta": {"rack": "r1", "state": "pii-redacted", "unique.host_key": "k"},
           "Attributes": {"platform.gce.attr.role": "web"}},
          {"Name": "b", "Status": "ready", "Meta": {"shard_key": "eu", "proxy": "http://me:abc@nomad.example"}}]}
        """;

    private TestServer _server = null!;

    public async ValueTask InitializeAsync()
    {
        _server = await ManualCluster.StartAsync();
        await Copies.LoadAsync(_server, Cluster);
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData("Name == a or Meta.shard_key == eu", "'shard_key'")]
    [InlineData("Meta.shard_key == eu", "'shard_key'")]
    [InlineData("Meta.shard_key != eu", "'shard_key'")]
    [InlineData(""" "/Meta/unique.host_key" matches k""", "'unique.host_key'")]
    [InlineData("abc in Meta.proxy", "'proxy'")]
    [InlineData("any Meta as _, value { value == eu }", "'proxy', 'shard_key', 'unique.host_key'")]
    [InlineData(""" "/Attributes/platform.gce.attr.role" == web""", "'platform.gce.attr.role'")]
    [InlineData("""ComputedClass != "v1:1" """, "'platform.gce.attr.role', 'proxy', 'shard_key'")]
    public async Task Endpoint_RejectsAFilter_ThatReadsARedactedValue(string filter, string keys)
    {
        using var body = new StringContent(await LoadCopyAsync(filter));

        using var response = await _server.Client.PostAsync(new Uri("/_emulator/rehearse", UriKind.Relative), body);

        var error = await response.Content.ReadAsStringAsync();
        Assert.Equal(400, (int)response.StatusCode);
        Assert.Contains($"Filter: reads redacted metadata ({keys})", error, StringComparison.Ordinal);
        Assert.Contains("with --keep ", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Meta.rack == r1")]
    [InlineData(""" Meta.state == "pii-redacted" """)]
    [InlineData("shard_key in Meta")]
    [InlineData("Meta.shard_key is not empty")]
    public async Task Endpoint_AcceptsAFilter_ThatSelectsTheSameNodes(string filter)
    {
        var report = await _server.SendOkAsync("POST", "/_emulator/rehearse", await LoadCopyAsync(filter));

        Assert.Equal(1, report.GetProperty("Nodes").GetInt32());
    }

    [Fact]
    public async Task Command_NamesTheKeyAndTheFlag_WithWhichItPasses()
    {
        var (code, errors) = await RehearseAsync();

        Assert.Equal(1, code);
        Assert.Matches("'shard_key'.* --keep shard_key,", errors);
        Assert.Equal((0, ""), await RehearseAsync("--keep", "shard_key"));
    }

    /// <returns>The body of a rehearsal.</returns>
    private async Task<string> LoadCopyAsync(string filter)
    {
        await Copies.LoadAsync(_server, (await Copies.ExportAsync(_server, "--keep", "rack,state")).Seed);
        return JsonSerializer.Serialize(new { Filter = filter, Runs = 1 });
    }

    private async Task<(int Code, string Errors)> RehearseAsync(params string[] flagsOfExport)
    {
        using var directory = new AgentDirectory();
        using var errors = new StringWriter();
        var file = Path.Combine(directory.Path, "seed.json");
        await Copies.ExportAsync(_server, ["--output", file, .. flagsOfExport]);
        var code = await RehearseCommand.RunAsync(
            ["--seed", file, "--runs", "1", "--drain", "Name == a or Meta.shard_key == eu"], TextWriter.Null, errors);
        return (code, errors.ToString());
    }
}
