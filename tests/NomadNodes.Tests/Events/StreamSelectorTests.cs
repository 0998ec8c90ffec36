using NomadNodes.Events;
using NomadNodes.Model;
using NomadNodes.State;
using NomadNodes.Tests.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Events;

public sealed class StreamSelectorTests : IDisposable
{
    private readonly ManualTimeProvider _time = new();
    private readonly EventLog _log;

    public StreamSelectorTests() => _log = new EventLog(2, _time);

    [Theory]
    [InlineData("Node", "web", "", false, false)]
    [InlineData("Job", "api", "default", false, false)]
    [InlineData("Job", "web", "apps", false, false)]
    [InlineData("Job", "web", "default", false, true)]
    [InlineData("ACLToken", "a", "", false, false)]
    [InlineData("ACLToken", "a", "", true, true)]
    [InlineData("ACLPolicy", "a", "", true, true)]
    [InlineData("ACLRole", "a", "", true, true)]
    public async Task Stream_ReadsOnlyItsEventsAndChangesOfPermissions(string topic, string key, string ns, bool acl, bool isRead)
    {
        using var follower = await FollowAsync(Selector("Job:web", acl));

        _log.Append([new EventBatch(1, [Sample.Event(1, topic, key, ns)]), new EventBatch(2, [Sample.Event(2, "Job", "web")])]);

        Assert.Equal(isRead ? 1UL : 2UL, (await follower.NextAsync())!.Index);
    }

    [Fact]
    public async Task Stream_DoesNotCheckTheBatchesOfOtherTopics()
    {
        var selector = new CountingSelector(Selector("Job"));
        using var follower = await FollowAsync(selector);

        AppendOthers();
        _time.Advance(FollowerPulse.TickInterval);

        Assert.Equal((0, 1_000UL), (selector.Calls, follower.ReadUpTo!.Batch!.Index));
    }

    [Fact]
    public async Task SlowClient_IsNotBehind_ByEventsThatItFiltersOut()
    {
        using var follower = await FollowAsync(Selector("NodePool:other"));
        follower.OnWriteBlocked();

        AppendOthers();
        _time.Advance(TimeSpan.FromSeconds(10));

        Assert.False(follower.IsOver);
    }

    public void Dispose() => _log.Dispose();

    private static StreamSelector Selector(string topic, bool acl = false)
    {
        Assert.True(TopicSelection.Parse([topic]).Succeeded(out var topics, out _));
        return new StreamSelector(new EventFilter(topics, "default", _ => true, ApiVersion.Default), acl);
    }

    private async Task<EventFollower> FollowAsync(IEventSelector selector)
    {
        var follower = _log.Follow(0, static () => { }, selector);
        Assert.Same(EventBatch.Heartbeat, await follower.NextAsync());
        return follower;
    }

    private void AppendOthers() => _log.Append([.. Enumerable.Range(1, 1_000).Select(index => Sample.Batch((ulong)index))]);

    private sealed class CountingSelector(IEventSelector inner) : IEventSelector
    {
        public int Calls { get; private set; }

        public ReadOnlySpan<string> Topics => inner.Topics;

        public bool Selects(EventBatch batch)
        {
            Calls++;
            return inner.Selects(batch);
        }
    }
}
