using NomadNodes.Model;
using NomadNodes.Tests.Scheduling;

namespace NomadNodes.Tests.Simulation;

/// <summary>
/// An update of a service whose new task exits before it is healthy stops at most max_parallel old allocations, and none if it has
/// canaries. The cluster has spare room, and no node leaves it. A round is one update with a random update block.
/// </summary>
public sealed class CrashingUpdateTests
{
    // Together, they outlast several reschedules and each progress deadline.
    private static readonly int[] PausesInSeconds = [1, 1, 3, 5, 10, 20, 60, 200, 600];

    [Theory]
    [InlineData(30)]
    [InlineData(100, Traits = ["Level", "Release"])]
    public async Task RandomUpdate_LeavesTheOtherAllocationsRunning(int rounds)
    {
        List<string> failures = [];
        foreach (var seed in Histories.Seeds(rounds))
        {
            if (await PlayAsync(new Random(seed)) is { } failure)
            {
                failures.Add($"{Histories.First}={seed}: {failure}");
            }
        }

        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    [Theory]
    [InlineData(2, 1, 1)]
    [InlineData(6, 2, 4)]
    public async Task Update_StopsExactlyMaxParallel(int count, int maxParallel, int running)
    {
        var group = $$""" "Count": {{count}}, "Update": {"MaxParallel": {{maxParallel}} } """;
        await using var cluster = await StartAsync("2.0", group);

        await cluster.RegisterAsync(group, task: CrashingTask("100ms"));
        await cluster.AdvanceAsync(900);

        Assert.Equal((DeploymentStatus.Failed, running), (cluster.Deployments[0].Status, CountOld(cluster)));
    }

    [Fact]
    public async Task NewAllocation_KeepsItsTurn_WhenItsNodeDisconnects()
    {
        const string Group = """
            "Count": 3, "Constraints": [{"Operand": "distinct_hosts"}], "Disconnect": {"LostAfter": 3600000000000},
            "Update": {"MinHealthyTime": 200000000000}
            """;
        await using var cluster = await StartAsync("2.0", Group);
        await cluster.RegisterAsync(Group, task: """ "Config": {"image": "new"} """);
        await cluster.AdvanceAsync(5);
        var updated = Assert.Single(cluster.Live, alloc => alloc.Job!.Version == 1);

        await cluster.SilenceAsync(Enumerable.Range(1, 3).Single(number => Make.Node(number).ID == updated.NodeID), silent: true);
        await cluster.AdvanceAsync(40);

        Assert.Contains(cluster.Live, alloc => alloc.ID == updated.ID && alloc.ClientStatus == AllocClientStatus.Unknown);
        Assert.Equal(2, CountOld(cluster));
    }

    /// <summary>Returns what has gone wrong, or null.</summary>
    private static async Task<string?> PlayAsync(Random random)
    {
        T OneOf<T>(params T[] values) => values[random.Next(values.Length)];

        var (version, count, maxParallel) = (OneOf("2.0", "1.11", "1.9"), random.Next(1, 7), random.Next(1, 4));
        var canary = OneOf(0, 0, random.Next(1, count + 1));
        var group = $$"""
            "Count": {{count}},
            "Update": {"MaxParallel": {{maxParallel}}, "Canary": {{canary}}, "AutoPromote": {{(canary > 0 ? OneOf("true", "false") : "false")}},
                       "AutoRevert": {{OneOf("true", "false")}}, "HealthyDeadline": {{120 * Make.Second}},
                       "ProgressDeadline": {{OneOf(0, 180, 600) * Make.Second}} },
            "ReschedulePolicy": {"Delay": {{OneOf(5, 30) * Make.Second}}, "Interval": {{3600 * Make.Second}},
                                 {{OneOf("\"Unlimited\": true", "\"Unlimited\": false, \"Attempts\": 2", "\"Unlimited\": false")}} }
            """;
        var task = CrashingTask(OneOf("1ms", "2s", "8s"));
        var least = canary > 0 ? count : count - maxParallel;
        await using var cluster = await StartAsync(version, group);

        await cluster.RegisterAsync(group, task: task);
        foreach (var pause in PausesInSeconds)
        {
            await cluster.AdvanceAsync(pause);
            if (CountOld(cluster) < least)
            {
                return $"{CountOld(cluster)} old allocations run, instead of {least}. {version}, {group.ReplaceLineEndings("")}, {task}";
            }
        }

        var deployment = cluster.Deployments.Single(one => one.JobVersion == 1);
        return deployment.Status == DeploymentStatus.Failed ? null : $"The update is {deployment.Status}. {group.ReplaceLineEndings("")}";
    }

    private static async Task<LiveCluster> StartAsync(string version, string group)
    {
        var cluster = await LiveCluster.StartAsync(nodes: 3, new() { UseJobTimes = true }, version);
        await cluster.RegisterAsync(group, task: """ "Config": {"image": "old"} """);
        await cluster.AdvanceAsync(300);
        return cluster;
    }

    private static string CrashingTask(string runFor) => $$""" "Config": {"run_for": "{{runFor}}", "exit_code": 1} """;

    /// <summary>After an automatic revert, the old task has a new version.</summary>
    private static int CountOld(LiveCluster cluster) => cluster.Live.Count(alloc =>
        alloc is { ClientStatus: AllocClientStatus.Running, Job.Version: not 1 });
}
