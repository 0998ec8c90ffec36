using NomadNodes.Model;

namespace NomadNodes.Tests.Simulation;

public sealed class UpdatedUnknownAllocationTests
{
    private const string TenMinutes = """ "Disconnect": {"LostAfter": 600000000000} """;
    private const string OneHour = """ "Disconnect": {"LostAfter": 3600000000000} """;

    [Theory]
    [InlineData(TenMinutes, OneHour, "old", 1, "unknown")]
    [InlineData(OneHour, TenMinutes, "old", 1, "lost")]
    [InlineData(TenMinutes, OneHour, "new", 0, "lost")]
    [InlineData(OneHour, TenMinutes, "new", 0, "unknown")]
    [InlineData(OneHour, "", "new", 0, "unknown")]
    public async Task ReplacedAllocation_GetsTheLostAfterOfANewVersion_OnlyByAnUpdateInPlace(
        string before, string after, string image, ulong version, string status)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(before, task: TaskWith("old"));
        await cluster.AdvanceAsync(60);
        var id = UuidKey.Of(Assert.Single(cluster.Live).ID);
        await cluster.RegisterNodeAsync(2);
        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(120);
        Assert.NotEmpty(cluster.State.Allocs.Find(id)!.Record.NextAllocation);

        await cluster.RegisterAsync(after, task: TaskWith(image));
        await cluster.AdvanceAsync(900);

        var alloc = cluster.State.Allocs.Find(id)!.Record;
        Assert.Equal((version, status), (alloc.Job!.Version, alloc.ClientStatus));
        Assert.Equal(DeploymentStatus.Successful, cluster.Deployments[0].Status);
    }

    private static string TaskWith(string image) => $$""" "Config": {"image": "{{image}}"} """;
}
