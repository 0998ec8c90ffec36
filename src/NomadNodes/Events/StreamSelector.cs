using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Events;

/// <summary>Selects the batches that wake a stream: those that it sends, and those that can take its permission away.</summary>
/// <param name="filter">The filter of the stream.</param>
/// <param name="isAclEnabled">Whether the client needs a permission.</param>
internal sealed class StreamSelector(EventFilter filter, bool isAclEnabled) : IEventSelector
{
    private static readonly string[] AclTopics = [EventTopic.ACLToken, EventTopic.ACLPolicy, EventTopic.ACLRole];

    private readonly string[] _topics = [.. filter.Topics, .. isAclEnabled ? AclTopics : []];

    /// <summary>Gets a selector for a stream that sends no events.</summary>
    public static StreamSelector None { get; } =
        new(new EventFilter(new TopicSelection(), "", static _ => false, ApiVersion.Default), isAclEnabled: false);

    public ReadOnlySpan<string> Topics => _topics;

    public bool Selects(EventBatch batch)
    {
        for (var i = 0; i < batch.Events.Count; i++)
        {
            if (filter.IsRequested(batch.Events[i]) || (isAclEnabled && AclTopics.Contains(batch.Events[i].Topic)))
            {
                return true;
            }
        }

        return false;
    }
}
