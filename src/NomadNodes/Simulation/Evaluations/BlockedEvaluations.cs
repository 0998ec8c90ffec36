using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>
/// The evaluations that wait for free resources, and the known results for the classes of nodes. Nomad: only the latest one of each job is
/// kept.
/// </summary>
internal sealed class BlockedEvaluations(RejectedNodes rejected)
{
    private readonly Dictionary<UuidKey, Evaluation> _blocked = [];
    private readonly Dictionary<JobKey, UuidKey> _byJob = [];

    public int Count => _blocked.Count;

    /// <summary>Gets the evaluations that a newer one has replaced, until they are cancelled.</summary>
    public HashSet<UuidKey> Superseded { get; } = [];

    /// <summary>
    /// Adds the results for classes from the last attempt to a stored evaluation. Nomad: they are stored only when it completes.
    /// </summary>
    public Evaluation WithLatestClasses(UuidKey id, Evaluation stored) =>
        _blocked.GetValueOrDefault(id)?.ClassEligibility is { } latest ? stored with { ClassEligibility = latest } : stored;

    public void Put(UuidKey id, Evaluation eval)
    {
        var job = JobOf(eval);
        if (_byJob.TryGetValue(job, out var other) && other != id && !IsNewer(eval, _blocked[other]))
        {
            Superseded.Add(id);
            return;
        }

        if (other != id && _blocked.Remove(other))
        {
            Superseded.Add(other);
        }

        _byJob[job] = id;
        _blocked[id] = eval;
    }

    public void Remove(UuidKey id)
    {
        Superseded.Remove(id);
        if (_blocked.Remove(id, out var eval))
        {
            _byJob.Remove(JobOf(eval));
        }
    }

    public void Clear()
    {
        _blocked.Clear();
        _byJob.Clear();
        Superseded.Clear();
    }

    /// <summary>
    /// Gets the evaluations for which one of the nodes may have free resources. Nomad: classes that are known to be ineligible are skipped,
    /// unless the constraints of the job refer to unique values.
    /// </summary>
    /// <remarks><paramref name="nodes"/>: the nodes that have become usable, have changed, or have more free resources.</remarks>
    public IEnumerable<(UuidKey Id, Evaluation Eval)> For(List<Node> nodes, Snapshot state) => _blocked
        .Where(one => IsWoken(one.Value, nodes.Where(node => !rejected.Contains(JobOf(one.Value), node)), state))
        .Select(one => (one.Key, one.Value));

    private static bool IsWoken(Evaluation eval, IEnumerable<Node> nodes, Snapshot state) =>
        nodes.Any(node => MaySuit(eval, node.ComputedClass)) || HasFeasibleNode(eval, nodes, state);

    private static bool MaySuit(Evaluation eval, string computedClass) =>
        eval.EscapedComputedClass || eval.ClassEligibility?.GetValueOrDefault(computedClass, true) != false;

    // A node can have a driver, a device or a network that all other nodes of its class have lacked.
    private static bool HasFeasibleNode(Evaluation eval, IEnumerable<Node> nodes, Snapshot state)
    {
        if (state.Jobs.Find(JobOf(eval))?.Record is not { TaskGroups: { } groups } job)
        {
            return false;
        }

        var feasibility = new JobFeasibility(job);
        return groups.Any(group => nodes.Any(node => feasibility.Group(group).Infeasible(node) is null));
    }

    private static bool IsNewer(Evaluation one, Evaluation other) =>
        one.CreateIndex != other.CreateIndex ? one.CreateIndex > other.CreateIndex : string.CompareOrdinal(one.ID, other.ID) > 0;

    private static JobKey JobOf(Evaluation eval) => new(eval.Namespace, eval.JobID);
}
