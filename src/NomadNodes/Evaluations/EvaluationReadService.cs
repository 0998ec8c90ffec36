using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Evaluations;

/// <summary>Reads of evaluations: the list and one evaluation.</summary>
internal sealed class EvaluationReadService(StateStore store, BlockingQuery blocking, CurrentMode mode)
{
    private OlderEvaluations? Older => mode.ApiVersion.Has(VersionRules.NodeEvaluationsHaveNoPlanDetails) ? new(store) : null;

    /// <summary>Nomad: status and job select evaluations before the page is created. They cannot be combined with a filter.</summary>
    public ValueTask<Outcome<ListResult>> ListAsync(EvaluationListRequest request, ReadOptions options, CancellationToken aborted)
    {
        var list = request.List;
        var chooses = request.Status.Length > 0 || request.JobID.Length > 0;
        if (chooses && list.Filter.Length > 0)
        {
            return new(EvaluationErrors.FilterAmongOthers);
        }

        if (!UuidPrefix.TryParse(list.Prefix, out var prefix, out var reason))
        {
            return new(EvaluationErrors.PrefixFailed(reason));
        }

        if (!RowFilter<Evaluation>.Create(list.Filter, () => EvaluationFilterType.Instance, aborted)
            .Succeeded(out var filter, out var error))
        {
            return new(error);
        }

        var query = new CreationListQuery<Evaluation>(
            store,
            CreationLists.Evals,
            list,
            prefix,
            options.Narrow(filter, static eval => eval.Namespace, NamespaceCapability.ReadJob),
            chooses ? IsWanted(request) : null,
            Older);
        return blocking.RunAsync(query, options, aborted);
    }

    /// <summary>Finds an evaluation.</summary>
    /// <param name="id">The full ID.</param>
    /// <param name="withRelated">Whether to include stubs of the related evaluations.</param>
    /// <param name="options">The options of the read.</param>
    /// <param name="aborted">A token that is cancelled if the client closes the connection.</param>
    public async ValueTask<Outcome<RowResult>> FindAsync(string id, bool withRelated, ReadOptions options, CancellationToken aborted)
    {
        if (!UuidKey.TryParse(id, out var key, out var reason))
        {
            return EvaluationErrors.LookupFailed(reason);
        }

        if (key is { } known
            && store.Current.Evals.Find(known) is { } eval
            && !options.Shows(eval.Record.Namespace, NamespaceCapability.ReadJob))
        {
            return AclErrors.PermissionDenied;
        }

        Func<Evaluation, byte[]?>? writeOlder = Older is { } older ? older.ToJson : null;
        var response = await blocking.RunAsync(
            new RowQuery<UuidKey, Evaluation>(store, Schemas.Evals, static state => state.Evals, key, writeOlder),
            options,
            aborted);
        return withRelated && key is { } present ? WithRelated(response, present) : response;
    }

    private RowResult WithRelated(RowResult response, UuidKey key)
    {
        var state = store.Current;
        if (response.Body is null || state.Evals.Find(key)?.Record is not { } eval)
        {
            return response;
        }

        var related = eval with { RelatedEvals = RelatedEvaluations.Of(state, eval) };
        return new RowResult(eval.ModifyIndex, Older?.ToJson(related) ?? WireBytes.Of(related));
    }

    /// <summary>Counts the evaluations of a namespace. Nomad: the error text for a filter has no prefix.</summary>
    public async ValueTask<Outcome<EvaluationCount>> CountAsync(
        string ns, string prefixText, string filterText, ReadOptions options, CancellationToken aborted)
    {
        if (!UuidPrefix.TryParse(prefixText, out var prefix, out var reason))
        {
            return EvaluationErrors.PrefixFailed(reason);
        }

        if (!RowFilter<Evaluation>.Create(filterText, () => EvaluationFilterType.Instance, aborted).Succeeded(out var filter, out _))
        {
            return EvaluationErrors.FilterUnreadable(Filter.TryParse(RawText.Bytes(filterText), out _, out var error) ? "" : error);
        }

        return await blocking.RunAsync(new EvaluationCountQuery(store, ns, prefix, filter, options), options, aborted);
    }

    private static Func<Evaluation, bool> IsWanted(EvaluationListRequest request) => eval =>
        (request.Status.Length == 0 || eval.Status == request.Status) && (request.JobID.Length == 0 || eval.JobID == request.JobID);
}

/// <summary>The parameters of a list of evaluations.</summary>
/// <param name="List">The common parameters of such lists.</param>
/// <param name="Status">The status, or an empty string for any status.</param>
/// <param name="JobID">The job, or an empty string for any job.</param>
internal sealed record EvaluationListRequest(CreationListRequest List, string Status, string JobID);

/// <summary>Finds the evaluations that are related to an evaluation.</summary>
internal static class RelatedEvaluations
{
    /// <summary>
    /// Gets all evaluations that can be reached through NextEval, PreviousEval and BlockedEval, the nearest ones first. The evaluation
    /// itself and deleted evaluations are left out.
    /// </summary>
    public static IReadOnlyList<EvaluationStub> Of(Snapshot state, Evaluation eval)
    {
        HashSet<string> seen = [eval.ID];
        List<EvaluationStub> related = [];
        var waiting = new Queue<Evaluation>([eval]);
        while (waiting.TryDequeue(out var one))
        {
            foreach (var id in (string[])[one.NextEval, one.PreviousEval, one.BlockedEval])
            {
                if (UuidKey.OfOrNull(id) is not { } key || !seen.Add(id) || state.Evals.Find(key)?.Record is not { } found)
                {
                    continue;
                }

                related.Add(EvaluationStub.Of(found));
                waiting.Enqueue(found);
            }
        }

        return related;
    }
}
