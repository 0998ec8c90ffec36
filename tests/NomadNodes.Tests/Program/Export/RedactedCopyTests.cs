using System.Text.Json;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Program.Export.Copies;
using static NomadNodes.Tests.Support.ManualCluster;

namespace NomadNodes.Tests.Program.Export;

/// <summary>An export lacks the secrets of commands and metadata, and its copy still behaves like the original.</summary>
public sealed class RedactedCopyTests : IAsyncLifetime
{
    private const string Cluster = """
        {"NodePools": [{"Name": "gpu", "Meta": {"api_token": "hush", "owner": "ml"}}],
         "Namespaces": [{"Name": "shop", "Description": "See https://nomad.example", "Meta": {"password": "hush"}}],
         "Fill": true,
         "Nodes": [
           {"Name": "a", "Status": "ready", "Meta": {"rack": "r1", "zone_key": "east", "db_password": "hush", "proxy": "http://me:hush@a"}},
           {"Name": "b", "Status": "ready", "Meta": {"zone_key": "east", "ipmi_pass": "hush", "db": "Server=db;Pwd=hush"}},
           {"Name": "c", "Status": "ready", "Meta": {"zone_key": "west"}}]}
        """;

    private const string Job = """
        {"Job": {"ID": "web", "Constraints": [{"LTarget": "${meta.zone_key}", "Operand": "=", "RTarget": "east"}],
         "TaskGroups": [{"Name": "g", "Count": 2, "Constraints": [{"Operand": "distinct_hosts"}],
          "Networks": [{"Mode": "host", "CNI": {"Args": {"a": "hush"}}}], "Tasks": [{
           "Name": "t", "Driver": "docker", "Env": {"PASSWORD": "${meta.db_password}"},
           "Config": {"image": "nginx", "command": "run hush", "args": ["--password=hush"], "entrypoint": ["db", "-phush"]},
           "Actions": [{"Name": "dump", "Command": "dump hush", "Args": ["hush"]}],
           "Templates": [{"EmbeddedTmpl": "x", "DestPath": "local/x", "ChangeMode": "script",
                          "ChangeScript": {"Command": "reload hush", "Args": ["hush"]}}],
           "Services": [{"Name": "s",
             "Tags": ["{\"token\":\"hush\"}", "/hooks/hush", "//me:hush@nomad.example", "$2y$05$hush"], "Checks": [
             {"Name": "c", "Type": "script", "Command": "cli hush", "Args": ["hush"], "Interval": 10000000000, "Timeout": 1000000000}]}]
         }]}]}}
        """;

    private TestServer _server = null!;

    public async ValueTask InitializeAsync()
    {
        _server = await ManualCluster.StartAsync("1.11");
        await LoadAsync(_server, Cluster);
        await _server.SendOkAsync("PUT", "/v1/jobs", Job);
        await AdvanceAsync(_server, "1m");
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Metadata_LosesTheValues_ThatNoJobOfTheSeedRefersTo()
    {
        var (seed, summary) = await ExportAsync(_server);

        Assert.DoesNotContain("hush", seed + summary);
        Assert.Equal(("redacted", "east"), (MetaOfA(seed, "rack"), MetaOfA(seed, "zone_key")));
        Assert.Contains("See https://nomad.example", seed);
        Assert.Contains(
            "--keep KEY[,KEY…] keeps the values of these redacted keys: "
                + "api_token, db, db_password, ipmi_pass, owner, password, proxy, rack.",
            summary);
    }

    [Theory]
    [InlineData("--keep", "rack, owner")]
    [InlineData("--keep=rack", "--keep=owner")]
    public async Task Keep_NamesTheKeysThatStay(string first, string second)
    {
        var (seed, summary) = await ExportAsync(_server, first, second);

        Assert.DoesNotContain("hush", seed + summary);
        Assert.Equal("r1", MetaOfA(seed, "rack"));
        Assert.Contains("\"owner\": \"ml\"", seed);
        Assert.Contains("ipmi_pass, password, proxy.", summary);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("--allocations", true)]
    [InlineData("--allocations --keep-values", true)]
    [InlineData("--allocations false", false)]
    [InlineData("-allocations=false", false)]
    [InlineData("--allocations --nodes-only", false)]
    public async Task Allocations_AreIncluded_OrTheSummaryWarnsOfRehearsals(string options, bool areIncluded)
    {
        var (seed, summary) = await ExportAsync(_server, options.Split(' ', StringSplitOptions.RemoveEmptyEntries));

        Assert.Equal(areIncluded, JsonElement.Parse(seed).TryGetProperty("Allocs", out _));
        Assert.Equal(!areIncluded, summary.Contains("a rehearsal of this copy proves nothing", StringComparison.Ordinal));
    }

    [Fact]
    public async Task MetadataThatWasSetAtRunTime_IsRedacted_WithTheValueThatItHides()
    {
        var node = (await _server.SendOkAsync("GET", "/v1/nodes?filter=Name==a"))[0].GetProperty("ID");
        await _server.SendOkAsync("POST", "/v1/client/metadata", $$"""{"NodeID": "{{node}}", "Meta": {"db_password": "hush too"} }""");

        var (seed, summary) = await ExportAsync(_server);

        Assert.Contains("HiddenMeta", seed);
        Assert.DoesNotContain("hush", seed + summary);
        await LoadAsync(_server, seed);
    }

    [Fact]
    public async Task Allocations_RepeatNoSecretOfTheirJob()
    {
        var (seed, summary) = await ExportAsync(_server);

        Assert.Contains("hush", (await _server.SendOkAsync("GET", "/v1/allocations?resources=true")).GetRawText());
        Assert.Equal(2, JsonElement.Parse(seed).GetProperty("Allocs").GetArrayLength());
        Assert.DoesNotContain("hush", seed + summary);
    }

    [Theory]
    [InlineData("--keep-values", "hush", "east")]
    [InlineData("--nodes-only", "redacted", "redacted")]
    public async Task Option_DecidesWhichMetadataStays(string option, string password, string zone)
    {
        var (seed, _) = await ExportAsync(_server, option);

        Assert.Equal((password, zone), (MetaOfA(seed, "db_password"), MetaOfA(seed, "zone_key")));
    }

    [Theory]
    [InlineData("a", false)]
    [InlineData("c", true)]
    public async Task RehearsalOfTheCopy_HasTheSameVerdict(string node, bool passes)
    {
        var original = await RehearseAsync(node);

        await LoadAsync(_server, (await ExportAsync(_server)).Seed);

        Assert.Equal((passes, passes), (original, await RehearseAsync(node)));
        Assert.Equal(["'web' g: 2 running, 0 queued"], await CountsAsync(_server));
    }

    [Theory]
    [InlineData("Name == a")]
    [InlineData("Meta.zone_key == west")]
    [InlineData("Meta.zone_key == east or ipmi_pass in Meta")]
    public async Task RehearsalOfTheCopy_HasTheSameReport_AsWithAllValues(string filter)
    {
        await _server.SendOkAsync("PUT", "/v1/jobs", """
            {"Job": {"ID": "report", "Type": "batch",
             "Constraints": [{"LTarget": "${meta.proxy}", "Operand": "=", "RTarget": "http://me:hush@a"}],
             "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker",
               "Config": {"run_for": "20m", "kill_after": "3s", "exit_code": 1, "hostname": "hush"}}]}]}}
            """);
        await AdvanceAsync(_server, "1m");
        var (whole, _) = await ExportAsync(_server, "--keep-values");
        var (redacted, _) = await ExportAsync(_server);

        Assert.Contains("'report' g: 1 running, 0 queued", await CountsAsync(_server));
        Assert.Equal(await ReportOfAsync(whole), await ReportOfAsync(redacted));

        async Task<string> ReportOfAsync(string seed)
        {
            await using var copy = await ManualCluster.StartAsync("1.11");
            await LoadAsync(copy, seed);
            return (await copy.SendOkAsync("POST", "/_emulator/rehearse", $$"""{"Filter": "{{filter}}", "Runs": 2}""")).GetRawText();
        }
    }

    private static string? MetaOfA(string seed, string key) =>
        JsonElement.Parse(seed).GetProperty("Nodes")[0].GetProperty("Meta").GetProperty(key).GetString();

    private async Task<bool> RehearseAsync(string node) =>
        (await _server.SendOkAsync("POST", "/_emulator/rehearse", $$"""{"Filter": "Name == {{node}}"}"""))
            .GetProperty("Passed").GetBoolean();
}
