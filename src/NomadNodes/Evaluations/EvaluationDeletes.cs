using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Evaluations;

/// <summary>
/// Deletes evaluations. Nomad: this is possible only while the broker is paused, and only for evaluations that have ended.
/// </summary>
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

            if (!IsOver(write, eval))
            {
                return EvaluationErrors.NotOver(eval.ID);
            }

            found.Add(eval);
        }

        return found;
    });

    /// <summary>Deletes the evaluations that match a filter and have ended.</summary>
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
            if (filter.Matches(eval, out _) && IsOver(write, eval))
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
            foreach (var eval in evals)
            {
                write.Evals.Remove(UuidKey.Of(eval.ID), index);
            }

            return new EvaluationsDeleted(evals.Count, index);
        });

    private static bool IsOver(WriteTransaction write, Evaluation eval) =>
        eval.IsTerminal
        && write.AllocsOfEval(UuidKey.Of(eval.ID)).All(alloc => alloc.IsTerminal && alloc.ClientStatus != AllocClientStatus.Running);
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
