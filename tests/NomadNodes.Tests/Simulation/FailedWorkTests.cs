using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation;

/// <summary>A task of a service crashes during its deployment.</summary>
public sealed class FailedWorkTests
{
    [Theory]
    [InlineData("100ms", 0, false)]
    [InlineData("499ms", 1, false)]
    [InlineData("500ms", 0, true)]
    [InlineData("501ms", 1, true)]
    [InlineData("800ms", 0, true)]
    public async Task Task_IsHealthy_OnlyIfItLastsForTheHealthyDelay(string runFor, double jitter, bool isHealthy)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, new SimulationSettings { Jitter = jitter });
        await cluster.RegisterJobAsync(CrashingJob(runFor));

        await cluster.AdvanceAsync(4);

        var alloc = Assert.Single(Tables.RecordsOf(cluster.State.Allocs));
        Assert.Equal((AllocClientStatus.Failed, isHealthy), (alloc.ClientStatus, alloc.DeploymentStatus?.Healthy));
    }

    [Theory]
    [InlineData("1.9")]
    [InlineData("2.0")]
    public async Task Rescheduling_EndsWhenTheDeploymentFails(string version)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, version: version);
        await cluster.RegisterJobAsync(CrashingJob("100ms"));
        await cluster.AdvanceAsync(26);
        var attempts = cluster.State.Allocs.Count;

        await cluster.AdvanceAsync(60);

        Assert.Equal(DeploymentStatus.Failed, Assert.Single(cluster.Deployments).Status);
        Assert.Equal((5, 5, JobStatus.Dead), (attempts, cluster.State.Allocs.Count, cluster.FindJob()!.Status));
    }

    [Fact]
    public async Task WorkOfADeploymentThatIsAllHealthy_IsReplaced()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterJobAsync(CrashingJob("800ms"));

        await cluster.AdvanceAsync(10);

        Assert.Equal((DeploymentStatus.Successful, 2), (Assert.Single(cluster.Deployments).Status, cluster.State.Allocs.Count));
    }

    private static string CrashingJob(string runFor) => $$"""
        {"ID": "web", "TaskGroups": [{
            "Name": "g",
            "Update": {"HealthyDeadline": 15000000000, "ProgressDeadline": 25000000000},
            "ReschedulePolicy": {"Unlimited": true, "Delay": 5000000000, "DelayFunction": "constant"},
            "Tasks": [{"Name": "t", "Driver": "mock_driver", "Config": {"run_for": "{{runFor}}", "exit_code": 1} }]
        }]}
        """;
}
