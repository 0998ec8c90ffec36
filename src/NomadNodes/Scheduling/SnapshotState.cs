using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Scheduling;

/// <summary>Adapts a snapshot for the scheduler.</summary>
/// <remarks>
/// <paramref name="takenAt"/>: the index at which the evaluation was taken from the queue, if it is lower than the index of the snapshot.
/// </remarks>
internal sealed class SnapshotState(Snapshot snapshot, SchedulerConfiguration configuration, ulong? takenAt, CandidateCache candidates)
    : ISchedulerState
{
    public ulong Index => takenAt ?? snapshot.Index;

    public SchedulerConfiguration Configuration => configuration;

    public CandidateNodes CandidatesFor(Job job) => candidates.For(job, snapshot);

    public Node? FindNode(string id) => UuidKey.OfOrNull(id) is { } key ? snapshot.Nodes.Find(key)?.Record : null;

    public NodePool? FindPool(string name) => snapshot.NodePools.Find(new TextKey(name))?.Record;

    public Job? FindJob(string @namespace, string id) => snapshot.Jobs.Find(new JobKey(@namespace, id))?.Record;

    public IReadOnlyList<Allocation> AllocsOfJob(string @namespace, string jobId) =>
        [.. snapshot.AllocsOfJob(new JobKey(@namespace, jobId))];

    public IReadOnlyList<Allocation> AllocsOnNode(string nodeId) =>
        UuidKey.OfOrNull(nodeId) is { } key ? [.. snapshot.AllocsOnNode(key)] : [];

    public Deployment? LatestDeployment(string @namespace, string jobId)
    {
        Deployment? latest = null;
        foreach (var deployment in snapshot.DeploymentsOfJob(new JobKey(@namespace, jobId)))
        {
            if (latest is null || deployment.CreateIndex > latest.CreateIndex)
            {
                latest = deployment;
            }
        }

        return latest;
    }

    public IEnumerable<Evaluation> EvalsOfJob(string @namespace, string jobId) => snapshot.EvalsOfJob(new JobKey(@namespace, jobId));
}

/// <summary>The state that the scheduler can read. It does not change during an evaluation.</summary>
internal interface ISchedulerState
{
    ulong Index { get; }

    SchedulerConfiguration Configuration { get; }

    CandidateNodes CandidatesFor(Job job);

    Node? FindNode(string id);

    NodePool? FindPool(string name);

    /// <summary>Returns null if the job was purged.</summary>
    Job? FindJob(string @namespace, string id);

    /// <summary>Gets all allocations of a job, including those that have ended.</summary>
    IReadOnlyList<Allocation> AllocsOfJob(string @namespace, string jobId);

    /// <summary>Gets all allocations of a node, including those that have ended.</summary>
    IReadOnlyList<Allocation> AllocsOnNode(string nodeId);

    /// <summary>Gets the latest deployment of the job.</summary>
    Deployment? LatestDeployment(string @namespace, string jobId);

    IEnumerable<Evaluation> EvalsOfJob(string @namespace, string jobId);
}
