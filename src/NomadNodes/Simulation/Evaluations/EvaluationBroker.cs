using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>
/// Passes evaluations to the scheduler, one at a time. Pending evaluations are processed at once or at their time. Blocked evaluations are
/// processed when a node becomes usable or resources become free.
/// </summary>
/// <param name="settings">
/// Has an idle scheduler's delay on the cluster's clock, after the registration of a job or the failure of an allocation. Nomad needs some
/// milliseconds, so that a client can read the job as it was registered, and the new evaluation as the latest one. Changes of nodes are
/// processed without a delay. If the clock stands still, there is no delay, because it would never end.
/// </param>
internal sealed class EvaluationBroker(
    EvaluationWriteService writes, RejectedNodes rejected, NodeAgentStates agents, SimulationSettings settings) : ISimulationComponent
{
    private static readonly TimeSpan DefaultDelay = TimeSpan.FromMilliseconds(5);

    // The time since which the scheduler has been busy, or null if it is idle.
    private DateTimeOffset? _busySince;

    // Nomad: an idle scheduler takes an evaluation at once and records the current index. Later writes do not change that index.
    private ulong? _takenAt;

    private readonly HashSet<UuidKey> _changedEvals = [];
    private readonly HashSet<UuidKey> _changedNodes = [];
    private readonly HashSet<UuidKey> _freedNodes = [];
    private readonly KeyedPriorityQueue<UuidKey, (long, ulong, UuidKey)> _ready = new();
    private readonly KeyedPriorityQueue<UuidKey, DateTimeOffset> _delayed = new();
    private readonly BlockedEvaluations _blocked = new(rejected);
    private readonly ReadyNodes _readyNodes = new(agents);
    private CandidateCache _candidates = new();
    private IdleSystemJobs _idleJobs = new();
    private Snapshot? _latest;

    public string Name => "scheduler";

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        _changedEvals.UnionWith(changes.IdsIn(StateTable.Evals));
        _changedNodes.UnionWith(changes.IdsIn(StateTable.Nodes));
        // Freed resources matter only to blocked evaluations. A changed evaluation counts, too, because it can be blocked.
        if (_blocked.Count > 0 || _changedEvals.Count > 0)
        {
            AddFreedNodes(snapshot, changes);
        }

        _latest = snapshot;
    }

    public void OnReplaced(Snapshot snapshot)
    {
        _changedEvals.ClearAndShrink();
        _changedNodes.ClearAndShrink();
        _freedNodes.Clear();
        _ready.Clear();
        _delayed.Clear();
        _blocked.Clear();
        _latest = snapshot;
        _readyNodes.Reset(snapshot);
        _candidates = new CandidateCache();
        _idleJobs = new IdleSystemJobs();
        foreach (var (key, _) in snapshot.Evals.Rows)
        {
            _changedEvals.Add(key);
        }
    }

    public async ValueTask<StepResult> StepAsync(SimulationContext context)
    {
        CheckChanges(context.Snapshot);
        // Nomad: evaluations are not processed while the broker is paused. The change of the configuration that ends the pause causes the
        // next step.
        if (context.Snapshot.Scheduling.PauseEvalBroker)
        {
            return StepResult.Idle;
        }

        if (_blocked.Superseded.Count > 0)
        {
            return await CancelAsync();
        }

        while (_delayed.TryPeek(context.Now, out var due))
        {
            if (context.Snapshot.Evals.Find(due)?.Record is { } eval)
            {
                SetReady(due, eval);
            }

            _delayed.Remove(due);
        }

        if (!_ready.TryPeek(out var id))
        {
            (_busySince, _takenAt) = (null, null);
            return StepResult.Until(_delayed.Next);
        }

        if (_busySince is null)
        {
            (_busySince, _takenAt) = (context.Now, context.Snapshot.Index);
        }

        var since = _busySince.Value;
        var delay = settings.SchedulingDelay ?? (context.TimeStandsStill ? TimeSpan.Zero : DefaultDelay);
        var waits = context.Snapshot.Evals.Find(id)?.Record.TriggeredBy
            is EvalTrigger.JobRegister or EvalTrigger.JobDeregister or EvalTrigger.AllocFailure;
        // The delay also ends if the date was set back.
        if (waits && context.Now >= since && context.Now < since + delay)
        {
            return StepResult.Until(since + delay);
        }

        await ProcessAsync(context, id);
        _ready.Remove(id);
        _takenAt = null;
        return StepResult.ActedOn("evaluation", id);
    }

    private void AddFreedNodes(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        foreach (var id in changes.IdsIn(StateTable.Allocs))
        {
            var alloc = snapshot.Allocs.Find(id)?.Record;
            if (alloc is { IsClientTerminal: true }
                && _latest?.Allocs.Find(id)?.Record.ClientStatus != alloc.ClientStatus
                && !IsLostWithItsNode(snapshot, alloc))
            {
                _freedNodes.Add(UuidKey.Of(alloc.NodeID));
            }
            else if (alloc is null && _latest?.Allocs.Find(id)?.Record is { IsClientTerminal: false } purged)
            {
                // Nomad: the client stops the work of a purged job, and its report wakes the evaluations.
                _freedNodes.Add(UuidKey.Of(purged.NodeID));
            }
        }
    }

    // Nomad: such a loss wakes no blocked evaluation. The report of the client does, when the node is back.
    private static bool IsLostWithItsNode(Snapshot snapshot, Allocation alloc) =>
        alloc.ClientStatus == AllocClientStatus.Lost && snapshot.Nodes.Find(UuidKey.Of(alloc.NodeID))?.Record.Status != NodeStatus.Ready;

    private async ValueTask<StepResult> CancelAsync()
    {
        await writes.CancelAsync([.. _blocked.Superseded]);
        var first = _blocked.Superseded.First();
        _blocked.Superseded.Clear();
        return StepResult.ActedOn("evaluation", first);
    }

    private void CheckChanges(Snapshot snapshot)
    {
        foreach (var id in _changedEvals)
        {
            Queue(id, snapshot.Evals.Find(id)?.Record);
        }

        _changedEvals.ClearAndShrink();
        Unblock(snapshot);
    }

    private void Unblock(Snapshot snapshot)
    {
        List<Node> nodes = [];
        foreach (var id in _changedNodes)
        {
            if (_readyNodes.Check(id, snapshot) is { } node)
            {
                nodes.Add(node);
            }
        }

        _changedNodes.ClearAndShrink();
        foreach (var id in _freedNodes)
        {
            if (snapshot.Nodes.Find(id)?.Record is { } node)
            {
                nodes.Add(node);
            }
        }

        _freedNodes.Clear();
        if (nodes.Count == 0)
        {
            return;
        }

        foreach (var (id, eval) in _blocked.For(nodes, snapshot))
        {
            SetReady(id, eval);
        }
    }

    private void Queue(UuidKey id, Evaluation? eval)
    {
        if (eval?.Status != EvalStatus.Blocked)
        {
            _blocked.Remove(id);
        }

        if (eval?.Status != EvalStatus.Pending)
        {
            _delayed.Remove(id);
        }

        if (eval is { Status: EvalStatus.Blocked })
        {
            _blocked.Put(id, eval);
        }
        else if (eval is not { Status: EvalStatus.Pending })
        {
            _ready.Remove(id);
        }
        else if (eval.DelayedUntil is { } due)
        {
            _delayed.Set(id, DueTime.At(due));
        }
        else
        {
            SetReady(id, eval);
        }
    }

    // Nomad: the highest priority comes first, and among equals the oldest evaluation.
    private void SetReady(UuidKey id, Evaluation eval) => _ready.Set(id, (-eval.Priority, eval.CreateIndex, id));

    private async ValueTask ProcessAsync(SimulationContext context, UuidKey id)
    {
        if (context.Snapshot.Evals.Find(id)?.Record is not { IsTerminal: false } eval)
        {
            return;
        }

        var inputs = SchedulerInputs.Of(context.Snapshot, id, context.SeededRandom, context.Version) with
        {
            Cancellation = context.Cancellation,
        };
        var now = Timestamp.FromDateTimeOffset(context.Now);
        var decided = Decide(context.Snapshot, eval);
        if (decided.ChangesState)
        {
            await writes.WriteAsync(id, context.Snapshot, decided, Decide);
        }

        SchedulingDecision Decide(Snapshot state, Evaluation current)
        {
            if (_idleJobs.Repeat(current, state, context.Version, TakenAt(current)) is { } repeated)
            {
                return repeated;
            }

            var decision = Scheduler.Process(_blocked.WithLatestClasses(id, current), state, TakenAt(current), now, inputs, _candidates);
            _idleJobs.Note(current, state, context.Version, decision);
            var blocked = decision.Reblocked ?? decision.CreatedEvals.LastOrDefault(created => created.Status == EvalStatus.Blocked);
            rejected.Record(new JobKey(current.Namespace, current.JobID), blocked, state);
            if (decision.Reblocked is { } reblocked)
            {
                _blocked.Put(id, reblocked);
            }

            return decision;
        }
    }

    private ulong? TakenAt(Evaluation eval) =>
        eval is { Status: EvalStatus.Pending, DelayedUntil: null } && _takenAt is not null ? eval.ModifyIndex : _takenAt;
}
