using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>Finds the objects of each table whose key begins with a text. If no key can begin with it, the result is empty.</summary>
internal static class SearchTables
{
    public static IEnumerable<SearchItem> Nodes(SearchScope scope, string prefix) =>
        (scope.Permissions.Allow(Permission.NodeRead) ? Under(scope.State.Nodes, prefix) : [])
            .Select(node => new SearchItem(node.ID, node.Name, [node.ID]));

    public static IEnumerable<SearchItem> Allocations(SearchScope scope, string prefix) => Under(scope.State.Allocs, prefix)
        .Where(alloc => scope.Has(alloc.Namespace, NamespaceCapability.ReadJob))
        .Select(alloc => new SearchItem(alloc.ID, alloc.Name, [alloc.Namespace, alloc.ID]));

    public static IEnumerable<SearchItem> Evaluations(SearchScope scope, string prefix) => Under(scope.State.Evals, prefix)
        .Where(eval => scope.Has(eval.Namespace, NamespaceCapability.ReadJob))
        .Select(eval => new SearchItem(eval.ID, eval.ID, null));

    public static IEnumerable<SearchItem> Deployments(SearchScope scope, string prefix) => Under(scope.State.Deployments, prefix)
        .Where(deployment => scope.Has(deployment.Namespace, NamespaceCapability.ReadJob))
        .Select(deployment => new SearchItem(deployment.ID, deployment.ID, null));

    public static IEnumerable<SearchItem> NodePools(SearchScope scope, string prefix) => Named(scope.State.NodePools, prefix)
        .Where(pool => scope.Permissions.Allow(Permission.NodePool(pool.Name, NodePoolCapability.Read)))
        .Select(pool => new SearchItem(pool.Name, pool.Name, [pool.Name]));

    public static IEnumerable<SearchItem> Namespaces(SearchScope scope, string prefix) => Named(scope.State.Namespaces, prefix)
        .Where(ns => scope.Permissions.Allow(Permission.AnyOfNamespace(ns.Name)))
        .Select(ns => new SearchItem(ns.Name, ns.Name, null));

    public static IEnumerable<SearchItem> Variables(SearchScope scope, string prefix)
    {
        var variables = scope.State.Variables.Rows;
        var isOfAll = scope.Namespace == Permission.AllNamespaces;
        var start = isOfAll ? variables.First() : variables.LowerBound(new VariableKey(scope.Namespace, prefix));
        foreach (var (key, _) in start.Ascending())
        {
            if (!isOfAll && (key.Namespace != scope.Namespace || !key.Path.StartsWith(prefix, StringComparison.Ordinal)))
            {
                yield break;
            }

            if (key.Path.StartsWith(prefix, StringComparison.Ordinal)
                && scope.Permissions.Allow(Permission.Variable(key.Namespace, key.Path, VariableCapability.List)))
            {
                yield return new SearchItem(key.Path, key.Path, [key.Namespace, key.Path]);
            }
        }
    }

    public static IEnumerable<SearchItem> Jobs(SearchScope scope, string prefix) =>
        JobRecords(scope, prefix).Select(job => new SearchItem(job.ID, job.Name, [job.Namespace, job.ID]));

    /// <summary>Gets the parts of the first jobs, up to the given number.</summary>
    public static IEnumerable<SearchPart> JobParts(SearchScope scope, int jobs) =>
        JobRecords(scope, "").Take(jobs).SelectMany(Agent.JobParts.Of);

    private static IEnumerable<Job> JobRecords(SearchScope scope, string prefix)
    {
        var jobs = scope.State.Jobs.Rows;
        var isOfAll = scope.Namespace == Permission.AllNamespaces;
        var start = isOfAll ? jobs.First() : jobs.LowerBound(new JobKey(scope.Namespace, prefix));
        foreach (var (_, row) in start.Ascending())
        {
            var job = row.Record;
            var matches = job.ID.StartsWith(prefix, StringComparison.Ordinal);
            if (!isOfAll && (job.Namespace != scope.Namespace || !matches))
            {
                yield break;
            }

            if (matches && scope.Has(job.Namespace, NamespaceCapability.ReadJob))
            {
                yield return job;
            }
        }
    }

    private static IEnumerable<T> Under<T>(Table<UuidKey, T> table, string prefix)
        where T : class
    {
        if (!UuidPrefix.TryParse(prefix, out var range, out _) || range.MatchesNothing)
        {
            yield break;
        }

        foreach (var (key, row) in table.Rows.LowerBound(range.First).Ascending())
        {
            if (!range.Matches(key))
            {
                break;
            }

            yield return row.Record;
        }
    }

    private static IEnumerable<T> Named<T>(Table<TextKey, T> table, string prefix)
        where T : class
    {
        foreach (var (key, row) in table.Rows.LowerBound(new TextKey(prefix)).Ascending())
        {
            if (!key.Text.StartsWith(prefix, StringComparison.Ordinal))
            {
                break;
            }

            yield return row.Record;
        }
    }
}
