using System.Globalization;

namespace NomadNodes.Testing.Records;

/// <summary>A change of a node or a node pool.</summary>
public sealed record HistoryChange
{
    /// <summary>Gets the index of the write.</summary>
    public ulong Index { get; init; }

    /// <summary>Gets the cluster's time of the write.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>Gets <c>node</c>, <c>pool</c>, or <c>cluster</c> for a restore, an import or a restart.</summary>
    public string Kind { get; init; } = "";

    /// <summary>Gets the ID of the node or the name of the pool.</summary>
    public string ID { get; init; } = "";

    /// <summary>Gets the name of the node or the pool.</summary>
    public string Name { get; init; } = "";

    /// <summary>Gets what has happened, such as <c>drain-started</c>, <c>eligible</c> or <c>removed</c>.</summary>
    public string Change { get; init; } = "";

    /// <summary>Gets the request that caused the change, or null if the cluster acted by itself.</summary>
    public HistoryRequest? Request { get; init; }

    /// <summary>
    /// Gets, for the removal of a node, whether its last drain was complete and it has not been eligible since. Otherwise it is null.
    /// </summary>
    public bool? Drained { get; init; }

    /// <summary>
    /// Gets, for <c>drain-completed</c>, what has ended the drain: <c>itself</c>, <c>deadline</c> or <c>force</c>. Otherwise it is null.
    /// </summary>
    public string? EndedBy { get; init; }

    /// <summary>Gets, for a drain that its deadline has ended, the deadline as it was requested. Otherwise it is null.</summary>
    public TimeSpan? Deadline { get; init; }

    /// <summary>Returns the change and its cause in one line.</summary>
    public override string ToString()
    {
        var end = EndedBy switch { "deadline" => ", by its deadline", "force" => ", by force", _ => "" };
        var time = Time.ToString("HH:mm:ss.fff", CultureInfo.InvariantCulture);
        return $"index {Index}, {time}: {Kind} {Name}: {Change}{end}{(Request is null ? "" : $", by {Request}")}";
    }
}
