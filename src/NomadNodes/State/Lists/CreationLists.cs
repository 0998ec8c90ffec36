using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>The tables that are listed in the order of creation.</summary>
internal static class CreationLists
{
    public static readonly CreationList<Allocation> Allocs = new()
    {
        Table = StateTable.Allocs,
        TableOf = state => state.Allocs,
        Order = AllocIndexes.ByCreation,
        IdOf = alloc => alloc.ID,
        NamespaceOf = alloc => alloc.Namespace,
        CreateIndexOf = alloc => alloc.CreateIndex,
    };

    public static readonly CreationList<Evaluation> Evals = new()
    {
        Table = StateTable.Evals,
        TableOf = state => state.Evals,
        Order = EvalIndexes.ByCreation,
        IdOf = eval => eval.ID,
        NamespaceOf = eval => eval.Namespace,
        CreateIndexOf = eval => eval.CreateIndex,
    };

    public static readonly CreationList<Deployment> Deployments = new()
    {
        Table = StateTable.Deployments,
        TableOf = state => state.Deployments,
        Order = DeploymentIndexes.ByCreation,
        IdOf = deployment => deployment.ID,
        NamespaceOf = deployment => deployment.Namespace,
        CreateIndexOf = deployment => deployment.CreateIndex,
    };
}

/// <summary>
/// A table that is listed in the order of creation. Nomad: the order is by CreateIndex and then by ID or, with a prefix, by ID.
/// </summary>
internal sealed class CreationList<T>
    where T : class
{
    public required StateTable Table { get; init; }

    public required Func<Snapshot, Table<UuidKey, T>> TableOf { get; init; }

    public required SecondaryIndex<ulong, UuidKey, T> Order { get; init; }

    public required Func<T, string> IdOf { get; init; }

    public required Func<T, string> NamespaceOf { get; init; }

    public required Func<T, ulong> CreateIndexOf { get; init; }
}

/// <summary>The parameters of such a list.</summary>
/// <param name="Namespace">The namespace, or <c>*</c> for all namespaces.</param>
/// <param name="Prefix">The beginning of the IDs, or an empty string.</param>
/// <param name="Filter">The filter expression, or an empty string.</param>
/// <param name="Options">The page.</param>
internal sealed record CreationListRequest(string Namespace, string Prefix, string Filter, ListOptions Options);
