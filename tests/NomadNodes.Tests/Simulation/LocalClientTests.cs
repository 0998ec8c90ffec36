using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation;

public sealed class LocalClientTests : IAsyncLifetime
{
    private static readonly Uri Address = new("http://127.0.0.1:4700");
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static readonly ServerSettings Settings = new()
    {
        Agent = new AgentSettings { Name = "web-1", Datacenter = "dc9" },
        Client = new ClientSettings
        {
            Enabled = true,
            NodePool = "gpu",
            NodeClass = "a100",
            Meta = ["rack=r1", "connect.log_level=debug", "empty="],
        },
    };

    private SimulationBench? _bench;
    private LocalClient? _part;

    private SimulationBench Bench => _bench!;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => Bench.DisposeAsync();

    [Fact]
    public async Task Node_Comes_WithTheTurnOfTheNextSecond()
    {
        await StartAsync(Settings);
        await Bench.AdvanceAsync(TimeSpan.FromMilliseconds(300));
        Listen();
        await Bench.AdvanceAsync(TimeSpan.FromMilliseconds(699));
        Assert.Equal(0, Bench.Store.Current.Nodes.Count);

        await Bench.AdvanceAsync(TimeSpan.FromMilliseconds(1));

        var node = Assert.Single(Nodes());
        Assert.Equal((NodeStatus.Ready, Bench.Clock.GetUtcNow().ToUnixTimeSeconds()), (node.Status, node.StatusUpdatedAt));
        Assert.Equal(node.CreateIndex + 1, node.ModifyIndex);
        Assert.Equal(["Node registered"], node.Events!.Select(one => one.Message));
    }

    [Fact]
    public async Task Node_ComesAtOnce_WhereTimeStandsStill()
    {
        await StartAsync(Settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });

        Listen();
        await Bench.SettleAsync();

        Assert.Equal(NodeStatus.Ready, Assert.Single(Nodes()).Status);
    }

    [Fact]
    public async Task Node_DoesNotRegister_BeforeTheAgentResponds()
    {
        await StartAsync(Settings);

        await Bench.AdvanceAsync(10 * Second);

        Assert.Equal(0, Bench.Store.Current.Nodes.Count);
    }

    [Fact]
    public async Task Node_SaysWhatTheSettingsSay_AndWhatEveryClientDoes()
    {
        await StartAsync(Settings);
        Listen();
        await Bench.AdvanceAsync(Second);

        var node = Assert.Single(Nodes());

        Assert.Equal(
            ("web-1", "dc9", "gpu", "a100", "127.0.0.1:4700", false),
            (node.Name, node.Datacenter, node.NodePool, node.NodeClass, node.HTTPAddr, node.TLSEnabled));
        Assert.Equal(
            ("r1", "debug", "", "1"),
            (node.Meta!["rack"], node.Meta["connect.log_level"], node.Meta["empty"], node.Meta["connect.proxy_concurrency"]));
        Assert.Equal((20_000, 32_000), (node.NodeResources!.MinDynamicPort, node.NodeResources.MaxDynamicPort));
        Assert.NotNull(node.ReservedResources);
    }

    [Fact]
    public async Task Node_ComesBackAfterASecond_IfItIsPurged()
    {
        await StartAsync(Settings);
        Listen();
        await Bench.AdvanceAsync(Second);
        var first = Assert.Single(Nodes());

        await Bench.Get<NodeWriteService>().PurgeAsync(first.ID);
        await Bench.AdvanceAsync(Second - TimeSpan.FromMilliseconds(1));
        Assert.Equal(0, Bench.Store.Current.Nodes.Count);
        await Bench.AdvanceAsync(TimeSpan.FromMilliseconds(1));

        var second = Assert.Single(Nodes());
        Assert.Equal((first.ID, NodeStatus.Ready), (second.ID, second.Status));
        Assert.True(second.CreateIndex > first.ModifyIndex);
    }

    [Fact]
    public async Task Node_ComesBack_AfterAReset()
    {
        await StartAsync(Settings);
        Listen();
        await Bench.AdvanceAsync(Second);

        await Bench.ResetAsync();
        await Bench.AdvanceAsync(Second);

        Assert.Equal(NodeStatus.Ready, Assert.Single(Nodes()).Status);
    }

    [Fact]
    public async Task Node_KeepsWhatOperatorsAndTestsDidToIt()
    {
        await StartAsync(Settings);
        Listen();
        await Bench.AdvanceAsync(Second);
        var id = Assert.Single(Nodes()).ID;

        await Bench.Get<NodeAgents>().ReportStatusAsync(UuidKey.Of(id), NodeStatus.Down);
        await Bench.AdvanceAsync(10 * Second);

        Assert.Equal(NodeStatus.Down, Assert.Single(Nodes()).Status);
    }

    private async Task StartAsync(ServerSettings settings)
    {
        _bench = SimulationBench.With<LocalClient>(settings with { Client = settings.Client with { Enabled = true } });
        _part = (LocalClient)_bench.Get<ISimulationComponent>();
        await _bench.InitializeAsync();
    }

    private void Listen() => Bench.Loop.Post(() => _part!.SetAddress(Address));

    private List<Node> Nodes()
    {
        var nodes = new List<Node>();
        foreach (var node in Bench.Store.Current.Nodes.Rows.Records())
        {
            nodes.Add(node);
        }

        return nodes;
    }
}
