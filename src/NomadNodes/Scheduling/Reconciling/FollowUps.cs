using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Creates the follow-up evaluations of an evaluation.</summary>
internal sealed class FollowUps(Evaluation eval, Job job, ulong snapshotIndex, SchedulerInputs inputs)
{
    /// <summary>Nomad: allocations that are due within five seconds share a follow-up evaluation.</summary>
    private const long Window = 5_000_000_000;

    private readonly List<Evaluation> _created = [];

    internal IReadOnlyList<Evaluation> Created => _created;

    /// <remarks><paramref name="due"/>: the due time by the ID of the allocation.</remarks>
    /// <returns>The ID of the follow-up evaluation by the ID of the allocation.</returns>
    internal Dictionary<string, string> Add(string trigger, string description, IEnumerable<(string AllocId, Timestamp Due)> due)
    {
        var waiting = new Dictionary<string, string>();
        Evaluation? current = null;
        var first = default(Timestamp);
        foreach (var (allocId, time) in due.OrderBy(entry => entry.Due))
        {
            if (current is null || time > first.AddNanoseconds(Window))
            {
                current = Create(trigger) with { StatusDescription = description, WaitUntil = time };
                _created.Add(current);
                first = time;
            }

            waiting.Add(allocId, current.ID);
        }

        return waiting;
    }

    /// <summary>Creates the evaluations again for another attempt. Nomad: those of earlier attempts are kept.</summary>
    internal IReadOnlyList<Evaluation> Repeat() => [.. _created.Select(eval => eval with { ID = inputs.NewIdText() })];

    /// <summary>Creates the evaluation that continues the update of a system job after the given nanoseconds.</summary>
    internal void AddRollingUpdate(long wait) =>
        _created.Add(Create(EvalTrigger.RollingUpdate) with { Wait = wait, JobModifyIndex = eval.JobModifyIndex });

    private Evaluation Create(string trigger) => new()
    {
        ID = inputs.NewIdText(),
        Namespace = eval.Namespace,
        Priority = eval.Priority,
        Type = eval.Type,
        TriggeredBy = trigger,
        JobID = eval.JobID,
        JobModifyIndex = job.ModifyIndex,
        Status = EvalStatus.Pending,
        PreviousEval = eval.ID,
        SnapshotIndex = snapshotIndex,
    };
}
