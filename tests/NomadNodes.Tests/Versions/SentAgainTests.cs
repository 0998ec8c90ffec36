using System.Text.Json;
using System.Text.Json.Nodes;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.Tests.Simulation;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Versions;

/// <summary>
/// What a client has read, it can send again, and that changes nothing. A round is one set of random jobs, pools, namespaces and variables
/// that is read and sent again, in every version.
/// </summary>
public sealed class SentAgainTests
{
    private static readonly (string Type, string? Launch)[] Kinds =
    [
        (JobType.Service, null), (JobType.System, null), (JobType.Batch, null), (JobType.Sysbatch, null),
        (JobType.Batch, "Periodic"), (JobType.Sysbatch, "Periodic"),
        (JobType.Batch, "ParameterizedJob"), (JobType.Sysbatch, "ParameterizedJob"),
    ];

    private static readonly string[] Texts = ["", "a", "two words", "<&>\"\\\n", "größe ✓"];

    public static TheoryData<string, int> Versions(int rounds) => [.. VersionRules.Columns.Select(column => (column.Release, rounds))];

    [Theory]
    [MemberData(nameof(Versions), 2)]
    [MemberData(nameof(Versions), 10, Traits = ["Level", "Release"])]
    public async Task Response_IsAccepted_AndChangesNothing(string version, int rounds)
    {
        await using var server = await TestServer.StartAsync(
            settings => settings with { NomadVersion = version, Clock = new() { Mode = ClockMode.Manual } });
        await server.SendOkAsync("PUT", "/v1/node/pools", """{"Name": "gpu"}""");
        foreach (var seed in Histories.Seeds(rounds))
        {
            var random = new Random(seed);
            var name = $"seed-{seed}";
            await AssertSameAsync(server, $"/v1/node/pool/{name}", Pool(random, name));
            await AssertSameAsync(server, $"/v1/namespace/{name}", Namespace(random, name));
            await AssertSameAsync(server, $"/v1/var/{name}", new JsonObject { ["Items"] = Map(random) });
            foreach (var (at, kind) in Kinds.Index())
            {
                await AssertSameJobAsync(server, Job(random, $"{name}-{at}", kind.Type, kind.Launch), name);
            }
        }
    }

    private static async Task AssertSameAsync(TestServer server, string path, JsonObject sent)
    {
        await server.SendOkAsync("PUT", path, sent.ToJsonString());
        var read = await server.SendOkAsync("GET", path);

        await server.SendOkAsync("PUT", path, read.GetRawText());

        // Nomad: these writes take an index even if they change nothing.
        string[] ofWrite = ["ModifyIndex", "ModifyTime"];
        Assert.Equal(Without(read, ofWrite), Without(await server.SendOkAsync("GET", path), ofWrite));
    }

    private static async Task AssertSameJobAsync(TestServer server, JsonObject sent, string otherPool)
    {
        var path = $"/v1/job/{sent["ID"]}";
        await server.SendOkAsync("PUT", "/v1/jobs", BodyOf(sent));
        var read = await server.SendOkAsync("GET", path);
        var job = JsonObject.Create(read)!;

        var validation = await server.SendOkAsync("PUT", "/v1/validate/job", BodyOf(job));
        var plan = await server.SendOkAsync("PUT", $"{path}/plan", $$"""{"Diff": true, "Job": {{read}} }""");
        await server.SendOkAsync("PUT", "/v1/jobs", BodyOf(job));

        Assert.Equal((path, ""), (path, validation.GetProperty("Error").GetString()));
        Assert.Equal((path, "None"), (path, plan.GetProperty("Diff").GetProperty("Type").GetString()));
        string[] ofEvaluation = ["Status", "ModifyIndex"];
        Assert.Equal(Without(read, ofEvaluation), Without(await server.SendOkAsync("GET", path), ofEvaluation));

        job["NodePool"] = otherPool;
        await server.SendOkAsync("PUT", "/v1/jobs", BodyOf(job));

        var moved = await server.SendOkAsync("GET", path);
        Assert.Equal((path, otherPool, 1), (path, moved.GetProperty("NodePool").GetString(), moved.GetProperty("Version").GetInt32()));
        Assert.Equal(read.GetProperty("TaskGroups").GetRawText(), moved.GetProperty("TaskGroups").GetRawText());
    }

    private static string BodyOf(JsonObject job) => $$"""{"Job": {{job.ToJsonString()}} }""";

    private static string Without(JsonElement record, string[] names) =>
        string.Join(',', record.EnumerateObject().Where(member => !names.Contains(member.Name)));

    private static JsonObject Job(Random random, string id, string type, string? launch)
    {
        var job = JsonNode.Parse(RandomJob.TextOf(random, RandomJob.NumberOf(type)))!.AsObject();
        var group = job["TaskGroups"]![0]!;
        var task = group["Tasks"]![0]!;
        job["ID"] = id;
        job["Meta"] = Map(random);
        Add(random, task, "Templates", """[{"EmbeddedTmpl": "{{ env \"HOME\" }}", "DestPath": "local/a"}]""");
        Add(random, task, "Artifacts", """[{"GetterSource": "https://nomad.example/a.zip"}]""");
        Add(random, task, "Vault", """{"Role": "r"}""");
        Add(random, task, "Identities", """[{"Name": "other", "Audience": ["a"], "TTL": 3600000000000}]""");
        Add(random, group, "RestartPolicy", """{"Attempts": 0}""", """{"Mode": "delay"}""");
        Add(random, group, "Volumes", """{"data": {"Name": "data", "Type": "host", "Source": "data"}}""");
        Add(random, group, "Networks", """[{"DynamicPorts": [{"Label": "http"}], "ReservedPorts": [{"Label": "db", "Value": 80}]}]""");
        Add(random, group, "Services", """[{"Name": "web", "Provider": "nomad"}]""", """[{"Name": "web", "Tags": ["a"]}]""");
        if (type is JobType.Service or JobType.System)
        {
            Add(random, job, "Update", "{}", """{"MaxParallel": 0}""", """{"MaxParallel": 2, "Stagger": 1000000000}""");
        }

        if (type is JobType.Service or JobType.Batch)
        {
            Add(random, job, "Reschedule", "{}", """{"Attempts": 0, "Unlimited": false}""");
            Add(random, group, "Scaling", """{"Min": 0, "Max": 9}""");
        }

        if (launch is not null)
        {
            job[launch] = JsonNode.Parse(launch == "Periodic"
                ? RandomJob.Pick(random, """{"Spec": "@daily"}""", """{"Specs": ["0 1 * * *"], "ProhibitOverlap": true}""")
                : RandomJob.Pick(random, "{}", """{"Payload": "required", "MetaRequired": ["day"]}"""));
        }

        return job;
    }

    private static JsonObject Pool(Random random, string name)
    {
        var pool = new JsonObject { ["Name"] = name, ["Description"] = RandomJob.Pick(random, Texts), ["Meta"] = Map(random) };
        Add(random, pool, "NodeIdentityTTL", "\"12h\"", "3600000000000");
        Add(random, pool, "SchedulerConfiguration", """{"SchedulerAlgorithm": "spread"}""", """{"MemoryOversubscriptionEnabled": false}""");
        return pool;
    }

    private static JsonObject Namespace(Random random, string name)
    {
        var ns = new JsonObject { ["Name"] = name, ["Description"] = RandomJob.Pick(random, Texts), ["Meta"] = Map(random) };
        Add(random, ns, "Capabilities", "{}", """{"EnabledTaskDrivers": ["exec"]}""");
        Add(random, ns, "NodePoolConfiguration", """{"Default": "gpu"}""", """{"Allowed": []}""", """{"Denied": ["gpu"]}""");
        return ns;
    }

    private static JsonObject Map(Random random) => new() { ["a"] = RandomJob.Pick(random, Texts), ["b"] = RandomJob.Pick(random, Texts) };

    /// <summary>Sets a member to one of the values, or leaves it out.</summary>
    private static void Add(Random random, JsonNode record, string member, params string[] values)
    {
        if (random.Next(2) == 0)
        {
            record[member] = JsonNode.Parse(RandomJob.Pick(random, values));
        }
    }
}
