using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation.Clients;

/// <summary>An allocation is placed on a silent node, and is lost before its client has seen it.</summary>
public sealed class UnstartedLostTests
{
    [Theory]
    [InlineData("service")]
    [InlineData("batch")]
    [InlineData("system")]
    public async Task Allocation_CompletesWithoutAStart_WhenItsNodeIsBack(string type)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.SilenceAsync(1, silent: true);
        await cluster.RegisterJobAsync($$"""
            {"ID": "web", "Type": "{{type}}", "TaskGroups": [{"Name": "g", "ShutdownDelay": 10000000000, "Tasks": [
              {"Name": "before", "Driver": "mock_driver", "Lifecycle": {"Hook": "prestart", "Sidecar": true} },
              {"Name": "main", "Driver": "mock_driver", "Leader": true},
              {"Name": "after", "Driver": "mock_driver", "Lifecycle": {"Hook": "poststop"} }]}]}
            """);
        await cluster.AdvanceAsync(60);
        var lost = Assert.Single(Tables.RecordsOf(cluster.State.Allocs));
        Assert.Equal((AllocClientStatus.Lost, null), (lost.ClientStatus, lost.TaskStates));

        await cluster.SilenceAsync(1, silent: false);
        await cluster.AdvanceAsync(1);

        var ended = cluster.State.Allocs.Find(UuidKey.Of(lost.ID))!.Record;
        Assert.Equal(("complete", "All tasks have completed", null), (ended.ClientStatus, ended.ClientDescription, ended.DeploymentStatus));
        Assert.Equal(3, ended.TaskStates!.Count);
        Assert.All(ended.TaskStates.Values, task => Assert.Equal(
            ("dead", false, true, false, "Received"),
            (task.State, task.Failed, task.StartedAt.IsZero, task.FinishedAt.IsZero, Assert.Single(task.Events!).Type)));
    }
}
