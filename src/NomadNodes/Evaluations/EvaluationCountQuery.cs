using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Evaluations;

/// <summary>Counts the evaluations of a namespace that have a prefix and match a filter.</summary>
internal sealed class EvaluationCountQuery(
    StateStore store, string ns, UuidPrefix prefix, RowFilter<Evaluation> filter, ReadOptions options)
    : IBlockingQuery<Outcome<EvaluationCount>>
{
    public void Watch(ref WatchSet keys) => keys.Add(WatchKey.Whole(StateTable.Evals));

    public Outcome<EvaluationCount> Run()
    {
        var evals = store.Current.Evals;
        var count = 0;
        foreach (var (key, row) in evals.Rows)
        {
            var eval = row.Record;
            if (!prefix.Matches(key)
                || (ns != Permission.AllNamespaces && eval.Namespace != ns)
                || !options.Shows(eval.Namespace, NamespaceCapability.ReadJob))
            {
                continue;
            }

            if (filter.Matches(eval, out var error))
            {
                count++;
            }

            if (error is not null)
            {
                return error;
            }
        }

        return new EvaluationCount(evals.Index, count);
    }

    public ulong IndexOf(Outcome<EvaluationCount> response) => response.Succeeded(out var counted, out _) ? counted.Index : ulong.MaxValue;
}

internal readonly record struct EvaluationCount(ulong Index, int Count);
