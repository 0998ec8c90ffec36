using System.Net;
using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Handles;

public sealed class ConditionHandleTests
{
    private static readonly Uri Nodes = new("/v1/nodes", UriKind.Relative);

    [Theory]
    [ClassData(typeof(Servers))]
    public async Task Condition_AffectsClients_AndNotTheFixture(Reach reach)
    {
        await using var reached = await Reached.StartAsync(reach);
        var (nomad, condition) = (reached.Nomad, new ServerCondition { Follower = true, Lagging = true });
        using var client = nomad.CreateClient();

        await nomad.Condition.SetAsync(condition);
        await nomad.Nodes.AddAsync();

        Assert.Equal(condition, await nomad.Condition.GetAsync());
        Assert.Equal("[]", await client.GetStringAsync("/v1/nodes?stale"));
        Assert.Equal("follower, lagging", Assert.Single(await nomad.Requests.ListAsync()).Condition);
        await nomad.Condition.SetAsync(condition with { NoQuorum = true });
        Assert.Single(await nomad.Nodes.ListAsync());
        await nomad.Condition.ClearAsync();
        Assert.NotEqual("[]", await client.GetStringAsync("/v1/nodes?stale"));
    }

    [Fact]
    public async Task Election_FollowsAManualClock()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();

        await nomad.Condition.StartElectionAsync();

        Assert.True((await nomad.Condition.GetAsync()).Election);
        await Assert.ThrowsAsync<NomadControlException>(() => nomad.Condition.StartElectionAsync());
        Assert.Equal(HttpStatusCode.InternalServerError, (await client.GetAsync(Nodes)).StatusCode);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(3.5));
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync(Nodes)).StatusCode);
    }

    [Fact]
    public async Task HeldRequest_CountsItsTimeFromItsArrival()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        await nomad.Condition.SetAsync(new ServerCondition { NoQuorum = true });
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        var response = client.GetAsync(Nodes);
        await nomad.Requests.WaitForAsync("GET", "/v1/nodes");
        await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(4));
        Assert.False(response.IsCompleted);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(1));

        Assert.Equal("No cluster leader", await (await response).Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task RestoreAsNomad_UsesNoIndexTwice()
    {
        await using var nomad = await NomadServer.StartAsync();
        var node = await nomad.Nodes.AddAsync();
        await nomad.Snapshots.SaveAsync("ready");
        var before = await nomad.Nodes.SetStatusAsync(node.ID, "down");

        await nomad.Snapshots.RestoreAsNomadAsync("ready");

        Assert.Equal("ready", (await nomad.Nodes.GetAsync(node.ID)).Status);
        Assert.True(await nomad.Nodes.SetStatusAsync(node.ID, "down") > before);
    }

    [Fact]
    public async Task MaxConnectionsPerClient_LimitsClients_AndNotTheFixture()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.MaxConnectionsPerClient = 1);
        await nomad.Nodes.AddAsync();
        using var first = nomad.CreateClient();
        using var second = nomad.CreateClient();

        Assert.Equal(HttpStatusCode.OK, (await first.GetAsync(Nodes)).StatusCode);
        Assert.Equal(HttpStatusCode.TooManyRequests, (await second.GetAsync(Nodes)).StatusCode);
        Assert.Single(await nomad.Nodes.ListAsync());
    }
}
