using NomadNodes.Model;

namespace NomadNodes.Tests.Simulation;

public sealed class RepeatedDisconnectionTests
{
    // The longer pause lets the garbage collection remove the earlier replacements.
    [Theory]
    [InlineData("keep_original", "2.0", 180)]
    [InlineData("keep_original", "2.0", 7200)]
    [InlineData("keep_original", "1.9", 180)]
    [InlineData("longest_running", "2.0", 180)]
    [InlineData("best_score", "2.0", 180)]
    public async Task Original_StaysAfterEachDisconnection(string strategy, string version, int secondsBetween)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1, version: version);
        await cluster.RegisterAsync($$""" "Disconnect": {"LostAfter": 3600000000000, "Reconcile": "{{strategy}}"}""");
        await cluster.AdvanceAsync(10);
        var original = Assert.Single(cluster.Live).ID;
        await cluster.RegisterNodeAsync(2);

        for (var round = 0; round < 3; round++)
        {
            await cluster.SilenceAsync(1, silent: true);
            await cluster.AdvanceAsync(180);
            var replacement = Assert.Single(cluster.Live, alloc => alloc.ClientStatus == AllocClientStatus.Running);
            await cluster.SilenceAsync(1, silent: false);
            await cluster.AdvanceAsync(secondsBetween);

            Assert.Equal((original, original), (replacement.PreviousAllocation, Assert.Single(cluster.Live).ID));
        }
    }

    [Theory]
    [InlineData("keep_original")]
    [InlineData("keep_replacement")]
    public async Task Original_Stays_IfItsReplacementWasReplacedToo(string strategy)
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync($$""" "Disconnect": {"LostAfter": 3600000000000, "Reconcile": "{{strategy}}"}""");
        await cluster.AdvanceAsync(10);
        var original = Assert.Single(cluster.Live).ID;
        await cluster.RegisterNodeAsync(2);
        await cluster.SilenceAsync(1, silent: true);
        await cluster.AdvanceAsync(180);
        await cluster.RegisterNodeAsync(3);
        await cluster.DrainAsync(2, new DrainSpec(3_600_000_000_000, IgnoreSystemJobs: false));
        await cluster.AdvanceAsync(60);
        Assert.Equal(2, cluster.Live.Count);

        await cluster.SilenceAsync(1, silent: false);
        await cluster.AdvanceAsync(180);

        Assert.Equal(original, Assert.Single(cluster.Live).ID);
    }
}
