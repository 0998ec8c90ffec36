using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Deployments;

/// <summary>Reads deployments: the list and one deployment.</summary>
internal sealed class DeploymentReadService(StateStore store, BlockingQuery blocking)
{
    public ValueTask<Outcome<ListResult>> ListAsync(CreationListRequest request, ReadOptions options, CancellationToken aborted)
    {
        if (!UuidPrefix.TryParse(request.Prefix, out var prefix, out var reason))
        {
            return new(DeploymentErrors.PrefixFailed(reason));
        }

        return RowFilter<Deployment>.Create(request.Filter, () => DeploymentFilterType.Instance, aborted)
            .Succeeded(out var filter, out var error)
            ? blocking.RunAsync(
                new CreationListQuery<Deployment>(
                    store,
                    CreationLists.Deployments,
                    request,
                    prefix,
                    options.Narrow(filter, static one => one.Namespace, NamespaceCapability.ReadJob),
                    null,
                    null),
                options,
                aborted)
            : new(error);
    }

    /// <summary>Nomad: a deployment that does not exist has no allocations.</summary>
    public async ValueTask<Outcome<ListResult>> AllocationsAsync(string id, ReadOptions options, CancellationToken aborted)
    {
        if (!UuidKey.TryParse(id, out var key, out var reason))
        {
            return DeploymentErrors.LookupFailed(reason);
        }

        if (key is not { } known || store.Current.Deployments.Find(known)?.Record is not { } deployment)
        {
            return new ListResult(store.Current.Allocs.Index, ListPage.Empty);
        }

        var job = new JobKey(deployment.Namespace, deployment.JobID);
        var query = new GroupListQuery<JobKey, Allocation>(
            store, static state => state.Allocs, AllocIndexes.ByJob, job, WatchKey.Exact(StateTable.Allocs, job.ToString(), WatchSpace.Job))
        {
            Choice = _ => alloc => alloc.DeploymentID == deployment.ID,
        };
        return await blocking.RunAsync(query, options, aborted);
    }

    public async ValueTask<Outcome<RowResult>> FindAsync(string id, ReadOptions options, CancellationToken aborted)
    {
        if (!UuidKey.TryParse(id, out var key, out var reason))
        {
            return DeploymentErrors.LookupFailed(reason);
        }

        if (key is { } known
            && store.Current.Deployments.Find(known) is { } one
            && !options.Shows(one.Record.Namespace, NamespaceCapability.ReadJob))
        {
            return AclErrors.PermissionDenied;
        }

        return await blocking.RunAsync(
            new RowQuery<UuidKey, Deployment>(store, Schemas.Deployments, static state => state.Deployments, key),
            options,
            aborted);
    }
}
