using Microsoft.Extensions.Time.Testing;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Storage;
using NomadNodes.Tests.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Nodes;

/// <summary>The events that the reports of agents cause.</summary>
public sealed class NodeEventTests : IDisposable
{
    private const string Id = "f7476465-4d6e-c0de-26d0-e383c49be941";

    private static readonly UuidKey Key = UuidKey.Of(Id);

    private readonly CurrentMode _mode = new(new ServerSettings());
    private readonly EventLog _log = new(100, new FakeTimeProvider());
    private readonly StateStore _store;
    private readonly NodeRegistrar _registrar;
    private readonly NodeAgents _agents;

    public NodeEventTests()
    {
        _store = StateStore.Open(new MemoryStorage(), new WatchRegistry(), _log, new FakeTimeProvider(), Guid.NewGuid, null, _mode, out _);
        (_registrar, _agents) = AgentServices.Of(_store, _mode);
    }

    [Fact]
    public async Task Registration_IsPublished_AfterThePoolThatItMade()
    {
        await RegisterAsync("gpu");
        await RegisterAsync("gpu");

        Assert.Equal(
            ["8 NodePool NodeRegistration gpu", $"8 Node NodeRegistration {Id}", $"9 Node NodeRegistration {Id}"], Published());
    }

    [Fact]
    public async Task Registration_IsPublishedAlone_IfThePoolExists()
    {
        await RegisterAsync("default");

        Assert.Equal([$"8 Node NodeRegistration {Id}"], Published());
    }

    [Fact]
    public async Task Status_IsPublished_IfItChanged()
    {
        await RegisterAsync("default");
        await _agents.ReportStatusAsync(Key, NodeStatus.Ready);
        await _agents.ReportStatusAsync(Key, NodeStatus.Ready);
        await _agents.ReportStatusAsync(Key, NodeStatus.Down);

        Assert.Equal([$"9 Node NodeStreamEvent {Id}", $"10 Node NodeStreamEvent {Id}"], Published().Skip(1));
        Assert.Contains("\"Status\":\"down\"", LastLine(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Events_ArePublished()
    {
        await RegisterAsync("default");
        await _agents.AddEventsAsync(Key, [new NodeEvent { Message = "disk full", Subsystem = "Storage" }]);

        Assert.Equal([$"9 Node NodeStreamEvent {Id}"], Published().Skip(1));
        Assert.Contains("disk full", LastLine(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Removal_PublishesNoEvent()
    {
        await RegisterAsync("default");
        await _agents.RemoveAsync(Key);
        await RegisterAsync("default");

        Assert.Equal([$"8 Node NodeRegistration {Id}", $"10 Node NodeRegistration {Id}"], Published());
    }

    [Fact]
    public async Task Payload_IsWhatTheEndpointOfTheNodeShows()
    {
        await RegisterAsync("default");
        await _agents.ReportStatusAsync(Key, NodeStatus.Ready);

        var shown = _store.Current.Nodes.Find(Key)!.Full.Text();
        Assert.Contains($"\"Payload\":{{\"Node\":{shown}}}", LastLine(), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _store.Dispose();
        _log.Dispose();
    }

    private async Task RegisterAsync(string pool)
    {
        var outcome = await _registrar.RegisterAsync([new Node { ID = Id, NodePool = pool }], fills: [true]);
        Assert.Null(outcome.Error);
    }

    private List<string> Published() =>
        [.. Batches().SelectMany(batch => batch.Events.Select(one => $"{one.Index} {one.Topic} {one.Type} {one.Key}"))];

    private string LastLine() => Batches()[^1].LineIn(ApiVersion.Default).Whole.Text();

    private List<EventBatch> Batches()
    {
        using var follower = _log.Follow(0, () => Assert.Fail("The follower must not fall behind."));
        var batches = new List<EventBatch>();
        for (var node = follower.ReadUpTo!.Next; node is not null; node = node.Next)
        {
            batches.Add(node.Batch!);
        }

        return batches;
    }
}
