using NomadNodes.Settings;

namespace NomadNodes.Tests.Simulation.Clients;

/// <summary>What keeps an allocation from being healthy, beside its min_healthy_time.</summary>
public sealed class SlowHealthTests
{
    private const long Second = 1_000_000_000;

    [Theory]
    [InlineData(60, 10, 60)]
    [InlineData(5, 10, 10)]
    [InlineData(0, 10, 10)]
    public async Task Allocation_IsHealthy_AfterTheLongerOfHealthyDelayAndMinHealthyTime(int healthyDelay, int minHealthyTime, int expected)
    {
        await using var cluster = await StartAsync(new() { UseJobTimes = true, HealthyDelay = TimeSpan.FromSeconds(healthyDelay) });
        await cluster.RegisterAsync($$""" "Update": {"MinHealthyTime": {{minHealthyTime * Second}} }""");

        await cluster.AdvanceAsync(expected - 0.1);
        Assert.Null(HealthOf(cluster));
        await cluster.AdvanceAsync(0.1);

        Assert.True(HealthOf(cluster));
    }

    [Fact]
    public async Task HealthyDelay_CanMissTheHealthyDeadline()
    {
        await using var cluster = await StartAsync(new() { UseJobTimes = true, HealthyDelay = TimeSpan.FromMinutes(6) });
        await cluster.RegisterAsync(""" "Update": {"MaxParallel": 1}""");

        await cluster.AdvanceAsync(299);
        Assert.Null(HealthOf(cluster));
        await cluster.AdvanceAsync(1);

        Assert.False(HealthOf(cluster));
        Assert.Equal("Task not running for min_healthy_time of 10s by healthy_deadline of 5m0s", LastMessageOf(cluster, "t"));
    }

    // The messages are those of Nomad 1.11.3.
    [Fact]
    public async Task PoststopSidecar_IsUnhealthyAtTheDeadline()
    {
        await using var cluster = await StartAsync(new() { UseJobTimes = true });
        await cluster.RegisterJobAsync(WithPoststop(isSidecar: true));

        await cluster.AdvanceAsync(14);
        Assert.Null(HealthOf(cluster));
        await cluster.AdvanceAsync(1);

        Assert.False(HealthOf(cluster));
        Assert.Equal("Task not running for min_healthy_time of 1s by healthy_deadline of 15s", LastMessageOf(cluster, "a"));
        Assert.Equal("Task not running by healthy_deadline of 15s", LastMessageOf(cluster, "p"));
    }

    [Theory]
    [InlineData(false, false, "successful")]
    [InlineData(true, false, "successful")]
    [InlineData(false, true, "failed")]
    [InlineData(true, true, "failed")]
    public async Task PoststopSidecar_FailsItsDeployment(bool useJobTimes, bool isSidecar, string expected)
    {
        await using var cluster = await StartAsync(new() { UseJobTimes = useJobTimes });
        await cluster.RegisterJobAsync(WithPoststop(isSidecar));

        await cluster.AdvanceAsync(30);

        Assert.Equal(expected, Assert.Single(cluster.Deployments).Status);
    }

    // A drain waits for any health of a replacement, and quick clients have no healthy_deadline.
    [Fact]
    public async Task PoststopSidecar_IsUnhealthyAtOnce_WithQuickClients()
    {
        await using var cluster = await StartAsync(new() { UseJobTimes = false });
        await cluster.RegisterJobAsync(WithPoststop(isSidecar: true));

        await cluster.AdvanceAsync(1);

        Assert.False(HealthOf(cluster));
    }

    private static string WithPoststop(bool isSidecar) => $$"""
        {"ID": "web", "TaskGroups": [{"Name": "g",
          "Update": {"MinHealthyTime": {{Second}}, "HealthyDeadline": {{15 * Second}}, "ProgressDeadline": {{25 * Second}} },
          "ReschedulePolicy": {"Attempts": 0, "Unlimited": false},
          "Tasks": [{"Name": "a", "Driver": "mock_driver"},
                    {"Name": "p", "Driver": "mock_driver",
                     "Lifecycle": {"Hook": "poststop", "Sidecar": {{(isSidecar ? "true" : "false")}} } }]}]}
        """;

    private static Task<LiveCluster> StartAsync(SimulationSettings settings) =>
        LiveCluster.StartAsync(nodes: 1, settings with { StartDelay = TimeSpan.Zero });

    private static bool? HealthOf(LiveCluster cluster) => Assert.Single(cluster.Live).DeploymentStatus?.Healthy;

    private static string LastMessageOf(LiveCluster cluster, string task) =>
        Assert.Single(cluster.Live).TaskStates![task].Events![^1].DisplayMessage;
}
