using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Tests.Emulator;

/// <summary>What happens to the work of a machine. The expectations are those of real agents of Nomad 1.9.7 and 1.11.3.</summary>
public sealed class RebootedWorkTests : MachineTest
{
    private const string Short = """{"JoinAfter": "5s"}""";
    private const string Long = """{"JoinAfter": "1m"}""";
    private const string Lost = "Failed Restoring Task";

    private List<Allocation> Allocs => [.. Tables.RecordsOf(Server.Cluster.Store.Current.Allocs).OrderBy(alloc => alloc.CreateIndex)];

    private string Statuses => string.Join(", ", Allocs.Select(alloc => $"{alloc.DesiredStatus} {alloc.ClientStatus}"));

    [Theory]
    [InlineData("service", "run pending", $"Started, {Lost}, Started")]
    [InlineData("batch", "run pending", $"Started, {Lost}, Started")]
    [InlineData("system", "run running", "Started, Started")]
    public async Task ShortReboot_KeepsTheAllocation_AndStartsItsTaskAgain(string type, string atTheStart, string events)
    {
        await RunAsync(type);

        await ActAsync("reboot", Short);

        Assert.Equal(("ready", "run running"), (await StatusAfterAsync("4s"), Statuses));
        Assert.Equal(("ready", atTheStart), (await StatusAfterAsync("1s"), Statuses));
        Assert.Equal(("ready", "run running"), (await StatusAfterAsync("1m"), Statuses));
        Assert.Equal(events, EventsOf(Allocs[0]));
        Assert.Equal(0ul, Allocs[0].TaskStates!["t"].Restarts);
        var summary = (await Server.SendOkAsync("GET", "/v1/job/web/summary")).GetProperty("Summary").GetProperty("g");
        Assert.Equal((1, 0), (summary.GetProperty("Running").GetInt32(), summary.GetProperty("Starting").GetInt32()));
    }

    [Theory]
    [InlineData("service")]
    [InlineData("system")]
    public async Task ShortReboot_WithATimeToInitialize_KeepsTheAllocation(string type)
    {
        await RunAsync(type);

        await ActAsync("reboot", """{"JoinAfter": "0s", "ReadyAfter": "1m"}""");

        Assert.Equal(("initializing", "run running"), (await StatusAfterAsync("59s"), Statuses));
        Assert.Equal(("ready", "run running"), (await StatusAfterAsync("1s"), Statuses));
    }

    [Fact]
    public async Task BatchTask_RunsItsWholeTimeAgain()
    {
        await RunAsync("batch");
        await StatusAfterAsync("50m");

        await ActAsync("reboot", """{"JoinAfter": "0s"}""");

        await StatusAfterAsync("59m");
        Assert.Equal("run running", Statuses);
        await StatusAfterAsync("2m");
        Assert.Equal("run complete", Statuses);
    }

    [Fact]
    public async Task LongReboot_LosesTheAllocation_WhichEndsWithoutAKill()
    {
        await RunAsync("service");

        await ActAsync("reboot", Long);

        Assert.Equal(("down", "stop lost"), (await StatusAfterAsync("59s"), Statuses));
        Assert.Equal(("ready", "stop complete, run running"), (await StatusAfterAsync("10s"), Statuses));
        Assert.Equal($"Started, {Lost}, Killing", EventsOf(Allocs[0]));
    }

    [Theory]
    [InlineData("2.0", "stop complete, run running")]
    [InlineData("1.11", "stop complete, run running")]
    [InlineData("1.9", "stop complete")]
    public async Task LongReboot_RunsLostBatchWorkAgain_SinceVersion1_11(string version, string statuses)
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", $$"""{"NomadVersion": "{{version}}"}""");
        await RunAsync("batch");

        await ActAsync("reboot", Times);

        Assert.Equal(("ready", statuses), (await StatusAfterAsync("5m"), Statuses));
    }

    [Fact]
    public async Task Service_IsPending_UntilItsOnlyNodeIsBack()
    {
        await RunAsync("service");

        await ActAsync("reboot", Long);

        Assert.Equal(("down", ("pending", 1)), (await StatusAfterAsync("59s"), JobAndDeployments()));
        Assert.Equal(("ready", ("running", 2)), (await StatusAfterAsync("10s"), JobAndDeployments()));

        (string, int) JobAndDeployments()
        {
            var state = Server.Cluster.Store.Current;
            return (Assert.Single(Tables.RecordsOf(state.Jobs)).Status, state.Deployments.Count);
        }
    }

    [Theory]
    [InlineData("system", "stop complete, run running")]
    [InlineData("sysbatch", "stop complete")]
    public async Task StoppedAllocation_IsReplacedAtTheNextEvaluation_OnlyInASystemJob(string type, string statuses)
    {
        await RunAsync(type);

        await Server.SendOkAsync("PUT", $"/v1/allocation/{Allocs[0].ID}/stop");
        Assert.Equal(("ready", "stop complete"), (await StatusAfterAsync("1m"), Statuses));
        await Server.SendOkAsync("PUT", "/v1/job/web/evaluate");

        Assert.Equal(("ready", statuses), (await StatusAfterAsync("1m"), Statuses));
        Assert.Equal(Allocs.ElementAtOrDefault(1)?.ID ?? "", Allocs[0].NextAllocation);
    }

    [Fact]
    public async Task LongReboot_ReconnectsAnAllocationThatMayDisconnect()
    {
        await RunAsync("service", group: """, "Disconnect": {"LostAfter": 3600000000000}""");

        await ActAsync("reboot", Long);

        Assert.Equal(("disconnected", "run unknown"), (await StatusAfterAsync("59s"), Statuses));
        Assert.Equal(("ready", "run running"), (await StatusAfterAsync("2s"), Statuses));
        Assert.Equal($"Started, {Lost}, Reconnected, Started", EventsOf(Allocs[0]));
    }

    [Theory]
    [InlineData(Short, "draining", "run running")]
    [InlineData(Long, "complete", "stop complete")]
    public async Task OpenDrain_GoesOn_UnlessTheNodeGoesDown(string times, string drain, string statuses)
    {
        await RunAsync("batch");
        await Server.SendOkAsync("PUT", Node + "/drain", """{"DrainSpec": {"Deadline": 0}}""");

        await ActAsync("reboot", times);

        Assert.Equal(("ready", statuses), (await StatusAfterAsync("2m"), Statuses));
        var node = await Server.ReadNodeAsync();
        Assert.Equal(drain, node.GetProperty("LastDrain").GetProperty("Status").GetString());
        Assert.Equal("ineligible", node.GetProperty("SchedulingEligibility").GetString());
    }

    [Theory]
    [InlineData("nodes", false)]
    [InlineData("nodes", true)]
    [InlineData("reboot", false)]
    public async Task Start_EvaluatesTheJobsOfTheNode(string call, bool isOff)
    {
        await RunAsync("system");
        await ActAsync("client", """{"Step": "set", "Job": "web", "ClientStatus": "failed"}""");
        await StatusAfterAsync("1m");
        if (isOff)
        {
            await ActAsync("terminate");
        }

        await (call == "nodes" ? AddAsync() : ActAsync(call, """{"JoinAfter": "0s"}"""));

        await StatusAfterAsync("2s");
        Assert.Equal("run failed, run running", Statuses.Replace("stop failed", "run failed", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("2.0", "ready")]
    [InlineData("1.11", "ready")]
    [InlineData("1.9", Absent)]
    public async Task PurgedNode_ThatHasHadAllocations_IsBackAtOnce_SinceVersion1_11(string version, string status)
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", $$"""{"NomadVersion": "{{version}}", "Realistic": true}""");
        await RunAsync("service");

        await Server.SendOkAsync("PUT", Node + "/purge");

        Assert.Equal(Absent, await StatusAfterAsync("99ms"));
        Assert.Equal(status, await StatusAfterAsync("1ms"));
        Assert.Equal("ready", await StatusAfterAsync("20s"));
    }

    [Theory]
    [InlineData("terminate", null)]
    [InlineData("silence", """{"Silent": true}""")]
    public async Task PurgedNode_StaysAway_IfItsAgentEndsFirst(string call, string? body)
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", """{"Realistic": true}""");
        await RunAsync("service");
        await Server.SendOkAsync("PUT", Node + "/purge");

        await ActAsync(call, body);

        Assert.Equal(Absent, await StatusAfterAsync("1h"));
    }

    private static string EventsOf(Allocation alloc) => string.Join(", ", alloc.TaskStates!["t"].Events!.Skip(2).Select(one => one.Type));

    private async Task RunAsync(string type, string group = "")
    {
        await AddAsync();
        await Server.SendOkAsync("PUT", "/v1/jobs", $$"""
            {"Job": {"ID": "web", "Type": "{{type}}",
             "TaskGroups": [{"Name": "g"{{group}}, "Tasks": [{"Name": "t", "Driver": "docker", "Config": {"run_for": "1h"} }]}]} }
            """);
        await StatusAfterAsync("1m");
    }
}
