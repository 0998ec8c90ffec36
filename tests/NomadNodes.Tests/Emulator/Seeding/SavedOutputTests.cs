using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Cli.Export;
using NomadNodes.Settings;
using NomadNodes.Tests.Program.Export;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

/// <summary>What people have saved from a real cluster. The folder <c>saved</c> has the output of real agents and their commands.</summary>
public sealed class SavedOutputTests : ServerTest
{
    private const string ByAge = """
        [{"Name": "unknown"}, {"Name": "new", "CreateIndex": 800}, {"Name": "old", "CreateIndex": 6, "Status": "ready"},
         {"Name": "middle", "CreateIndex": 70}]
        """;

    public static TheoryData<string> Versions => ["1.6.3", "1.7.7", "1.9.7", "1.11.3"];

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Nodes_AreASeed_APartOfOne_AndARegistration(string version)
    {
        foreach (var name in (string[])["api-nodes", "api-node", "cli-nodes", "cli-node"])
        {
            var saved = Saved(version, name);
            foreach (var (path, body) in new[] { ("state", saved), ("state", $$"""{"Nodes": {{saved}}}"""), ("nodes", saved) })
            {
                await Server.SendOkAsync("PUT", "/_emulator/state", "{}");

                var response = await Server.SendOkAsync("PUT", "/_emulator/" + path, body);

                Assert.False(response.TryGetProperty("Warnings", out var warnings), $"{name}: {warnings}");
                var node = Assert.Single((await Server.SendOkAsync("GET", "/v1/nodes?resources=true")).EnumerateArray());
                Assert.Equal(("dev-1", "gpu", version), (Text(node, "Name"), Text(node, "NodePool"), Text(node, "Version")));
                Assert.Equal(("ready", "ineligible"), (Text(node, "Status"), Text(node, "SchedulingEligibility")));
                if (name.EndsWith("-node", StringComparison.Ordinal))
                {
                    Assert.Equal(4000, node.GetProperty("NodeResources").GetProperty("Cpu").GetProperty("CpuShares").GetInt32());
                }
            }
        }
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task NodePools_AreASeed_AndAPartOfOne(string version)
    {
        foreach (var saved in (string[])[Saved(version, "api-pools"), Saved(version, "cli-pools")])
        {
            foreach (var body in (string[])[saved, $$"""{"NodePools": {{saved}}}"""])
            {
                var response = await Server.SendOkAsync("PUT", "/_emulator/state", body);

                var pools = await Server.SendOkAsync("GET", "/v1/node/pools");
                Assert.False(response.TryGetProperty("Warnings", out _));
                Assert.Equal(["all", "default", "example", "gpu"], pools.EnumerateArray().Select(pool => Text(pool, "Name")));
                Assert.Equal(1, pools[1].GetProperty("ModifyIndex").GetInt32());
                Assert.Equal("sre", Text(pools[2].GetProperty("Meta"), "owner"));
            }

            Assert.Equal(["The body contains node pools, not nodes. Send it to PUT /_emulator/state."], await ErrorsAsync("nodes", saved));
        }
    }

    [Theory]
    [InlineData("state", "")]
    [InlineData("state", "\r\n// The next one.\r\n")]
    [InlineData("nodes", "\n")]
    public async Task Nodes_CanFollowEachOther(string call, string separator)
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "demo"}""");
        var names = await NamesByAgeAsync();
        var saved = await Task.WhenAll((await Server.SendOkAsync("GET", "/v1/nodes")).EnumerateArray()
            .Select(async node => (await Server.SendAsync("GET", $"/v1/node/{Text(node, "ID")}")).Text));
        await Server.SendOkAsync("PUT", "/_emulator/state", "{}");

        await Server.SendOkAsync("PUT", "/_emulator/" + call, string.Join(separator, saved));

        Assert.Equal(names.Order(), (await NamesByAgeAsync()).Order());
    }

    [Theory]
    [InlineData("JOB")]
    [InlineData("""{"Job": JOB}""")]
    public async Task InspectedJobs_CauseNoWarning_AloneOrJoined(string form)
    {
        var first = form.Replace("JOB", Saved("1.11.3", "cli-job"), StringComparison.Ordinal);
        var second = first.Replace("\"example\"", "\"other\"", StringComparison.Ordinal);

        var alone = await Server.SendOkAsync("PUT", "/_emulator/state", first);
        var joined = await Server.SendOkAsync("PUT", "/_emulator/state", first + second);

        Assert.DoesNotContain("Warnings", $"{alone}{joined}", StringComparison.Ordinal);
        Assert.Equal(["example", "other"], (await Server.SendOkAsync("GET", "/v1/jobs")).EnumerateArray().Select(job => Text(job, "ID")));
    }

    [Fact]
    public async Task DocumentsOfAllKinds_AreOneSeed()
    {
        const string Groups = """ "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}] """;

        await Server.SendOkAsync("PUT", "/_emulator/state", $$"""
            {{Saved("1.11.3", "cli-pools")}}{{Saved("1.11.3", "api-nodes")}}[]
            {"Job": {"ID": "a", {{Groups}} } }{"Job": {"ID": "b", {{Groups}} } }
            {"nodes": [{"Name": "mine"}], "Fill": true}{"Fill": true, "Nodes": null}
            """);

        Assert.Equal(["dev-1", "mine"], await NamesByAgeAsync());
        Assert.Equal(["a", "b"], (await Server.SendOkAsync("GET", "/v1/jobs")).EnumerateArray().Select(job => Text(job, "ID")));
        await Server.SendOkAsync("GET", "/v1/node/pool/example");
    }

    [Theory]
    [InlineData("api-pools")]
    [InlineData("cli-pools")]
    [InlineData("pool.nomad")]
    [InlineData("api-nodes")]
    [InlineData("cli-node")]
    public async Task MemberOfANewerNomad_IsAWarning(string name)
    {
        var saved = JsonNode.Parse(Saved("1.11.3", name))!;
        foreach (var record in saved as JsonArray ?? (IEnumerable<JsonNode?>)[saved])
        {
            record!["Newer"] = 1;
        }

        var response = await Server.SendOkAsync("PUT", "/_emulator/state", saved.ToJsonString());

        Assert.StartsWith(
            $"{(name.Contains("pool", StringComparison.Ordinal) ? "NodePools" : "Nodes")}[0].Newer: is not a known field and was ignored.",
            Assert.Single(response.GetProperty("Warnings").EnumerateArray()).GetString(),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task OwnResponses_AreSeeds()
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Seed": "demo"}""");
        var names = await NamesByAgeAsync();
        var list = (await Server.SendAsync("GET", "/v1/nodes?resources=true&os=true")).Text;

        await Server.SendOkAsync("PUT", "/_emulator/state", list);

        Assert.Equal(names, await NamesByAgeAsync());
    }

    [Fact]
    public async Task PoolFile_InJson_IsASeed()
    {
        await Server.SendOkAsync("PUT", "/_emulator/state", Saved("1.11.3", "pool.nomad").Replace("24h", "90m", StringComparison.Ordinal));

        var pool = await Server.SendOkAsync("GET", "/v1/node/pool/example");
        Assert.Equal(5_400_000_000_000, pool.GetProperty("NodeIdentityTTL").GetInt64());
        Assert.Equal("spread", Text(pool.GetProperty("SchedulerConfiguration"), "SchedulerAlgorithm"));
    }

    [Fact]
    public async Task PoolFile_InHcl_IsASeed_AlsoInTheFolderOfSeeds()
    {
        using var folder = new Storage.StorageDirectory();
        Directory.CreateDirectory(folder.Path);
        await File.WriteAllTextAsync(Path.Combine(folder.Path, "pools.hcl"), """
            # Accelerators.
            node_pool "gpu" {
              description       = "Fast"
              node_identity_ttl = "2h"

              meta {
                owner = "sre"
                racks = 3
              }

              scheduler_config {
                scheduler_algorithm             = "spread"
                memory_oversubscription_enabled = true
              }
            }

            node_pool "edge" {}
            """.ReplaceLineEndings("\r\n"));

        await using var server = await TestServer.StartAsync(settings =>
            settings with { Seed = "pools", Seeds = settings.Seeds with { Directory = folder.Path } });

        await server.SendOkAsync("GET", "/v1/node/pool/edge");
        Assert.Matches(
            """
            "Description":"Fast",.*"Meta":{"owner":"sre","racks":"3"},.*"Name":"gpu","NodeIdentityTTL":7200000000000,
            """ + """
            "SchedulerConfiguration":{"MemoryOversubscriptionEnabled":true,"SchedulerAlgorithm":"spread"}
            """,
            (await server.SendAsync("GET", "/v1/node/pool/gpu")).Text);
    }

    [Theory]
    [InlineData("node_pool \"a\" {\n colour = 1\n}", "colour (line 2): is not known. The names are description, meta, ")]
    [InlineData("node_pool \"a\" {\n meta = 1\n}", "meta (line 2): has the wrong type. Use a block, such as meta { … }.")]
    [InlineData("node_pool \"a\" {\n meta {}\n meta {}\n}", "meta (line 3): is a duplicate.")]
    [InlineData("node_pool {\n}", "node_pool (line 1): is not a node pool with a name.")]
    [InlineData("node_pool \"a\" { # All on one line. }", "The body cannot be read as HCL: ")]
    [InlineData("node_pool \"a b\" {\n}", "NodePools[0].Name: 'a b' is not a valid node pool name.")]
    [InlineData("""[{"Name": "default", "Description": "Mine"}]""", "NodePools[0].Name: 'default' is built in and cannot be changed.")]
    [InlineData("""[{"Name": "gpu"}]""", "The body is neither a seed nor a list of nodes or of node pools.")]
    [InlineData("""[{"ID": "web", "Name": "web", "Type": "service"}]""", "The body is neither a seed nor a list")]
    [InlineData("""[{"Name": "a", "Status": "ready"}, {"Name": "b", "Description": ""}]""", "The body is neither a seed nor a list")]
    [InlineData("// Ours.\nNodes:\n  - Name: hush\n", "The body is not valid JSON (line 2, byte 1).")]
    [InlineData("variable \"hush\" {}\njob \"web\" {\n}\n", "The body is not valid JSON (line 1, byte 1).")]
    [InlineData("""{"Nodes": []} {"Name": "hush"}""", "Document 2 of 2: is neither a seed nor the saved output")]
    [InlineData("""{"Index": 9} {"Nodes": []}""", "Document 1 of 2: is an exported state")]
    [InlineData("""{"Fill": true} {"fill": false}""", "Document 2 of 2: fill has another value in an earlier document.")]
    [InlineData("""{"Nodes": []}{"Nodes": []}Permission denied""", "The body is not valid JSON (line 1, byte 27).")]
    [InlineData("{\"Fill\": nope,\n\"Nodes\": \"hush\"}", "The body is not valid JSON (line 1, byte 11).")]
    public async Task OtherDocuments_GetOneLine_WithoutTheirContent(string body, string start)
    {
        var error = Assert.Single(await ErrorsAsync("state", body));

        Assert.StartsWith(start, error, StringComparison.Ordinal);
        Assert.DoesNotMatch("hush|\n", error);
    }

    [Theory]
    [InlineData("""{"NodeMaxAllocs": "4"}""", "NodeMaxAllocs", "a whole number, such as 64")]
    [InlineData("""{"NodeResources": {"Cpu": {"TotalCpuCores": -1}}}""", "TotalCpuCores", "a whole number from 0 to 65535, such as 64")]
    [InlineData("""{"Drain": "yes"}""", "Drain", "a boolean without quotes, such as true")]
    [InlineData("""{"Meta": {"rack": 7}}""", "Meta", "an object whose values are strings, such as {\"rack\": \"7\"}")]
    [InlineData("""{"Events": {}}""", "Events", "a list, such as [{\"Message\": …}]")]
    [InlineData("""{"Events": [{"Timestamp": 1}]}""", "Timestamp", "a time in the form of RFC 3339, such as \"2026-01-31T12:00:00Z\"")]
    [InlineData("""{"Drivers": {"a.b": {"HealthDescription": 1}}}""", "HealthDescription", "a string in quotes, such as \"web\"")]
    [InlineData("""{"DrainStrategy": {"Deadline": "1d"}}""", "Deadline", "a duration, such as \"1h30m\", or a whole number of nanoseconds")]
    public async Task WrongType_GetsTheRightOne_WithAnExample(string node, string member, string wanted)
    {
        var response = JsonSerializer.Deserialize<JsonElement>((await Server.SendAsync("PUT", "/_emulator/nodes", node)).Text);

        Assert.EndsWith(
            $"{member}: has the wrong type or is out of range. Use {wanted}.",
            Assert.Single(response.GetProperty("Errors").EnumerateArray()).GetString(),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task DurationsOfAJob_CanBeTexts()
    {
        await Server.SendOkAsync("PUT", "/_emulator/state", """
            {"Jobs": [{"ID": "web", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker", "KillTimeout": "7s"}]}]}]}
            """);

        var task = (await Server.SendOkAsync("GET", "/v1/job/web")).GetProperty("TaskGroups")[0].GetProperty("Tasks")[0];
        Assert.Equal(7_000_000_000, task.GetProperty("KillTimeout").GetInt64());
    }

    [Fact]
    public async Task Nodes_KeepTheirOrderOfAge_InARegistration()
    {
        var response = await Server.SendOkAsync("PUT", "/_emulator/nodes", ByAge);

        Assert.Equal(["old", "middle", "new", "unknown"], await NamesByAgeAsync());
        Assert.Equal("unknown", Text(await Server.ReadNodeAsync(Text(response.GetProperty("Nodes")[0], "ID")), "Name"));
    }

    [Fact]
    public async Task Nodes_KeepTheirOrderOfAge_InASeed_AndThroughAnExport()
    {
        await Server.SendOkAsync("PUT", "/_emulator/state", ByAge);
        var seeded = await NamesByAgeAsync();
        using var output = new StringWriter();
        await ExportCommand.RunAsync(["--from", Server.App.Address.ToString()], _ => null, new InstantTimers(), output, TextWriter.Null);

        await Server.SendOkAsync("PUT", "/_emulator/state", output.ToString());

        Assert.Equal(["old", "middle", "new", "unknown"], seeded);
        Assert.Equal(seeded, await NamesByAgeAsync());
    }

    [Theory]
    [InlineData("")]
    [InlineData(""", "TaskStates": {"t": {"State": "running", "StartedAt": "2021-04-05T21:40:49Z"}}""")]
    public async Task RunningBatchAllocation_RunsFromTheImportOn(string states)
    {
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Clock = new ClockSettings { Mode = ClockMode.Manual },
            Simulation = settings.Simulation with { BatchDuration = TimeSpan.FromHours(1) },
        });
        await server.SendOkAsync("PUT", "/_emulator/state", $$"""
            {"Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "ready"}], "Fill": true,
             "Jobs": [{"ID": "report", "Type": "batch", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}],
             "Allocs": [{"JobID": "report", "NodeID": "{{TestServer.NodeId}}", "ClientStatus": "running",
              "CreateTime": 1617658848000000000{{states}}}]}
            """);

        foreach (var (by, status) in new[] { ("59m", "running"), ("2m", "complete") })
        {
            await server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{by}}"}""");
            Assert.Equal(status, Text((await server.SendOkAsync("GET", "/v1/allocations"))[0], "ClientStatus"));
        }
    }

    private static string Saved(string version, string name) =>
        File.ReadAllText(Repository.PathOf("tests", "NomadNodes.Tests", "Emulator", "Seeding", "saved", version, name + ".json"));

    private static string Text(JsonElement record, string member) => record.GetProperty(member).GetString()!;

    private Task<string[]> ErrorsAsync(string call, string body) =>
        Server.ErrorsAsync(HttpStatusCode.BadRequest, "PUT", "/_emulator/" + call, body);

    private async Task<string[]> NamesByAgeAsync() =>
    [
        .. (await Server.SendOkAsync("GET", "/v1/nodes")).EnumerateArray()
            .OrderBy(node => node.GetProperty("CreateIndex").GetInt64())
            .Select(node => Text(node, "Name")),
    ];
}
