using NomadNodes.Model;
using NomadNodes.State;
using NomadNodes.Tests.Emulator;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Simulation.Clients;

/// <summary>The expectations are from the documentation of max_run_duration in Nomad 2.0.</summary>
public sealed class RunLimitTests : MachineTest
{
    private const string Running = "running: Tasks are running";
    private const string Exceeded = "complete: allocation exceeded max_run_duration";
    private const string Finished = "complete: All tasks have completed";
    private const long Minute = 60_000_000_000;

    private Allocation Only => Assert.Single(Tables.RecordsOf(Server.Cluster.Store.Current.Allocs));

    [Theory]
    [InlineData("batch")]
    [InlineData("sysbatch")]
    public async Task Limit_KillsTheWork_WhichDoesNotRunAgain(string type)
    {
        await RunAsync(TaskOf("t", "1h"), type: type);

        Assert.Equal((Running, Exceeded), (await AfterAsync("299s"), await AfterAsync("1s")));
        await Server.SendOkAsync("PUT", "/v1/job/sum/evaluate");

        Assert.Equal((Exceeded, "Killed"), (await AfterAsync("10m"), Only.TaskStates!["t"].Events![^1].Type));
        Assert.Equal("dead", (await Server.SendOkAsync("GET", "/v1/job/sum")).GetProperty("Status").GetString());
    }

    [Theory]
    [InlineData("1m", "1m", Finished, "after before t")]
    [InlineData("3m", "3m", Exceeded, "before t")]
    [InlineData("1h", "1m", Exceeded, "before")]
    public async Task Limit_IncludesPrestartTasks_AndSkipsPoststopTasks(string prestart, string main, string result, string started)
    {
        await RunAsync($"{TaskOf("before", prestart, "prestart")}, {TaskOf("t", main)}, {TaskOf("after", "1s", "poststop")}");

        Assert.Equal(result, await AfterAsync("5m"));
        var names = Only.TaskStates!.Where(task => !task.Value.StartedAt.IsZero).Select(task => task.Key);
        Assert.Equal(started, string.Join(' ', names.Order(StringComparer.Ordinal)));
    }

    [Theory]
    [InlineData("2.0", 1_000_000, "1ms", Exceeded)]
    [InlineData("2.0", long.MaxValue, "2h", Finished)]
    [InlineData("1.11", Minute, "10m", Running)]
    public async Task Limit_HasAnyLength_AndNoEffectInOlderVersions(string version, long limit, string time, string result)
    {
        await Server.SendOkAsync("POST", "/_emulator/reset", $$"""{"NomadVersion": "{{version}}"}""");

        await RunAsync(TaskOf("t", "1h"), limit);

        Assert.Equal(result, await AfterAsync(time));
    }

    [Fact]
    public async Task SlowTask_GetsItsKillTimeout()
    {
        await RunAsync("""{"Name": "t", "Driver": "docker", "Config": {"run_for": "1h", "kill_after": "1h"}}""");

        Assert.Equal((Running, Exceeded), (await AfterAsync("304s"), await AfterAsync("1s")));
    }

    [Theory]
    [InlineData("3m", "2m")]
    [InlineData("298s", "5s")]
    public async Task Reboot_AddsNoTime(string before, string after)
    {
        await RunAsync(TaskOf("t", "299s"));
        await AfterAsync(before);

        await ActAsync("reboot", """{"JoinAfter": "5s"}""");

        Assert.Equal(Exceeded, await AfterAsync(after));
    }

    [Fact]
    public async Task Work_ThatEndsInTime_CanBeReportedLate()
    {
        await RunAsync(TaskOf("t", "298s"));
        await AfterAsync("295s");
        await ActAsync("silence", """{"Silent": true}""");
        await AfterAsync("8s");

        await ActAsync("silence", """{"Silent": false}""");

        Assert.Equal(Finished, await AfterAsync("1s"));
    }

    [Fact]
    public async Task UpdateOfTheJob_MovesTheLimit()
    {
        await RunAsync(TaskOf("t", "1h"));
        await AfterAsync("4m");

        await RunAsync(TaskOf("t", "1h"), 10 * Minute);

        Assert.Equal((Running, Exceeded), (await AfterAsync("359s"), await AfterAsync("1s")));
    }

    [Fact]
    public async Task CopiedAllocation_GetsItsWholeTime()
    {
        await Server.SendOkAsync("PUT", "/_emulator/state", $$"""
            {"Fill": true, "Nodes": [{"ID": "{{TestServer.NodeId}}", "Status": "ready"}],
             "Jobs": [{{JobOf(TaskOf("t", "1h"), 5 * Minute, "batch")}}],
             "Allocs": [{"JobID": "sum", "NodeID": "{{TestServer.NodeId}}", "ClientStatus": "running", "CreateTime": 1500000000000000000}]}
            """);

        Assert.Equal((Running, Exceeded), (await AfterAsync("299s"), await AfterAsync("1s")));
    }

    private static string TaskOf(string name, string runFor, string? hook = null)
    {
        var lifecycle = hook is null ? "null" : $$"""{"Hook": "{{hook}}"}""";
        return $$"""{"Name": "{{name}}", "Driver": "docker", "Config": {"run_for": "{{runFor}}"}, "Lifecycle": {{lifecycle}} }""";
    }

    private static string JobOf(string tasks, long limit, string type) =>
        $$"""{"ID": "sum", "Type": "{{type}}", "TaskGroups": [{"Name": "g", "MaxRunDuration": {{limit}}, "Tasks": [{{tasks}}]}]}""";

    private async Task RunAsync(string tasks, long limit = 5 * Minute, string type = "batch")
    {
        await AddAsync();
        await Server.SendOkAsync("PUT", "/v1/jobs", $$"""{"Job": {{JobOf(tasks, limit, type)}} }""");
    }

    private async Task<string> AfterAsync(string time)
    {
        await StatusAfterAsync(time);
        return $"{Only.ClientStatus}: {Only.ClientDescription}";
    }
}
