using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Tests.Handles;

public sealed class BootingNodesTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task Add_ReturnsAtOnce_AndEachNodeJoinsAtItsTime()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

        var nodes = await nomad.Nodes.AddAsync(3, (n, i) => n.Named($"web-{i}").InPool("gpu").JoinsAfter(i * Minute).ReadyAfter(Minute));

        Assert.Equal(["initializing", "booting", "booting"], nodes.Select(node => node.Status));
        Assert.Equal(("web-2", "gpu", "linux"), (nodes[2].Name, nodes[2].NodePool, nodes[2].Attributes["kernel.name"]));
        var agent = await nomad.Nodes.AgentAsync(nodes[2].ID);
        Assert.Equal(Minute, agent.ReadyAt - agent.JoinsAt);
        await nomad.Clock.AdvanceAsync(Minute);
        Assert.Equal(["ready", "initializing"], (await nomad.Nodes.ListAsync()).OrderBy(node => node.Name).Select(node => node.Status));
    }

    [Fact]
    public async Task Wait_LastsThroughTheBoot()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var node = await nomad.Nodes.AddAsync(n => n.JoinsAfter(Minute).ReadyAfter(Minute));
        await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Nodes.WaitForAsync(node.ID, _ => true, TimeSpan.FromMilliseconds(50)));

        var ready = nomad.Nodes.WaitForAsync(node.ID, n => n.Status == "ready");
        await nomad.Clock.AdvanceAsync(2 * Minute);

        Assert.Equal("ready", (await ready).Status);
    }

    [Theory]
    [InlineData(true, null, 60)]
    [InlineData(true, 0, 0)]
    [InlineData(true, 5, 5)]
    [InlineData(false, null, 0)]
    public async Task Reboot_TakesAMinute_IfTheServiceOrdersItWithoutATime(bool byService, int? joinAfter, int seconds)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var nodes = await nomad.Nodes.AddAsync(2);
        TimeSpan? time = joinAfter is { } given ? TimeSpan.FromSeconds(given) : null;
        var now = (await nomad.Clock.GetAsync()).Now;

        NomadAgent[] agents =
        [
            await nomad.Nodes.RebootAsync(nodes[0].ID, byService, time),
            await nomad.Nodes.RebootAsync(nodes[1].ID, new Dictionary<string, string> { ["kernel.version"] = "7" }, byService, time),
        ];

        Assert.All(agents, agent => Assert.Equal(now.AddSeconds(seconds), agent.JoinsAt ?? now));
    }

    [Fact]
    public async Task Reboot_TakesItsTimes_AndKeepsDynamicMetadata()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var node = await nomad.Nodes.AddAsync(n => n.WithMeta("boot", "1").WithMeta("flag", "reboot"));
        await nomad.Nodes.SetMetaAsync(node.ID, "role", "web");
        await nomad.Nodes.SetMetaAsync(node.ID, "flag", null);
        await nomad.Clock.AdvanceAsync(Minute);
        Assert.Equal(["boot=1", "role=web"], await MetaAsync());

        var agent = await nomad.Nodes.RebootAsync(node.ID, byService: false, Minute, 2 * Minute, new Dictionary<string, string> { ["boot"] = "2" });

        Assert.Equal((true, 2 * Minute), (agent.Silent, agent.ReadyAt - agent.JoinsAt));
        await nomad.Clock.AdvanceAsync(3 * Minute);
        Assert.Equal("ready", (await nomad.Nodes.GetAsync(node.ID)).Status);
        Assert.Equal(["boot=2", "role=web"], await MetaAsync());
        Assert.Empty(await nomad.Requests.ListAsync());
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => nomad.Nodes.RebootAsync(node.ID, byService: false, -Minute));

        async Task<IEnumerable<string>> MetaAsync() =>
            (await nomad.Nodes.GetAsync(node.ID)).Meta.Select(pair => $"{pair.Key}={pair.Value}").Order();
    }

    [Fact]
    public async Task Reboot_ChangesAttributes_WhenTheNodeJoins_AlsoAfterARestore()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var node = await nomad.Nodes.AddAsync(n => n.WithExtraAttribute("kernel.version", "6.1"));
        var kernel = new Dictionary<string, string> { ["kernel.version"] = "6.12" };
        await nomad.Jobs.RegisterAsync("new-kernel", j => j.With(
            "Constraints", JsonNode.Parse("""[{"LTarget": "${attr.kernel.version}", "Operand": "=", "RTarget": "6.12"}]""")));

        await nomad.Nodes.RebootAsync(node.ID, byService: false, joinAfter: Minute, extraAttributes: kernel);
        await nomad.Snapshots.SaveAsync("off");
        await nomad.Clock.AdvanceAsync(2 * Minute);
        await nomad.Snapshots.RestoreAsync("off");

        Assert.Equal("6.1", (await nomad.Nodes.GetAsync(node.ID)).Attributes["kernel.version"]);
        await nomad.Clock.AdvanceAsync(2 * Minute);
        var attributes = (await nomad.Nodes.GetAsync(node.ID)).Attributes;
        Assert.Equal(("6.12", node.Attributes.Count), (attributes["kernel.version"], attributes.Count));
        Assert.Equal(node.ID, Assert.Single(await nomad.Jobs.AllocationsAsync("new-kernel")).NodeID);
    }

    [Fact]
    public async Task Terminate_EndsAMachine_WhetherOrNotItHasJoined()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var nodes = await nomad.Nodes.AddAsync(2, (n, i) => n.JoinsAfter(i * Minute));

        Assert.True(await nomad.Nodes.TerminateAsync(nodes[0].ID, byService: false));
        Assert.True(await nomad.Nodes.TerminateAsync(nodes[1].ID, byService: false));
        Assert.False(await nomad.Nodes.TerminateAsync(nodes[1].ID, byService: false));

        await nomad.Clock.AdvanceAsync(5 * Minute);
        Assert.Equal([(nodes[0].ID, "down")], (await nomad.Nodes.ListAsync()).Select(node => (node.ID, node.Status)));
    }

    [Fact]
    public async Task Machine_BootsOnTheClockOfItsCluster_AlsoInAnOlderVersion()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.NomadVersion) = (ClockMode.Manual, "1.6"));
        await using var other = await nomad.Clusters.CreateAsync("other");
        await other.Nodes.AddAsync(n => n.JoinsAfter(Minute).ReadyAfter(Minute));

        await nomad.Clock.AdvanceAsync(5 * Minute);
        Assert.Empty(await other.Nodes.ListAsync());
        await other.Clock.AdvanceAsync(2 * Minute);

        Assert.Equal("ready", Assert.Single(await other.Nodes.ListAsync()).Status);
        Assert.Empty(await nomad.Nodes.ListAsync());
    }

    [Fact]
    public async Task Fleet_BootsByItsTemplate()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

        Assert.Equal(2, (await nomad.Nodes.ScaleAsync(2, n => n.JoinsAfter(Minute))).Added);

        Assert.Empty(await nomad.Nodes.ListAsync());
        await nomad.Clock.AdvanceAsync(Minute);
        Assert.Equal(2, (await nomad.Nodes.ListAsync()).Count);
    }
}
