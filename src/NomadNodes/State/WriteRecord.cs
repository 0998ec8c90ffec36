using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>What one write has done to nodes, node pools, jobs and allocations. A commit can consist of several writes.</summary>
/// <param name="Index">The last index of the write.</param>
/// <param name="Request">The request that queued the write, or null if the cluster acted by itself.</param>
internal sealed record WriteRecord(
    ulong Index,
    DateTimeOffset Time,
    WriteCause? Request,
    IReadOnlyList<RowEdit<Node>> Nodes,
    IReadOnlyList<RowEdit<NodePool>> Pools,
    IReadOnlyList<RowEdit<Job>> Jobs,
    IReadOnlyList<RowEdit<Allocation>> Allocs)
{
    /// <inheritdoc cref="WriteTransaction.EnterpriseFeature"/>
    public string? EnterpriseFeature { get; init; }
}

/// <summary>One change of a row. A row that did not exist or was removed is null.</summary>
/// <param name="Index">The index of the change, or 0 if it has not changed the index of the table.</param>
internal sealed record RowEdit<T>(T? Before, T? After, ulong Index)
    where T : class;

/// <summary>A request that causes writes.</summary>
/// <param name="Sequence">Its number in the journal, or null if it is not recorded there.</param>
/// <param name="Method">The method.</param>
/// <param name="Path">The path, without secrets.</param>
internal sealed record WriteCause(long? Sequence, string Method, string Path)
{
    /// <summary>Gets whether the request belongs to the system under test.</summary>
    internal bool IsOfClient { get; init; }
}

/// <summary>Receives each saved write from the writer, before readers can see it.</summary>
internal interface IWriteObserver
{
    void OnWritten(WriteRecord write);
}
