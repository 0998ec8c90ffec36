using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation.Clients;

/// <summary>
/// Work that ends while its client waits to kill it. The expected ends are those of Nomad 1.11.3 with the driver raw_exec and without
/// restarts. Each is the name of a task, the second at which it has exited, and its exit code.
/// </summary>
public sealed class ExitInStopTests
{
    private const long Second = 1_000_000_000;
    private const string Leader = """, "Leader": true""";
    private const string Sidecar = """, "Lifecycle": {"Hook": "prestart", "Sidecar": true}""";
    private const string Prestart = """, "Lifecycle": {"Hook": "prestart"}""";
    private const string Poststart = """, "Lifecycle": {"Hook": "poststart"}""";
    private const string Poststop = """, "Lifecycle": {"Hook": "poststop"}""";

    public static TheoryData<string, int, string[], string> Stops { get; } = new()
    {
        { "batch", 0, [Work("a", 20, delay: 35)], "complete: a 20 0" },
        { "batch", 35, [Work("a", 20)], "complete: a 20 0" },
        { "batch", 0, [Work("a", 20, code: 3, delay: 35)], "failed: a 20 3" },
        { "service", 0, [Work("a", 20, code: 3, delay: 35)], "failed: a 20 3" },
        { "service", 35, [Work("a", 20, code: 3)], "failed: a 20 3" },
        { "service", 0, [Work("a", 20, code: 3, delay: 35), Work("b", 1000, delay: 35)], "failed: a 20 3, b 43 130" },
        { "service", 35, [Work("a", 20, code: 3), Work("b", 1000)], "failed: a 20 3, b 43 130" },
        { "batch", 0, [Work("a", 20, delay: 30), Work("b", 1000, delay: 30)], "complete: a 20 0, b 38 130" },
        { "batch", 0, [Work("a", 1000, delay: 30, more: Leader), Work("b", 20)], "complete: a 38 130, b 20 0" },
        { "service", 0, [Work("a", 1000, delay: 30), Work("b", 20, delay: 30, more: Poststart)], "complete: a 38 130, b 20 0" },
        { "service", 30, [Work("a", 1000), Work("b", 20, more: Prestart)], "complete: a 20 never started, b 20 0" },
        { "batch", 35, [Work("a", 20), Work("p", 2, more: Poststop)], "complete: a 20 0, p 22 0" },
        {
            "batch", 35, [Work("a", 20), Work("s", 1000, more: Sidecar), Work("p", 2, more: Poststop)],
            "complete: a 20 0, s 43 130, p 45 0"
        },
        {
            "batch", 0, [Work("a", 20, delay: 35), Work("s", 1000, more: Sidecar), Work("p", 2, more: Poststop)],
            "complete: a 20 0, s 20 130, p 22 0"
        },
    };

    public static TheoryData<int, string[], string> EndsOfALeader { get; } = new()
    {
        { 0, [Work("a", 8, more: Leader), Work("b", 20, code: 3, delay: 35)], "failed: a 8 0, b 20 3" },
        { 30, [Work("a", 8, more: Leader), Work("b", 20, code: 3), Work("c", 1000)], "failed: a 8 0, b 20 3, c 38 130" },
    };

    [Theory]
    [MemberData(nameof(Stops))]
    public async Task Task_EndsByItself_DuringTheDelaysOfAStop(string type, int groupDelay, string[] tasks, string expected)
    {
        foreach (var isRealistic in (bool[])[false, true])
        {
            await using var cluster = await RunAsync(type, groupDelay, tasks, new() { Realistic = isRealistic });

            await StopAsync(cluster);

            Assert.Equal(expected, EndOf(cluster));
        }
    }

    [Theory]
    [MemberData(nameof(EndsOfALeader))]
    public async Task Task_EndsByItself_DuringTheDelaysAfterItsLeader(int groupDelay, string[] tasks, string expected)
    {
        await using var cluster = await RunAsync("batch", groupDelay, tasks, new());

        await cluster.AdvanceAsync(60);

        Assert.Equal(expected, EndOf(cluster));
    }

    [Fact]
    public async Task Task_ThatEndsAfterItsSignal_KeepsItsExitCode_AndDoesNotFail()
    {
        const string Slow = """
            {"Name": "a", "Driver": "mock_driver", "KillTimeout": 25000000000,
             "Config": {"run_for": "20s", "exit_code": 3, "kill_after": "1h"}}
            """;
        await using var cluster = await RunAsync("batch", 0, [Slow], new());

        await StopAsync(cluster);

        Assert.Equal(("complete: a 20 3", "Killed"), (EndOf(cluster), Only(cluster).TaskStates!["a"].Events![^1].Type));
    }

    [Theory]
    [InlineData(0, 10)]
    [InlineData(10, 0)]
    public async Task Task_ThatOutlastsTheDelay_IsKilled_HoweverLateTheReportIs(int groupDelay, int taskDelay)
    {
        await using var cluster = await RunAsync("batch", groupDelay, [Work("a", 19, delay: taskDelay)], new() { Jitter = 1 });

        await StopAsync(cluster);

        Assert.Matches(@"^complete: a \d+ 130$", EndOf(cluster));
    }

    [Theory]
    [InlineData(0, 600)]
    [InlineData(600, 0)]
    public async Task Drain_GoesOn_WhenItsTaskCrashesInTheDelay(int groupDelay, int taskDelay)
    {
        await using var cluster = await RunAsync("service", groupDelay, [Work("a", 20, code: 3, delay: taskDelay)], new());

        await cluster.DrainAsync(1, new DrainSpec(3600 * Second, IgnoreSystemJobs: false));

        await cluster.AdvanceAsync(11);
        Assert.NotNull(cluster.FindNode(1)!.DrainStrategy);
        await cluster.AdvanceAsync(3);
        Assert.Null(cluster.FindNode(1)!.DrainStrategy);
    }

    private static string Work(string name, int seconds, int code = 0, int delay = 0, string more = "") => $$"""
        {"Name": "{{name}}", "Driver": "mock_driver", "ShutdownDelay": {{delay * Second}},
         "Config": {"run_for": "{{seconds}}s", "exit_code": {{code}} }{{more}} }
        """;

    /// <summary>Lets the tasks run for 8 seconds.</summary>
    private static async Task<LiveCluster> RunAsync(string type, int groupDelay, string[] tasks, SimulationSettings settings)
    {
        var cluster = await LiveCluster.StartAsync(nodes: 1, settings with { StartDelay = TimeSpan.Zero, StopDelay = TimeSpan.Zero });
        await cluster.RegisterJobAsync($$"""
            {"ID": "web", "Type": "{{type}}", "TaskGroups": [{"Name": "g", "ShutdownDelay": {{groupDelay * Second}},
             "ReschedulePolicy": {"Attempts": 0, "Unlimited": false}, "Tasks": [{{string.Join(',', tasks)}}]}]}
            """);
        await cluster.AdvanceAsync(8);
        return cluster;
    }

    private static async Task StopAsync(LiveCluster cluster)
    {
        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: false);
        await cluster.AdvanceAsync(60);
    }

    private static string EndOf(LiveCluster cluster)
    {
        var alloc = Only(cluster);
        var ends = alloc.Group!.Tasks!.Select(task =>
        {
            var state = alloc.TaskStates![task.Name];
            var code = state.Events!.SingleOrDefault(one => one.Type == "Terminated")?.ExitCode;
            var second = (state.FinishedAt.ToUnixNanoseconds() - alloc.CreateTime) / Second;
            return $"{task.Name} {second} {(code is null ? "never started" : code)}";
        });
        return $"{alloc.ClientStatus}: {string.Join(", ", ends)}";
    }

    private static Allocation Only(LiveCluster cluster) => Assert.Single(Tables.RecordsOf(cluster.State.Allocs));
}
