using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Events;

/// <summary>Selects the events of one stream.</summary>
/// <param name="topics">The topics and keys of the request.</param>
/// <param name="namespaceName">
/// The namespace of the events, or <c>*</c> for all namespaces. Events without a namespace are always included.
/// </param>
/// <param name="canSee">Returns whether the client may see an event. It is used with all namespaces.</param>
/// <param name="version">The version whose form the events have.</param>
internal sealed class EventFilter(TopicSelection topics, string namespaceName, Func<ClusterEvent, bool> canSee, ApiVersion version)
{
    private const string AnyNamespace = "*";

    /// <summary>Gets the topics of the request.</summary>
    public IReadOnlyCollection<string> Topics => topics.Topics;

    /// <summary>Gets whether the request asks for an event, regardless of permissions. Any thread can call this method.</summary>
    public bool IsRequested(ClusterEvent one) =>
        (one.Namespace.Length == 0 || namespaceName is AnyNamespace || one.Namespace == namespaceName) && topics.TimesSent(one) > 0;

    /// <summary>
    /// Returns the line to send, or an empty text if no event is selected. If all events of the batch are selected, nothing is allocated.
    /// </summary>
    public ReadOnlyMemory<byte> LineOf(EventBatch batch)
    {
        var isWhole = true;
        var isEmpty = true;
        foreach (var one in batch.Events)
        {
            var times = TimesSent(one);
            isWhole &= times == 1;
            isEmpty &= times == 0;
        }

        return isWhole ? batch.LineIn(version).Whole : isEmpty ? default : Select(batch);
    }

    private byte[] Select(EventBatch batch)
    {
        var selected = new List<ReadOnlyMemory<byte>>();
        for (var i = 0; i < batch.Events.Count; i++)
        {
            for (var times = TimesSent(batch.Events[i]); times > 0; times--)
            {
                selected.Add(batch.LineIn(version).Events[i]);
            }
        }

        return EventLine.Join(batch.Index, selected);
    }

    private int TimesSent(ClusterEvent one) => IsInNamespace(one) ? topics.TimesSent(one) : 0;

    private bool IsInNamespace(ClusterEvent one) =>
        one.Namespace.Length == 0 || (namespaceName is AnyNamespace ? canSee(one) : one.Namespace == namespaceName);
}
