using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Evaluations;

/// <summary>Deletes evaluations. Nomad: this is possible only while the broker is paused.</summary>
internal sealed class EvaluationDeletes(StateStore store)
{
    /// <summary>Deletes either all evaluations or none.</summary>
    public Task<Outcome<EvaluationsDeleted>> DeleteAsync(IReadOnlyList<string> ids) => DeleteAsync(write =>
    {
        var found = new List<Evaluation>();
        foreach (var id in ids)
        {
            if (!UuidKey.TryParse(id, out var key, out var reason))
            {
                return EvaluationErrors.LookupFailed(reason);
            }

            if (key is not { } known || write.Evals.Find(known) is not { } eval)
            {
                return EvaluationErrors.NotFoundOnDelete;
            }

            if (!IsSafeToDelete(write, eval))
            {
                return EvaluationErrors.NotSafeToDelete(eval.ID);
            }

            found.Add(eval);
        }

        return found;
    });

    /// <summary>Deletes the evaluations that match a filter and are safe to delete.</summary>
    /// <param name="filterText">The filter expression, which must not be empty.</param>
    /// <param name="ns">The namespace, or <c>*</c> for all namespaces.</param>
    public Task<Outcome<EvaluationsDeleted>> DeleteAsync(string filterText, string ns) => DeleteAsync(write =>
    {
        if (!RowFilter<Evaluation>.Create(filterText, () => EvaluationFilterType.Instance).Succeeded(out var filter, out _))
        {
            return EvaluationErrors.FilterUnreadable(Filter.TryParse(RawText.Bytes(filterText), out _, out var reason) ? "" : reason);
        }

        var found = new List<Evaluation>();
        foreach (var eval in write.Evals.Rows().Records())
        {
            if (ns != Permission.AllNamespaces && eval.Namespace != ns)
            {
                continue;
            }

            // Nomad: an evaluation for which the filter fails does not match.
            if (filter.Matches(eval, out _) && IsSafeToDelete(write, eval))
            {
                found.Add(eval);
            }
        }

        return found;
    });

    private Task<Outcome<EvaluationsDeleted>> DeleteAsync(Func<WriteTransaction, Outcome<List<Evaluation>>> choose) =>
        store.WriteAsync<Outcome<EvaluationsDeleted>>(write =>
        {
            if (!write.Scheduling.PauseEvalBroker)
            {
                return EvaluationErrors.BrokerRuns;
            }

            if (!choose(write).Succeeded(out var evals, out var error))
            {
                return error;
            }

            var index = evals.Count == 0 ? 0 : write.NextIndex();
            var effects = new JobEffects(write);
            foreach (var eval in evals)
            {
                write.Evals.Remove(UuidKey.Of(eval.ID), index);
                if (!eval.IsTerminal)
                {
                    effects.Touch(new JobKey(eval.Namespace, eval.JobID));
                }
            }

            effects.Store(EventType.EvaluationUpdated);
            return new EvaluationsDeleted(evals.Count, index);
        });

    /// <summary>Nomad: the status of the evaluation does not matter, and neither do allocations that have not started.</summary>
    private static bool IsSafeToDelete(WriteTransaction write, Evaluation eval)
    {
        if (CopiedWork.IsMark(eval, write))
        {
            return false;
        }

        var job = write.Jobs.Find(new JobKey(eval.Namespace, eval.JobID));
        if (job is null || job.Stop || job.Status == JobStatus.Dead)
        {
            return true;
        }

        return !write.AllocsOfEval(UuidKey.Of(eval.ID)).Any(alloc =>
            alloc.ClientStatus is AllocClientStatus.Running or AllocClientStatus.Unknown
            || RescheduleRules.AwaitsReplacement(alloc, job, write.Now));
    }
}

/// <summary>The body of a request to delete evaluations, by ID or by a filter.</summary>
internal sealed class EvalDeleteRequest
{
    public static readonly GoObject<EvalDeleteRequest> Form = new GoObject<EvalDeleteRequest>("structs.EvalDeleteRequest")
        .Member("EvalIDs", GoKinds.Strings, static r => r.EvalIDs, static (r, v) => r.EvalIDs = v)
        .String("Filter", (r, v) => r.Filter = v);

    public List<string>? EvalIDs { get; set; }

    public string Filter { get; set; } = "";
}

/// <summary>The number of deleted evaluations and the index of the write.</summary>
internal sealed record EvaluationsDeleted(int Count, ulong Index) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("Count"u8, (long)Count);
        w.Member("Index"u8, Index);
        w.EndObject();
    }
}
