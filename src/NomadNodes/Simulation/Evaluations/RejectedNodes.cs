using System.Collections.Immutable;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>
/// The nodes that the last attempt of each blocked job has rejected for an unhealthy driver. Nomad: each start of an agent gives its node a
/// class that no other node has, and the job skips that class from then on. A recovery of the driver does not change the class. Simulated
/// nodes share their classes, so this type remembers the nodes themselves.
/// </summary>
internal sealed class RejectedNodes(NodeAgentStates agents) : IStatefulService
{
    private ImmutableDictionary<JobKey, Attempt> _attempts = ImmutableDictionary<JobKey, Attempt>.Empty;

    /// <summary>Records an attempt to place a job.</summary>
    /// <param name="blocked">The evaluation that waits after the attempt, or null if none does.</param>
    /// <param name="state">The state that the attempt has seen.</param>
    public void Record(JobKey job, Evaluation? blocked, Snapshot state)
    {
        var classes = blocked is { EscapedComputedClass: false } ? ClassesOfRejected(job, blocked, state) : [];
        _attempts = classes.Count == 0 ? _attempts.Remove(job) : _attempts.SetItem(job, new Attempt(state.Index, classes));
    }

    /// <summary>Gets whether a real node would still have the class with which the job has rejected it.</summary>
    public bool Contains(JobKey job, Node node) =>
        _attempts.TryGetValue(job, out var attempt)
        && attempt.ClassOfNode.GetValueOrDefault(node.ID) == node.ComputedClass
        && Math.Max(node.CreateIndex, agents.Of(UuidKey.Of(node.ID)).RestartIndex) <= attempt.Index;

    public object? SaveFor(ReplacementKind kind) => new SavedAttempts(_attempts);

    /// <summary>A loaded state does not say what its evaluations have seen, so they count as attempts on that state.</summary>
    public void OnReplaced(Replacement replacement)
    {
        if (replacement.Saved.Find<SavedAttempts>() is { } saved)
        {
            _attempts = saved.ByJob;
            return;
        }

        _attempts = _attempts.Clear();
        foreach (var eval in replacement.State.Evals.Rows.Records())
        {
            if (eval.Status == EvalStatus.Blocked)
            {
                Record(new JobKey(eval.Namespace, eval.JobID), eval, replacement.State);
            }
        }
    }

    private static Dictionary<string, string> ClassesOfRejected(JobKey job, Evaluation blocked, Snapshot state)
    {
        var groups = state.Jobs.Find(job)?.Record.TaskGroups ?? [];
        var waiting = groups.Where(group => blocked.FailedTGAllocs?.ContainsKey(group.Name) is true).ToList();
        Dictionary<string, string> classes = [];
        // Most jobs wait for another reason, and need no search of the nodes.
        if (!waiting.Exists(group => Drivers.WereMissing(blocked.FailedTGAllocs![group.Name])))
        {
            return classes;
        }

        foreach (var node in state.Nodes.Rows.Records())
        {
            if (CandidateNodes.IsUsable(node) && waiting.TrueForAll(group => NeedsUnhealthyDriver(group, node)))
            {
                classes[node.ID] = node.ComputedClass;
            }
        }

        return classes;
    }

    // The detection of a driver adds an attribute, and so changes the class of a real node too.
    private static bool NeedsUnhealthyDriver(TaskGroup group, Node node) =>
        (group.Tasks ?? []).Any(task => DriverHealth.HasFailed(node.Drivers?.GetValueOrDefault(task.Driver)));

    private sealed record Attempt(ulong Index, IReadOnlyDictionary<string, string> ClassOfNode);

    private sealed record SavedAttempts(ImmutableDictionary<JobKey, Attempt> ByJob);
}
