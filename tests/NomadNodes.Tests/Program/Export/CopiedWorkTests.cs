using System.Text.Json;
using NomadNodes.Tests.Support;
using static NomadNodes.Tests.Program.Export.Copies;
using static NomadNodes.Tests.Support.ManualCluster;
using static NomadNodes.Tests.Support.TestServer;

namespace NomadNodes.Tests.Program.Export;

/// <summary>What an export keeps of the work in progress, and what its summary says about the rest.</summary>
public sealed class CopiedWorkTests : IAsyncLifetime
{
    private const string Scheduler = "/v1/operator/scheduler/configuration";
    private const string TwoHosts = """ "Count": 2, "Constraints": [{"Operand": "distinct_hosts", "RTarget": "true"}],""";
    private const string Groups = """ "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]""";

    private TestServer _server = null!;

    public async ValueTask InitializeAsync()
    {
        _server = await ManualCluster.StartAsync("1.11");
        await AddNodeAsync(_server, members: """ "Name": "a",""");
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task SchedulerConfiguration_IsKept()
    {
        await _server.SendOkAsync("PUT", Scheduler, """{"SchedulerAlgorithm": "spread", "PauseEvalBroker": true}""");

        var (_, summary) = await ReplaceByCopyAsync();

        Assert.Equal("spread", (await ReadAsync(Scheduler, "SchedulerConfig")).GetProperty("SchedulerAlgorithm").GetString());
        Assert.Contains("The scheduler is paused", summary);
    }

    [Fact]
    public async Task LimitedToken_GivesAUsableSeed_AndTheSummaryNamesWhatItLacks()
    {
        await _server.SendOkAsync("POST", "/_emulator/reset", """{"Acl": true}""");
        await LoadAsync(_server, $$"""
            {"NodePools": [{"Name": "gpu"}], "Jobs": [{"ID": "train", "NodePool": "gpu", {{Groups}} }],
             "ACL": {"Policies": [{"Name": "p", "Rules": "node { policy = \"read\" } namespace \"*\" { policy = \"read\" }"}],
                     "Tokens": [{"Type": "client", "Policies": ["p"], "SecretID": "{{OtherId}}"}]} }
            """);

        var (_, ofNodes) = await ExportAsync(_server, "--token", OtherId, "--nodes-only");
        var (_, summary) = await ReplaceByCopyAsync("--token", OtherId);

        Assert.Contains("further node pools", ofNodes);
        Assert.Contains("The token cannot read: node pool 'gpu'.", summary);
        Assert.Contains("cannot read the scheduler configuration", summary);
    }

    [Fact]
    public async Task ServiceScaledToZero_CanBeScaledUp()
    {
        await RunAsync(_server, "web", "service", """ "Count": 0,""");
        Assert.Equal("dead", (await ReadAsync("/v1/job/web", "Status")).GetString());

        await ReplaceByCopyAsync();
        await _server.SendOkAsync("PUT", "/v1/job/web/scale", """{"Count": 1, "Target": {"Group": "g"}}""");
        await AdvanceAsync(_server, "1m");

        Assert.Single(await RunningAsync(_server, "web"));
    }

    [Fact]
    public async Task SettledService_StaysStable_AndIsNeitherEvaluatedNorNamed()
    {
        await RunAsync(_server, "web", "service");

        var (seed, summary) = await ReplaceByCopyAsync();

        Assert.True((await ReadAsync("/v1/job/web", "Stable")).GetBoolean());
        Assert.DoesNotContain("Evaluate", seed);
        Assert.DoesNotMatch("web|BatchDuration", summary);
        Assert.Matches(@"--NomadVersion 1\.11\S+ Pass that to nomadnodes rehearse too", summary);
    }

    [Fact]
    public async Task QueuedWork_RunsOnANewNode_AndItsRolloutIsNamed()
    {
        await RunAsync(_server, "web", "service", TwoHosts);

        var (_, summary) = await ReplaceByCopyAsync();

        Assert.Contains("rollouts of these jobs: 'web'.", summary);
        Assert.Equal(["'web' g: 1 running, 1 queued"], await CountsAsync(_server));
        await AddNodeAsync(_server, OtherId);
        await AdvanceAsync(_server, "1m");
        Assert.Equal(["'web' g: 2 running, 0 queued"], await CountsAsync(_server));
    }

    [Theory]
    [InlineData(1, "pending")]
    [InlineData(0, "dead")]
    public async Task FailedWork_AwaitsItsReschedule_IfItHasAnAttempt(int attempts, string status)
    {
        await AdvanceAsync(_server, "1h");
        await RunAsync(_server, "web", "service", $$"""
            "ReschedulePolicy": {"Unlimited": false, "Attempts": {{attempts}}, "Interval": 3600000000000, "Delay": 60000000000},
            """);
        await ReportAsync(_server, NodeId, "web", "failed");
        await AdvanceAsync(_server, "5s");

        await ReplaceByCopyAsync();

        Assert.Equal(status, (await ReadAsync("/v1/job/web", "Status")).GetString());
        await AdvanceAsync(_server, "70s");
        Assert.Equal(attempts, (await RunningAsync(_server, "web")).Count);
    }

    [Theory]
    [InlineData("batch", TwoHosts, false)]
    [InlineData("batch", TwoHosts, true)]
    [InlineData("sysbatch", "", false)]
    public async Task FinishedPart_DoesNotRunAgain(string type, string group, bool isNodeGone)
    {
        await AddNodeAsync(_server, OtherId);
        await RunAsync(_server, "chore", type, group);
        await ReportAsync(_server, OtherId, "chore", "complete");
        if (isNodeGone)
        {
            await _server.SendOkAsync("DELETE", $"/_emulator/node/{OtherId}");
        }

        var (_, summary) = await ReplaceByCopyAsync();
        await _server.SendOkAsync("PUT", "/v1/job/chore/evaluate", """{"JobID": "chore"}""");
        await AdvanceAsync(_server, "1m");

        Assert.Equal(["'chore' g: 1 running, 0 queued"], await CountsAsync(_server));
        Assert.DoesNotContain("BatchDuration", summary);
    }

    [Fact]
    public async Task DispatchedJob_StaysAChild_WithoutWhatItsCallerSent()
    {
        await _server.SendOkAsync("PUT", "/v1/jobs", $$"""
            {"Job": {"ID": "q", "Type": "batch", "Meta": {"team": "a"}, "ParameterizedJob": {"MetaOptional": ["who"]}, {{Groups}} } }
            """);
        var dispatch = await _server.SendOkAsync(
            "PUT", "/v1/job/q/dispatch?idempotency_token=hush", """{"Meta": {"who": "customer"}, "Payload": "hush"}""");
        var child = $"/v1/job/{dispatch.GetProperty("DispatchedJobID")}";
        await AdvanceAsync(_server, "1m");

        var (plain, _) = await ExportAsync(_server, "--allocations", "false");
        var (kept, _) = await ExportAsync(_server, "--keep-values");
        await ReplaceByCopyAsync("--keep", "team");

        Assert.DoesNotContain("dispatch-", plain);
        Assert.Contains("customer", kept);
        Assert.DoesNotMatch("hush|TaskStates", kept);
        Assert.Equal("""{"team":"a","who":"redacted"}""", (await ReadAsync(child, "Meta")).GetRawText());
        Assert.True((await ReadAsync(child, "Dispatched")).GetBoolean());
        Assert.Equal("""{"Dead":0,"Pending":0,"Running":1}""", (await ReadAsync("/v1/job/q/summary", "Children")).GetRawText());
    }

    [Theory]
    [InlineData(60, 59, 60_000_000_000)]
    [InlineData(60, 60, -1)]
    [InlineData(60, 90, -1)]
    [InlineData(0, 90, 0)]
    public async Task Drain_KeepsItsRemainingTime(int minutes, int passed, long deadline)
    {
        await RunAsync(_server, "chore", "batch");
        await DrainAsync(_server, NodeId, TimeSpan.FromMinutes(minutes), ignoresSystem: true);
        var now = (await ReadAsync("/_emulator/clock", "Now")).GetDateTimeOffset();

        var (plain, _) = await ExportAsync(_server, "--allocations", "false");
        var (seed, summary) = await ExportAsync(_server, now.AddMinutes(passed));
        await LoadAsync(_server, seed);

        var drain = await ReadAsync($"/v1/node/{NodeId}", "DrainStrategy");
        Assert.Equal((deadline, true), (drain.GetProperty("Deadline").GetInt64(), drain.GetProperty("IgnoreSystemJobs").GetBoolean()));
        Assert.Equal(deadline < 0, summary.Contains("so they will be forced in the copy: 'a'.", StringComparison.Ordinal));
        Assert.DoesNotContain("LastDrain", seed);
        Assert.DoesNotContain("DrainStrategy", plain);
    }

    [Fact]
    public async Task WaitingBatchJob_IsNamed_IfADrainHasStoppedSomeOfIt()
    {
        await RunAsync(_server, "chore", "batch", TwoHosts);
        var (_, before) = await ExportAsync(_server);
        await DrainAsync(_server, NodeId, TimeSpan.FromSeconds(1));
        await AdvanceAsync(_server, "1m");

        var (_, after) = await ExportAsync(_server);

        Assert.DoesNotContain("chore", before);
        Assert.Contains("the stopped work of these jobs sooner: 'chore'.", after);
    }

    [Fact]
    public async Task DisconnectedNode_IsNamed_AndItsWorkExpires()
    {
        await RunAsync(_server, "web", "service", """ "Disconnect": {"LostAfter": 600000000000},""");
        await _server.SendOkAsync("PUT", $"/_emulator/node/{NodeId}/silence", """{"Silent": true}""");
        await AdvanceAsync(_server, "1m");

        var (_, summary) = await ReplaceByCopyAsync();
        await AdvanceAsync(_server, "20m");

        Assert.Contains("never go down in the copy: 'a'.", summary);
        Assert.DoesNotContain("never expire", summary);
        Assert.Equal("disconnected", (await ReadAsync($"/v1/node/{NodeId}", "Status")).GetString());
        Assert.Equal("lost", (await _server.SendOkAsync("GET", "/v1/allocations"))[0].GetProperty("ClientStatus").GetString());
    }

    [Fact]
    public async Task UnknownSystemWork_IsNamed_BecauseItNeverExpires()
    {
        await RunAsync(_server, "logs", "system", """ "Disconnect": {"LostAfter": 600000000000},""");
        await _server.SendOkAsync("PUT", $"/_emulator/node/{NodeId}/silence", """{"Silent": true}""");
        await AdvanceAsync(_server, "1m");

        var (_, summary) = await ReplaceByCopyAsync();
        await AdvanceAsync(_server, "20m");

        Assert.Contains("The unknown allocations of these jobs never expire in the copy: 'logs'.", summary);
        var work = await _server.SendOkAsync("GET", $"/v1/node/{NodeId}/allocations");
        Assert.Equal("unknown", work[0].GetProperty("ClientStatus").GetString());
    }

    /// <summary>The reset sets the clock back, as a manual clock is behind a real cluster.</summary>
    private async Task<(string Seed, string Summary)> ReplaceByCopyAsync(params string[] args)
    {
        var export = await ExportAsync(_server, args);
        await _server.SendOkAsync("POST", "/_emulator/reset");
        await LoadAsync(_server, export.Seed);
        await AdvanceAsync(_server, "1s");
        return export;
    }

    private async Task<JsonElement> ReadAsync(string path, string member) => (await _server.SendOkAsync("GET", path)).GetProperty(member);
}
