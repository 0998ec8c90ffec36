using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation;

public sealed class PeriodicLauncherTests
{
    private const string EachTenMinutes = "\"Enabled\":true,\"Specs\":[\"*/10 * * * *\"]";

    [Fact]
    public async Task Job_HasAChild_ForEachTimeThatWasDue()
    {
        await using var cluster = await StartAsync(EachTenMinutes);

        await cluster.AdvanceAsync(25 * 60);

        var parent = cluster.FindJob()!;
        var children = Children(cluster);
        Assert.Equal(["web/periodic-1767226200", "web/periodic-1767226800"], children.Select(child => child.ID));
        Assert.All(
            children,
            child => Assert.Equal(("web", null, child.ID, parent.Version), (child.ParentID, child.Periodic, child.Name, child.Version)));
        Assert.Equal(
            ("running", 2L),
            (parent.Status, cluster.State.JobSummaries.Find(new JobKey("default", "web"))!.Record.Children!.Dead));
        Assert.Equal(2, Tables.RecordsOf(cluster.State.Allocs).Count(alloc => alloc.ClientStatus == "complete"));
    }

    [Theory]
    [InlineData("", 3)]
    [InlineData(",\"ProhibitOverlap\":true", 2)]
    public async Task TimePassesUnused_WhileAChildLives_IfOverlapIsProhibited(string member, int children)
    {
        await using var cluster = await StartAsync(EachTenMinutes + member, "900s");

        await cluster.AdvanceAsync(35 * 60);

        Assert.Equal(children, Children(cluster).Count);
    }

    [Theory]
    [InlineData("\"Enabled\":false,\"Specs\":[\"*/10 * * * *\"]", 0)]
    [InlineData("\"Enabled\":true,\"Specs\":[\"0 * * * *\",\"30 * * * *\"]", 2)]
    [InlineData("\"Enabled\":true,\"Spec\":\"0 2 * * *\",\"TimeZone\":\"Europe/Berlin\"", 1)]
    public async Task Job_IsLaunched_AsItsBlockSays(string periodic, int children)
    {
        await using var cluster = await StartAsync(periodic);

        await cluster.AdvanceAsync(61 * 60);

        Assert.Equal(children, Children(cluster).Count);
    }

    [Fact]
    public async Task StoppedJob_LaunchesNothing_AndItsChildGoesOn()
    {
        await using var cluster = await StartAsync(EachTenMinutes, "3000s");
        await cluster.AdvanceAsync(11 * 60);

        await cluster.Bench.Get<JobWriteService>().DeregisterAsync("default", "web", purge: false);
        await cluster.AdvanceAsync(30 * 60);

        Assert.Equal("running", Assert.Single(Children(cluster)).Status);
    }

    [Fact]
    public async Task ParameterizedJob_LaunchesOnlyThroughADispatchedChild()
    {
        await using var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync("", $$""" "Type": "batch", "ParameterizedJob": {}, "Periodic": { {{EachTenMinutes}} } """);
        await cluster.AdvanceAsync(15 * 60);
        Assert.Empty(Children(cluster));

        await cluster.Bench.Get<JobDispatches>().DispatchAsync(new JobKey("default", "web"), new(), "", isOfManagement: true);
        var dispatched = Assert.Single(Children(cluster));
        await cluster.AdvanceAsync(10 * 60);

        Assert.Equal($"{dispatched.ID}/periodic-1767226800", Assert.Single(Tables.RecordsOf(cluster.State.Allocs)).JobID);
    }

    private static async Task<LiveCluster> StartAsync(string periodic, string runFor = "1s")
    {
        var cluster = await LiveCluster.StartAsync(nodes: 1);
        await cluster.RegisterAsync(
            "\"Count\":1",
            $"\"Type\":\"batch\",\"Periodic\":{{{periodic}}}",
            $"\"Config\":{{\"run_for\":\"{runFor}\"}}");
        Assert.Empty(cluster.Evals);
        return cluster;
    }

    private static List<Job> Children(LiveCluster cluster) =>
        [.. Tables.RecordsOf(cluster.State.Jobs).Where(job => job.ParentID.Length > 0)];
}
