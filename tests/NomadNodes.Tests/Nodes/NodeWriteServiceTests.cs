using Microsoft.Extensions.Time.Testing;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Storage;
using NomadNodes.Tests.State;

namespace NomadNodes.Tests.Nodes;

public sealed class NodeWriteServiceTests : IDisposable
{
    private const ulong First = StateWrites.Fresh + 1;

    private static readonly string Id = StateWrites.Id(1);
    private static readonly DrainChange Drain = new(new DrainSpec(0, false), false, null, "token:a");

    private readonly EventLog _events = new(100, new FakeTimeProvider());
    private readonly EventFollower _published;
    private readonly StateStore _store;
    private readonly NodeWriteService _nodes;

    public NodeWriteServiceTests()
    {
        _store = StateStore.Open(
            new MemoryStorage(), new WatchRegistry(), _events, new FakeTimeProvider(), Guid.NewGuid, null, StateWrites.DefaultMode, out _);
        _published = _events.Follow(0, () => Assert.Fail("The follower must not fall behind."));
        var settings = new ServerSettings();
        var facts = new ServerFacts("10.0.0.9:4647", "dc7") { SerfAddress = "10.0.0.9:4648" };
        var servers = new ServerSet(_store, new CurrentCondition(TimeProvider.System), settings, facts);
        var mode = new CurrentMode(settings);
        var evaluations = new NodeEvaluations(Guid.NewGuid, mode);
        _nodes = new NodeWriteService(_store, evaluations, facts, new(TimeProvider.System, mode), mode, servers);
    }

    /// <summary>The ID and eligibility, whether the node drains, and the error. Only the first error is reported.</summary>
    public static TheoryData<string, string, bool, string> InvalidRequests => new()
    {
        { "no UUID", "maybe", true, "invalid scheduling eligibility \"maybe\"" },
        { Id, "", false, "invalid scheduling eligibility \"\"" },
        { Id, "Eligible", false, "invalid scheduling eligibility \"Eligible\"" },
        { StateWrites.Id(2), "eligible", true, "node not found" },
        { Id, "eligible", true, "can not set node's scheduling eligibility to eligible while it is draining" },
    };

    [Theory]
    [MemberData(nameof(InvalidRequests))]
    public async Task SetEligibilityAsync_SaysWhatIsWrong_AndTakesNoIndex(string id, string eligibility, bool drains, string text)
    {
        await PutAsync(drains ? new DrainStrategy() : null, "eligible");

        Assert.Equal(new ApiError(500, text), (await _nodes.SetEligibilityAsync(id, eligibility)).Error);
        Assert.Equal(First, _store.Current.Index);
    }

    [Fact]
    public async Task EveryWrite_SaysWhyTheLookupFailed_IfTheIdIsNoUuid()
    {
        ApiError?[] rejections =
        [
            (await _nodes.SetEligibilityAsync("x", "eligible")).Error,
            (await _nodes.DrainAsync("x", Drain)).Error,
            (await _nodes.EvaluateAsync("x")).Error,
            (await _nodes.PurgeAsync("x")).Error,
        ];

        Assert.All(rejections, rejection =>
            Assert.StartsWith("node lookup failed: index error: ", rejection?.Text, StringComparison.Ordinal));
        Assert.All(rejections, rejection => Assert.Equal(500, rejection?.Status));
        Assert.Equal(StateWrites.Fresh, _store.Current.Index);
    }

    [Fact]
    public async Task EveryWrite_IsRejectedWithoutAnIndex_IfTheNodeIsMissing()
    {
        ApiError?[] rejections =
        [
            (await _nodes.SetEligibilityAsync(Id, "eligible")).Error,
            (await _nodes.DrainAsync(Id, Drain)).Error,
            (await _nodes.EvaluateAsync(Id)).Error,
            (await _nodes.PurgeAsync(Id)).Error,
        ];

        Assert.All(rejections, rejection => Assert.Equal(new ApiError(500, "node not found"), rejection));
        Assert.Equal(StateWrites.Fresh, _store.Current.Index);
    }

    [Theory]
    [InlineData("eligible", false)]
    [InlineData("ineligible", false)]
    [InlineData("ineligible", true)]
    public async Task SetEligibilityAsync_IsNoWrite_IfTheNodeHasTheValue(string eligibility, bool drains)
    {
        await PutAsync(drains ? new DrainStrategy() : null, eligibility);

        Assert.Equal(new NodeChangeResponse(0, null, 0, 0), Value(await _nodes.SetEligibilityAsync(Id, eligibility)));
        Assert.Equal(First, _store.Current.Index);
        Assert.Equal([], Published());
    }

    [Theory]
    [InlineData("eligible", "ineligible", false)]
    [InlineData("ineligible", "eligible", false)]
    [InlineData("eligible", "ineligible", true)]
    public async Task SetEligibilityAsync_Writes_IfTheValueIsAnother(string stored, string wanted, bool drains)
    {
        await PutAsync(drains ? new DrainStrategy() : null, stored);

        Assert.Equal(new NodeChangeResponse(0, null, 0, First + 1), Value(await _nodes.SetEligibilityAsync(Id, wanted)));
        Assert.Equal(wanted, Stored?.SchedulingEligibility);
        Assert.Equal(First + 1, Stored?.ModifyIndex);
        Assert.Equal([$"{First + 1} {EventType.NodeEligibility} {Id}"], Published());
    }

    [Fact]
    public async Task DrainAsync_IsAWrite_EvenIfItChangesNothing()
    {
        await PutAsync(null, "eligible");
        var nothing = new DrainChange(null, false, null, "token:a");

        Assert.Equal(new NodeChangeResponse(First + 1, null, 0, First + 1), Value(await _nodes.DrainAsync(Id, nothing)));
        Assert.Equal(new NodeChangeResponse(First + 2, null, 0, First + 2), Value(await _nodes.DrainAsync(Id, Drain)));
        Assert.NotNull(Stored?.DrainStrategy);
        Assert.Equal([$"{First + 1} {EventType.NodeDrain} {Id}", $"{First + 2} {EventType.NodeDrain} {Id}"], Published());
    }

    [Fact]
    public async Task EvaluateAsync_WritesNothing()
    {
        await PutAsync(null, "ineligible");
        await _store.PutAsync(2);

        var response = Value(await _nodes.EvaluateAsync(Id));

        Assert.Equal("10.0.0.9:4647", response.LeaderRPCAddr);
        Assert.Equal(2, response.NumNodes);
        Assert.Equal([new NodeServerInfo("10.0.0.9:4647", "dc7")], response.Servers);
        Assert.Equal("ineligible", response.SchedulingEligibility);
        Assert.Equal(0UL, response.Index);
        Assert.Equal(First + 1, _store.Current.Index);
    }

    [Fact]
    public async Task PurgeAsync_RemovesTheNode_WithoutAnEvent()
    {
        await PutAsync(null, "eligible");

        Assert.Equal(new NodeUpdateResponse { NodeModifyIndex = First + 1, Index = First + 1 }, Value(await _nodes.PurgeAsync(Id)));
        Assert.Null(Stored);
        Assert.Equal(First + 1, _store.Current.Nodes.Index);
        Assert.Equal([], Published());
    }

    public void Dispose()
    {
        _store.Dispose();
        _published.Dispose();
        _events.Dispose();
    }

    private static T Value<T>(Outcome<T> outcome) =>
        outcome.Succeeded(out var value, out var error) ? value : throw new InvalidOperationException(error.Text);

    private Node? Stored => _store.Current.Nodes.Find(StateWrites.Key(1))?.Record;

    private Task<ulong> PutAsync(DrainStrategy? strategy, string eligibility) => _store.WriteAsync(write =>
    {
        var index = write.NextIndex();
        write.Nodes.Put(
            StateWrites.Node(1) with { DrainStrategy = strategy, SchedulingEligibility = eligibility, ModifyIndex = index },
            index);
        return index;
    });

    /// <summary>Gets the events so far. Events are published before the response to their write.</summary>
    private List<string> Published()
    {
        var published = new List<string>();
        for (var at = _published.ReadUpTo?.Next; at?.Batch is { } batch; at = at.Next)
        {
            published.AddRange(batch.Events.Select(one => $"{one.Index} {one.Type} {one.Key}"));
        }

        return published;
    }
}
