using System.Text.Json;
using Microsoft.Extensions.Configuration;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation;

/// <summary>Each setting under Simulation has its effect, with quick and with realistic clients. A new setting needs a row.</summary>
public sealed class StatedSettingsTests
{
    public static TheoryData<string, bool> Settings
    {
        get
        {
            TheoryData<string, bool> settings = [];
            foreach (var setting in typeof(SimulationSettings).GetProperties())
            {
                settings.Add(setting.Name, false);
                settings.Add(setting.Name, true);
            }

            return settings;
        }
    }

    [Theory]
    [MemberData(nameof(Settings))]
    public async Task Setting_HasItsEffect(string name, bool isRealistic)
    {
        var row = RowOf(name, isRealistic);
        Dictionary<string, string?> others = new()
        {
            ["Simulation:Realistic"] = isRealistic.ToString(),
            ["Simulation:JobGcThreshold"] = row.JobGcThreshold,
        };

        var without = await IsSeenAsync(others, row);
        var with = await IsSeenAsync(new(others) { [$"Simulation:{name}"] = row.Value }, row);

        Assert.Equal((false, true), (without, with));
    }

    [Fact]
    public async Task DefaultOfHealthyDelay_DoesNotLengthenAShorterMinHealthyTime()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, new() { UseJobTimes = true, StartDelay = TimeSpan.Zero });
        await cluster.RegisterAsync(""" "Update": {"MinHealthyTime": 100000000}""");

        await cluster.AdvanceAsync(0.1);

        Assert.True(Assert.Single(cluster.Live).DeploymentStatus?.Healthy);
    }

    // A switch is set against the mode, so its effect is the behaviour of the other mode.
    private static Row RowOf(string name, bool isRealistic) => name switch
    {
        "Mode" => new("manual", async run => (await run.JobAsync("1m")).ClientStatus == "pending"),
        "Seed" => new("7", async run => await run.FirstGeneratedIdAsync() == await run.FirstGeneratedIdAsync()),
        "DrainDelay" => new("1m", async run => (await run.IdleDrainAsync("50s")).DrainStrategy is not null),
        "SchedulingDelay" => new("30s", async run => (await run.JobAsync("30s")).ClientStatus == "pending"),
        "StartDelay" => new("1m", async run => (await run.JobAsync("50s")).ClientStatus == "pending"),
        "HealthyDelay" => new("1m", async run => (await run.JobAsync("50s")).DeploymentStatus?.Healthy is null),
        "StopDelay" => new("1m", async run => (await run.StoppedJobAsync("50s")).Allocs.Any(alloc => !alloc.IsClientTerminal)),
        "MaxKillTimeout" => new("1s", async run => (await run.StoppedJobAsync("2s")).Allocs.Single().IsClientTerminal),
        "BatchDuration" => new("1m", async run => (await run.JobAsync("50s", "batch")).ClientStatus == "running"),
        "Jitter" => new("1", async run => (await run.JobAsync("200ms")).ClientStatus == "pending"),
        "MinHeartbeatTtl" or "HeartbeatGrace" => new("2m", async run => (await run.SilenceAsync("1m"))?.Status == "ready"),
        "MaxHeartbeatsPerSecond" => new("0.1", async run => (await run.SilenceAmongTenAsync("1m"))?.Status == "ready"),
        "UseJobTimes" or "Realistic" => new(
            (!isRealistic).ToString(), async run => ((await run.JobAsync("5s")).DeploymentStatus?.Healthy is true) == isRealistic),
        "RejoinAfterPurge" => new((!isRealistic).ToString(), async run => (await run.PurgeAsync("1m") is null) == isRealistic),
        "MetaDelay" => new("1m", async run => (await run.MetadataAsync("50s")).Meta?.ContainsKey("keep") is not true),
        "NodeGcThreshold" => new("1m", async run => await run.SilenceAsync("6m") is null),
        "JobGcThreshold" => new("1m", async run => (await run.StoppedJobAsync("6m")).State.Jobs.Count == 0),
        "JobGcInterval" => new("1m", async run => (await run.StoppedJobAsync("2m")).State.Jobs.Count == 0, JobGcThreshold: "1s"),
        "EvalGcThreshold" => new("1m", async run => (await run.StoppedJobAsync("6m")).State.Evals.Count == 0),
        "BatchEvalGcThreshold" => new("1m", async run => !(await run.StoppedJobAsync("6m", "batch")).Allocs.Any()),
        "DeploymentGcThreshold" => new("1m", async run => (await run.StoppedJobAsync("6m")).State.Deployments.Count == 0),
        "AclTokenGcThreshold" => new("1m", async run => !await run.KeepsExpiredTokenAsync("6m")),
        _ => throw new ArgumentException($"Add a row that shows the effect of Simulation:{name}.", nameof(name)),
    };

    private static async Task<bool> IsSeenAsync(Dictionary<string, string?> stated, Row row)
    {
        var (bound, errors) = SettingsBinder.Bind(new ConfigurationBuilder().AddInMemoryCollection(stated).Build());
        Assert.Empty(errors);
        await using var server = await TestServer.StartAsync(
            settings => settings with { Clock = new() { Mode = ClockMode.Manual }, Simulation = bound.Simulation });
        await server.SendOkAsync(
            "PUT", "/_emulator/nodes", $$"""{"Fill": true, "Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "ready"}]}""");
        return await row.IsSeen(new Run(server));
    }

    /// <param name="JobGcThreshold">That setting for both runs, or null for its default.</param>
    private sealed record Row(string Value, Func<Run, Task<bool>> IsSeen, string? JobGcThreshold = null);

    /// <summary>Each method begins something on a cluster with one node, and returns the result after the given time.</summary>
    private sealed class Run(TestServer server)
    {
        public Snapshot State => server.Cluster.Store.Current;

        public IEnumerable<Allocation> Allocs => Tables.RecordsOf(State.Allocs);

        public async Task<Allocation> JobAsync(string time, string type = "service")
        {
            await CallAsync(time, "PUT", "/v1/jobs", $$"""
                {"Job": {"ID": "web", "Type": "{{type}}", "TaskGroups": [{"Name": "g",
                  "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"kill_after": "4s"} }]}]} }
                """);
            return Assert.Single(Allocs);
        }

        public async Task<Run> StoppedJobAsync(string time, string type = "service")
        {
            await JobAsync("1s", type);
            await CallAsync(time, "DELETE", "/v1/job/web");
            return this;
        }

        public async Task<Node> IdleDrainAsync(string time) =>
            (await CallAsync(time, "PUT", $"/v1/node/{TestServer.NodeId}/drain", """{"DrainSpec": {"Deadline": 0}}"""))!;

        public Task<Node?> SilenceAsync(string time) =>
            CallAsync(time, "PUT", $"/_emulator/node/{TestServer.NodeId}/silence", """{"Silent": true}""");

        public async Task<Node?> SilenceAmongTenAsync(string time)
        {
            await AddNodesAsync(9);
            return await SilenceAsync(time);
        }

        public Task<Node?> PurgeAsync(string time) => CallAsync(time, "PUT", $"/v1/node/{TestServer.NodeId}/purge");

        public async Task<Node> MetadataAsync(string time) =>
            (await CallAsync(time, "POST", $"/v1/client/metadata?node_id={TestServer.NodeId}", """{"Meta": {"keep": "true"}}"""))!;

        public async Task<string> FirstGeneratedIdAsync()
        {
            await server.SendOkAsync("POST", "/_emulator/reset");
            await AddNodesAsync(1);
            return Tables.RecordsOf(State.Nodes).Single().ID;
        }

        public async Task<bool> KeepsExpiredTokenAsync(string time)
        {
            await server.SendOkAsync("POST", "/_emulator/reset", """{"Acl": true}""");
            var management = await server.SendOkAsync("POST", "/v1/acl/bootstrap");
            server.Client.DefaultRequestHeaders.Add("X-Nomad-Token", management.GetProperty("SecretID").GetString());
            await CallAsync(time, "POST", "/v1/acl/token", """{"Name": "short", "Type": "management", "ExpirationTTL": "1m"}""");
            var tokens = await server.SendOkAsync("GET", "/v1/acl/tokens");
            return tokens.EnumerateArray().Any(IsShort);

            static bool IsShort(JsonElement token) => token.GetProperty("Name").GetString() == "short";
        }

        private Task<JsonElement> AddNodesAsync(int count) => server.SendOkAsync(
            "PUT",
            "/_emulator/nodes",
            JsonSerializer.Serialize(new { Fill = true, Nodes = Enumerable.Repeat(new { Status = "ready" }, count) }));

        private async Task<Node?> CallAsync(string time, string method, string path, string? body = null)
        {
            await server.SendOkAsync(method, path, body);
            await server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{time}}"}""");
            return State.Nodes.Find(UuidKey.Of(TestServer.NodeId))?.Record;
        }
    }
}
