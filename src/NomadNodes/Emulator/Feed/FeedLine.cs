using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Warnings;

namespace NomadNodes.Emulator.Feed;

/// <summary>One line of the feed. Members that have not changed since the last line are null and left out.</summary>
internal sealed record FeedLine
{
    /// <summary>The cluster's index.</summary>
    public ulong? Index { get; init; }

    public FeedCluster? Cluster { get; init; }

    public FeedClock? Clock { get; init; }

    /// <summary>New and changed nodes.</summary>
    public IReadOnlyList<FeedNode>? Nodes { get; init; }

    /// <summary>The IDs of nodes that no longer exist.</summary>
    public IReadOnlyList<string>? RemovedNodes { get; init; }

    /// <summary>The machines whose nodes have not joined yet.</summary>
    public FeedBooting? Booting { get; init; }

    /// <summary>All node pools.</summary>
    public IReadOnlyList<FeedPool>? Pools { get; init; }

    /// <summary>All nodes that are draining.</summary>
    public IReadOnlyList<FeedDrain>? Drains { get; init; }

    /// <summary>New and changed jobs.</summary>
    public IReadOnlyList<FeedJob>? Jobs { get; init; }

    /// <summary>Jobs that no longer exist.</summary>
    public IReadOnlyList<FeedJobName>? RemovedJobs { get; init; }

    /// <summary>New and changed requests of the journal.</summary>
    public IReadOnlyList<FeedRequest>? Requests { get; init; }

    /// <summary>The lowest Sequence that the journal still has.</summary>
    public long? FirstRequest { get; init; }

    /// <summary>All warnings, as GET /_emulator/warnings returns them.</summary>
    public IReadOnlyList<Warning>? Warnings { get; init; }

    /// <summary>All hints, as GET /_emulator/warnings returns them.</summary>
    public IReadOnlyList<Warning>? Hints { get; init; }

    /// <summary>All fault rules, as GET /_emulator/faults returns them.</summary>
    public IReadOnlyList<FaultView>? Faults { get; init; }

    /// <summary>The names of the fault rules whose Count or For is used up.</summary>
    public IReadOnlyList<string>? SpentFaults { get; init; }

    /// <summary>The condition of the server in a few words; empty if there is none.</summary>
    public string? Condition { get; init; }

    /// <summary>The names and indexes of all named snapshots.</summary>
    public IReadOnlyList<FeedSnapshot>? Snapshots { get; init; }

    /// <summary>The names of all clusters except the default cluster.</summary>
    public IReadOnlyList<string>? Clusters { get; init; }
}

/// <summary>The cluster's mode, as GET /_emulator shows it, and its limit for connections; 0 if there is none.</summary>
/// <param name="Name">The cluster that the request has selected; empty for the default cluster.</param>
/// <param name="AtOwnPort">Whether the request came to the cluster's separate port, which reaches no other cluster.</param>
/// <param name="FiltersHaveNil">Whether the filters of the emulated version have the operator <c>is nil</c>.</param>
/// <param name="RejoinAfterPurge">Whether a running machine registers its purged node again.</param>
internal sealed record FeedCluster(
    string Name,
    bool AtOwnPort,
    string Version,
    string Edition,
    string Simulation,
    bool Acl,
    long MaxConnectionsPerClient,
    bool FiltersHaveNil,
    bool RejoinAfterPurge);

/// <summary>The cluster's clock.</summary>
/// <param name="Mode">real, scaled or manual.</param>
/// <param name="Scale">How many times faster than real time a scaled clock runs.</param>
/// <param name="Now">The time at which the line was written.</param>
/// <param name="Next">The time at which something happens next on a manual clock; null if nothing is due, or if the clock runs.</param>
internal sealed record FeedClock(string Mode, double Scale, DateTimeOffset Now, DateTimeOffset? Next);

/// <summary>A node.</summary>
/// <param name="ID">The node's ID.</param>
/// <param name="Name">The node's name.</param>
/// <param name="NodePool">The node pool.</param>
/// <param name="Datacenter">The datacenter.</param>
/// <param name="NodeClass">The node class.</param>
/// <param name="State">ready, ineligible, draining, or a status other than ready.</param>
/// <param name="Silent">Whether its client has stopped sending heartbeats.</param>
/// <param name="Off">Whether its machine is off. The State follows only when Nomad notices.</param>
/// <param name="Allocs">The number of allocations that have not ended.</param>
/// <param name="Load">The larger part of its CPU and memory that these allocations reserve, 0 to 1.</param>
/// <param name="FailedDrivers">The drivers that are unhealthy, or have failed and are undetected. Null if there are none.</param>
internal sealed record FeedNode(
    string ID,
    string Name,
    string NodePool,
    string Datacenter,
    string NodeClass,
    string State,
    bool Silent,
    bool Off,
    int Allocs,
    double Load,
    IReadOnlyList<string>? FailedDrivers);

/// <summary>The machines that boot.</summary>
/// <param name="Count">Their number.</param>
/// <param name="Next">The first 20 that will join.</param>
/// <param name="Names">The names of all nodes that machines can still register, including purged ones.</param>
internal sealed record FeedBooting(int Count, IReadOnlyList<FeedMachine> Next, IReadOnlyList<string> Names);

/// <summary>A machine that boots.</summary>
/// <param name="ID">The ID of its node.</param>
/// <param name="Name">The name of its node.</param>
/// <param name="NodePool">The node pool.</param>
/// <param name="JoinsAt">The time at which its node joins.</param>
/// <param name="Silent">Whether its client is silent, so that it does not join.</param>
internal sealed record FeedMachine(string ID, string Name, string NodePool, DateTimeOffset JoinsAt, bool Silent);

/// <summary>A node pool.</summary>
/// <param name="Name">The pool's name.</param>
/// <param name="Description">The description.</param>
/// <param name="Meta">The metadata.</param>
/// <param name="SchedulerAlgorithm">binpack or spread; empty if the pool does not set it.</param>
/// <param name="MemoryOversubscriptionEnabled">Null if the pool does not set it.</param>
/// <param name="Capacity">What allocations can reserve on its nodes with the status ready.</param>
/// <param name="Used">What allocations have reserved on these nodes.</param>
internal sealed record FeedPool(
    string Name,
    string Description,
    IReadOnlyDictionary<string, string>? Meta,
    string SchedulerAlgorithm,
    bool? MemoryOversubscriptionEnabled,
    FeedResources Capacity,
    FeedResources Used);

/// <summary>An amount of resources, with the CPU in MHz.</summary>
internal sealed record FeedResources(long Cpu, long MemoryMB, long DiskMB);

/// <summary>A drain.</summary>
/// <param name="ID">The node's ID.</param>
/// <param name="Name">The node's name.</param>
/// <param name="Moved">The number of allocations that the drain has taken off the node.</param>
/// <param name="Remaining">The number of allocations that still have to leave the node.</param>
/// <param name="Started">The time at which the drain started.</param>
/// <param name="Deadline">The time at which the remaining allocations are stopped; null without a deadline.</param>
/// <param name="WaitsFor">What the drain waits for.</param>
/// <param name="Replaced">The number of moved allocations whose replacement runs.</param>
/// <param name="Stuck">Whether only the deadline or a change of the cluster ends the drain.</param>
/// <param name="Forced">Whether the drain stops all allocations at once. It then has no Deadline.</param>
internal sealed record FeedDrain(
    string ID,
    string Name,
    int Moved,
    int Remaining,
    DateTimeOffset Started,
    DateTimeOffset? Deadline,
    IReadOnlyList<string> WaitsFor,
    int Replaced,
    bool Stuck,
    bool Forced);

/// <summary>The name of a job.</summary>
internal sealed record FeedJobName(string Namespace, string ID);

/// <summary>A job with the number of its allocations.</summary>
/// <param name="Namespace">The namespace.</param>
/// <param name="ID">The job's ID.</param>
/// <param name="Type">service, batch, system or sysbatch.</param>
/// <param name="Status">pending, running or dead.</param>
/// <param name="Stop">Whether the job was stopped.</param>
/// <param name="Desired">The sum of its groups' counts; null for jobs that run on every node.</param>
/// <param name="Running">Running allocations, without those that are stopping and whose replacement is placed or queued.</param>
/// <param name="Starting">Allocations that have been placed and do not run yet.</param>
/// <param name="Queued">Allocations that have not been placed.</param>
/// <param name="Failed">Allocations that failed or were lost.</param>
/// <param name="Lost">Those of them that were lost with their node.</param>
/// <param name="NodePool">The node pool.</param>
/// <param name="Missing">The number of allocations that should run and do not.</param>
/// <param name="WaitsFor">Why the job does not run as it should: one reason for each task group, or one for its deployment.</param>
internal sealed record FeedJob(
    string Namespace,
    string ID,
    string Type,
    string Status,
    bool Stop,
    long? Desired,
    long Running,
    long Starting,
    long Queued,
    long Failed,
    long Lost,
    string NodePool,
    long Missing,
    IReadOnlyList<string> WaitsFor);

/// <summary>A request of the journal, without headers and body: GET /_emulator/requests has them.</summary>
/// <param name="Sequence">The number of the request.</param>
/// <param name="Time">The time of its arrival.</param>
/// <param name="ClusterTime">The time of its arrival on the cluster's clock.</param>
/// <param name="Method">The method.</param>
/// <param name="Target">The path and the query.</param>
/// <param name="Status">Null until the response begins; 0 if there was none.</param>
/// <param name="Duration">In seconds; null until the response ends.</param>
/// <param name="Fault">The name of the fault rule that was applied; empty if none was.</param>
/// <param name="Condition">The condition of the server in a few words; empty if there was none.</param>
/// <param name="Error">The text of a response with status 400 or more; otherwise empty.</param>
internal sealed record FeedRequest(
    long Sequence,
    DateTimeOffset Time,
    DateTimeOffset ClusterTime,
    string Method,
    string Target,
    int? Status,
    double? Duration,
    string Fault,
    string Condition,
    string Error);

/// <summary>A named snapshot.</summary>
internal sealed record FeedSnapshot(string Name, ulong Index);
