using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>All contexts that Nomad can search. For objects that this server never has, the result is empty.</summary>
internal static class SearchContexts
{
    public const string Everything = "all";

    /// <summary>
    /// Nomad: only the Enterprise edition can search this context. A missing permission to read quotas is reported first.
    /// </summary>
    public const string Quotas = "quotas";

    private const NamespaceCapability Volumes =
        NamespaceCapability.CsiListVolume | NamespaceCapability.CsiReadVolume | NamespaceCapability.ListJobs | NamespaceCapability.ReadJob;

    private const NamespaceCapability ScalingPolicies = NamespaceCapability.ListScalingPolicies | NamespaceCapability.ReadJob;

    /// <summary>Gets the contexts in Nomad's order.</summary>
    public static readonly IReadOnlyList<SearchContext> All =
    [
        new("allocs") { Need = ReadJob, IsByUuid = true, IndexOf = state => state.Allocs.Index, Items = SearchTables.Allocations },
        new("jobs")
        {
            Need = ReadJob,
            TakesOddPrefixes = true,
            IndexOf = state => state.Jobs.Index,
            Items = SearchTables.Jobs,
            Parts = SearchTables.JobParts,
        },
        new("nodes") { Need = _ => Permission.NodeRead, IsByUuid = true, IndexOf = state => state.Nodes.Index, Items = SearchTables.Nodes },
        new("node_pools") { Need = _ => Permission.SomeNodePool, IndexOf = state => state.NodePools.Index, Items = SearchTables.NodePools },
        new("evals")
        {
            Need = ReadJob,
            IsByUuid = true,
            IsNameless = true,
            IndexOf = state => state.Evals.Index,
            Items = SearchTables.Evaluations,
        },
        new("deployment")
        {
            Need = ReadJob,
            IsByUuid = true,
            IsNameless = true,
            IndexOf = state => state.Deployments.Index,
            Items = SearchTables.Deployments,
        },
        new("plugins") { Need = _ => Permission.PluginList },
        new("volumes") { Need = ns => Permission.OneInNamespace(ns, Volumes), IsNameless = true },
        new("scaling_policy")
        {
            Need = ReadJob,
            NeedAmongAll = ns => Permission.OneInNamespace(ns, ScalingPolicies),
            IsNameless = true,
        },
        new("vars") { Need = Permission.AnyVariable, IndexOf = state => state.Variables.Index, Items = SearchTables.Variables },
        new("namespaces") { Need = Permission.AnyOfNamespace, IndexOf = state => state.Namespaces.Index, Items = SearchTables.Namespaces },
        new("host_volumes") { Need = ns => Permission.Namespace(ns, NamespaceCapability.HostVolumeRead), IsNameless = true },
    ];

    public static SearchContext? Find(string name) => All.FirstOrDefault(context => context.Name == name);

    private static Permission ReadJob(string ns) => Permission.Namespace(ns, NamespaceCapability.ReadJob);
}

/// <summary>A type of object that can be searched.</summary>
/// <param name="Name">Nomad's name for the context.</param>
internal sealed record SearchContext(string Name)
{
    /// <summary>Gets the permission that a search in one namespace requires.</summary>
    public required Func<string, Permission> Need { get; init; }

    /// <summary>Gets the permission that a search in all namespaces requires. By default, it is the same as <see cref="Need"/>.</summary>
    public Func<string, Permission> NeedAmongAll { get => field ?? Need; init; }

    /// <summary>Gets the index of the table.</summary>
    public Func<Snapshot, ulong> IndexOf { get; init; } = static _ => 0;

    /// <summary>Gets the objects whose ID begins with a text, ordered by key. Objects that the caller may not see are left out.</summary>
    public Func<SearchScope, string, IEnumerable<SearchItem>> Items { get; init; } = static (_, _) => [];

    /// <summary>Gets the parts of the objects that a fuzzy search also finds, or null if there are none.</summary>
    public Func<SearchScope, int, IEnumerable<SearchPart>>? Parts { get; init; }

    /// <summary>Gets whether the IDs are UUIDs. Prefixes that are not valid then find nothing.</summary>
    public bool IsByUuid { get; init; }

    /// <summary>
    /// Nomad: these objects have no names. A fuzzy search compares the beginning of their IDs, and the response always contains a list for
    /// them.
    /// </summary>
    public bool IsNameless { get; init; }

    /// <summary>Nomad: the prefixes of job IDs can have any length. All others are shortened to an even number of characters.</summary>
    public bool TakesOddPrefixes { get; init; }
}
