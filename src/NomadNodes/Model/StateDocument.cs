using System.Text.Json.Serialization;

namespace NomadNodes.Model;

/// <summary>
/// A state as a JSON document. A document with an Index is an exported state. It contains all members of all records and all indexes, but
/// can leave out secrets. A document without an Index is a seed. It contains node pools, nodes, namespaces and jobs as clients send them,
/// and allocations that can be incomplete.
/// </summary>
[ReadElsewhere("Job")]
internal sealed record StateDocument
{
    public ulong? Index { get; init; }

    public StateIdentity? Identity { get; init; }

    public StateTableIndexes? TableIndexes { get; init; }

    public IReadOnlyList<NodePool>? NodePools { get; init; }

    public IReadOnlyList<Node>? Nodes { get; init; }

    /// <summary>Gets whether the nodes of a seed get the missing properties of a plausible machine.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Fill { get; init; }

    /// <summary>Gets whether each node is filled, by its position. A node's own Fill takes precedence over <see cref="Fill"/>.</summary>
    internal IReadOnlyList<bool>? Fills { get; init; }

    /// <summary>Gets the fleet of a seed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SeedFleet? Fleet { get; init; }

    public IReadOnlyList<Job>? Jobs { get; init; }

    /// <summary>Gets the member Evaluate of the seed's jobs that have it.</summary>
    internal IReadOnlyDictionary<(string Namespace, string ID), bool>? Evaluates { get; init; }

    public IReadOnlyList<JobSummary>? JobSummaries { get; init; }

    /// <summary>Gets the earlier versions of jobs. It is null if all jobs have their first version.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<JobHistory>? JobHistories { get; init; }

    /// <summary>Gets the source texts of jobs. This member and the next ones are left out if they are null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<JobSubmissions>? JobSubmissions { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ScalingPolicy>? ScalingPolicies { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<JobScalingEvents>? ScalingEvents { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ServiceRegistration>? Services { get; init; }

    public IReadOnlyList<Allocation>? Allocs { get; init; }

    public IReadOnlyList<Evaluation>? Evals { get; init; }

    public IReadOnlyList<Deployment>? Deployments { get; init; }

    /// <summary>Gets the namespaces. Null stands for the built-in one.</summary>
    public IReadOnlyList<Namespace>? Namespaces { get; init; }

    /// <summary>Gets the scheduler configuration. Null stands for the initial one. The same applies to the next member.</summary>
    public OperatorSchedulerConfiguration? SchedulerConfiguration { get; init; }

    public AutopilotConfiguration? AutopilotConfiguration { get; init; }

    /// <summary>Gets the variables, or null if there never were any. In a seed, they have only a namespace, a path and items.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Variable>? Variables { get; init; }

    /// <summary>Gets the ACL objects, or null if there never were any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StateAcl? ACL { get; init; }
}

/// <summary>The IDs of the cluster, which are UUIDs.</summary>
internal sealed record StateIdentity
{
    public string ServerID { get; init => field = value ?? ""; } = "";

    public string SigningKeyID { get; init => field = value ?? ""; } = "";
}

/// <summary>The last indexes that changed the tables.</summary>
internal sealed record StateTableIndexes
{
    public ulong? Nodes { get; init; }

    public ulong? NodePools { get; init; }

    public ulong? Allocs { get; init; }

    public ulong? Jobs { get; init; }

    /// <summary>Gets the index. A missing value stands for 0, and so it does for the following members.</summary>
    public ulong? JobSummaries { get; init; }

    public ulong? Evals { get; init; }

    public ulong? Deployments { get; init; }

    public ulong? Namespaces { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ulong? Variables { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ulong? ScalingPolicies { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ulong? Services { get; init; }

    /// <summary>Gets the index of the CSI plugins, which changes although the server has none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ulong? Plugins { get; init; }
}

/// <summary>Numbered nodes that a seed contains without listing them.</summary>
internal sealed record SeedFleet
{
    /// <summary>Gets the number of nodes.</summary>
    public int Count { get; init; }

    /// <summary>Gets the node pool, or an empty string to use that of the template.</summary>
    public string NodePool { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the properties that all nodes have.</summary>
    public Node? Template { get; init; }
}
