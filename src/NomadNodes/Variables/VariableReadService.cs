using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Variables;

/// <summary>Reads variables: the list and one variable.</summary>
internal sealed class VariableReadService(StateStore store, BlockingQuery blocking)
{
    /// <summary>Lists the variables that the caller may list.</summary>
    public ValueTask<Outcome<ListResult>> ListAsync(
        string ns, string prefix, string filterText, ListOptions page, ReadOptions options, CancellationToken aborted)
    {
        if (!RowFilter<Variable>.Create(filterText, () => VariableFilterType.Instance, aborted).Succeeded(out var filter, out var error))
        {
            return new(error);
        }

        if (options.Permissions is { } permissions)
        {
            filter =
                filter.And(variable => permissions.Allow(Permission.Variable(variable.Namespace, variable.Path, VariableCapability.List)));
        }

        return blocking.RunAsync(new VariableListQuery(store, ns, prefix, filter, page), options, aborted);
    }

    public async ValueTask<Outcome<RowResult>> FindAsync(string ns, string path, ReadOptions options, CancellationToken aborted)
    {
        var query = new RowQuery<VariableKey, Variable>(
            store, Schemas.Variables, static state => state.Variables, new VariableKey(ns, path));
        var response = await blocking.RunAsync(query, options, aborted);
        return response with { Index = Math.Max(1, response.Index) };
    }
}

/// <summary>
/// Lists the variables of one or all namespaces by namespace and path. Nomad: <c>reverse</c> has no effect, and the index is at least 1.
/// </summary>
internal sealed class VariableListQuery(StateStore store, string ns, string prefix, RowFilter<Variable> filter, ListOptions options)
    : IBlockingQuery<Outcome<ListResult>>
{
    private const string AllNamespaces = "*";

    private readonly ListOptions _options = options with { Reverse = false };

    public void Watch(ref WatchSet keys) =>
        keys.Add(
            ns == AllNamespaces
                ? WatchKey.Whole(StateTable.Variables)
                : WatchKey.Prefix(StateTable.Variables, new VariableKey(ns, prefix).ToString()));

    public Outcome<ListResult> Run()
    {
        var table = store.Current.Variables;
        var page = new Paginator<VariableKey, Variable>(_options, static variable => $"{variable.Namespace}.{variable.Path}", filter, null);
        var start = ns == AllNamespaces ? table.Rows.First() : table.Rows.LowerBound(new VariableKey(ns, prefix));
        foreach (var entry in start.Ascending())
        {
            if (ns != AllNamespaces && entry.Key.Namespace != ns)
            {
                break;
            }

            if (entry.Key.Path.StartsWith(prefix, StringComparison.Ordinal) && !page.Add(entry.Leaf, entry.Index))
            {
                break;
            }
        }

        return page.Error is { } error ? error : new ListResult(Math.Max(1, table.Index), page.ToPage());
    }

    public ulong IndexOf(Outcome<ListResult> response) => response.Succeeded(out var list, out _) ? list.Index : ulong.MaxValue;
}
