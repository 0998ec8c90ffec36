using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Namespaces;

/// <summary>Reads namespaces: the list and one namespace.</summary>
internal sealed class NamespaceReadService(StateStore store, BlockingQuery blocking)
{
    public async ValueTask<Outcome<ListResult>> ListAsync(string prefix, ReadOptions options, CancellationToken aborted)
    {
        return await blocking.RunAsync(new NamespaceListQuery(store, prefix, options.Permissions), options, aborted);
    }

    public async ValueTask<Outcome<RowResult>> FindAsync(string name, ReadOptions options, CancellationToken aborted)
    {
        var query = new RowQuery<TextKey, Namespace>(store, Schemas.Namespaces, static state => state.Namespaces, new TextKey(name));
        return await blocking.RunAsync(query, options, aborted);
    }
}

/// <summary>
/// Lists namespaces by name. Nomad: the index is the index of the table, at least 1. The list has no pages and no filter.
/// </summary>
/// <param name="prefix">The beginning of the names.</param>
/// <param name="permissions">
/// The permissions of the caller, or null to include all namespaces. Namespaces without any permission are left out.
/// </param>
internal sealed class NamespaceListQuery(StateStore store, string prefix, Permissions? permissions) : IBlockingQuery<ListResult>
{
    public void Watch(ref WatchSet keys)
    {
        var watched = prefix.Length == 0 ? "" : NameBranch.WatchedPart(store.Current.Namespaces.Rows, prefix);
        keys.Add(watched.Length == 0 ? WatchKey.Whole(StateTable.Namespaces) : WatchKey.Prefix(StateTable.Namespaces, watched));
    }

    public ListResult Run()
    {
        var namespaces = store.Current.Namespaces;
        var found = new List<ReadOnlyMemory<byte>>();
        foreach (var (key, row) in namespaces.Rows.LowerBound(new TextKey(prefix)).Ascending())
        {
            if (!key.Text.StartsWith(prefix, StringComparison.Ordinal))
            {
                break;
            }

            if (permissions is null || permissions.Allow(Permission.AnyOfNamespace(key.Text)))
            {
                found.Add(row.Element);
            }
        }

        return new ListResult(Math.Max(1, namespaces.Index), new ListPage(found, null));
    }

    public ulong IndexOf(ListResult response) => response.Index;
}
