using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>
/// The evaluations that wait for free resources, and the known results for the classes of nodes. Nomad: only the latest one of each job is
/// kept, or of each node for a system job.
/// </summary>
internal sealed class BlockedEvaluations
{
    private readonly Dictionary<UuidKey, Evaluation> _blocked = [];
    private readonly Dictionary<Place, UuidKey> _places = [];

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
        var place = Place.Of(eval);
        if (_places.TryGetValue(place, out var other) && other != id && !IsNewer(eval, _blocked[other]))
        {
            Superseded.Add(id);
            return;
        }

        if (other != id && _blocked.Remove(other))
        {
            Superseded.Add(other);
        }

        _places[place] = id;
        _blocked[id] = eval;
    }

    public void Remove(UuidKey id)
    {
        Superseded.Remove(id);
        if (_blocked.Remove(id, out var eval))
        {
            _places.Remove(Place.Of(eval));
        }
    }

    public void Clear()
    {
        _blocked.Clear();
        _places.Clear();
        Superseded.Clear();
    }

    /// <summary>
    /// Gets the evaluations for which one of the nodes may have free resources. Nomad: classes that are known to be ineligible are skipped,
    /// unless the constraints of the job refer to unique values. An evaluation of a system job waits only for its node.
    /// </summary>
    /// <param name="nodes">The nodes that have become usable or have more free resources.</param>
    /// <param name="classes">The computed classes of these nodes.</param>
    public IEnumerable<(UuidKey Id, Evaluation Eval)> For(IReadOnlySet<UuidKey> nodes, IReadOnlySet<string> classes) => _blocked
        .Where(one =>
            one.Value.NodeID.Length > 0
                ? nodes.Contains(UuidKey.Of(one.Value.NodeID))
                : classes.Any(computedClass => MaySuit(one.Value, computedClass)))
        .Select(one => (one.Key, one.Value));

    private static bool MaySuit(Evaluation eval, string computedClass) =>
        eval.EscapedComputedClass || eval.ClassEligibility?.GetValueOrDefault(computedClass, true) != false;

    private static bool IsNewer(Evaluation one, Evaluation other) =>
        one.CreateIndex != other.CreateIndex ? one.CreateIndex > other.CreateIndex : string.CompareOrdinal(one.ID, other.ID) > 0;

    /// <param name="NodeId">The ID of the node for a system job, or an empty string.</param>
    private readonly record struct Place(JobKey Job, string NodeId)
    {
        public static Place Of(Evaluation eval) => new(new JobKey(eval.Namespace, eval.JobID), eval.NodeID);
    }
}
