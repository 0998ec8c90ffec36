using NomadNodes.Errors;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.ServiceDiscovery;

/// <summary>Reads of the services that are registered with Nomad.</summary>
internal sealed class ServiceDiscoveryReadService(StateStore store, BlockingQuery blocking)
{
    public ValueTask<ListResult> ListNamesAsync(Func<string, bool> isWanted, ReadOptions options, CancellationToken aborted) =>
        blocking.RunAsync(new ServiceNamesQuery(store, isWanted), options, aborted);

    public ValueTask<Outcome<ListResult>> ListAsync(JobKey service, InstancePage page, ReadOptions options, CancellationToken aborted) =>
        RowFilter<ServiceRegistration>.Create(page.Filter, () => ServiceRegistrationFilterType.Instance, aborted)
            .Succeeded(out var filter, out var error)
            ? blocking.RunAsync(new ServiceInstancesQuery(store, service, filter, page), options, aborted)
            : new(error);

    public ValueTask<Outcome<ListResult>> ListOfJobAsync(JobKey job, ReadOptions options, CancellationToken aborted)
    {
        var owner = new ServiceOwner(
            [WatchKey.Exact(StateTable.Services, job.ToString(), WatchSpace.Job), WatchKey.Exact(StateTable.Jobs, job.ToString())],
            state => state.Jobs.Find(job) is not null,
            state => ServiceIndexes.ByJob.Group(state.Services, job),
            JobErrors.NotFound);
        return blocking.RunAsync(new OwnedInstancesQuery(store, owner), options, aborted);
    }

    /// <summary>Nomad: unlike in other reads of an allocation, it must be in the namespace of the request, which cannot be *.</summary>
    public ValueTask<Outcome<ListResult>> ListOfAllocationAsync(string ns, string id, ReadOptions options, CancellationToken aborted)
    {
        if (!UuidKey.TryParse(id, out var parsed, out var reason))
        {
            return new(ServiceErrors.AllocationLookupFailed(reason));
        }

        if (parsed is not { } key)
        {
            return new(ServiceErrors.AllocationNotFound);
        }

        var owner = new ServiceOwner(
            [WatchKey.Whole(StateTable.Services)],
            state => state.Allocs.Find(key)?.Record.Namespace == ns,
            state => ServiceIndexes.ByAllocation.Group(state.Services, key),
            ServiceErrors.AllocationNotFound);
        return blocking.RunAsync(new OwnedInstancesQuery(store, owner), options, aborted);
    }
}

/// <summary>The job or the allocation whose instances are listed.</summary>
internal sealed record ServiceOwner(
    WatchKey[] Watches, Func<Snapshot, bool> Exists, Func<Snapshot, IEnumerable<ServiceRegistration>> Instances, ApiError NotFound);

/// <summary>The filter and the page of a list of service instances.</summary>
internal readonly record struct InstancePage(string Filter, ListOptions Options, ServiceChoice? Choice);

/// <summary>Lists the names of services by namespace. Nomad: the index is the table's, at least 1, as in the following lists.</summary>
internal sealed class ServiceNamesQuery(StateStore store, Func<string, bool> isWanted) : IBlockingQuery<ListResult>
{
    public void Watch(ref WatchSet keys) => keys.Add(WatchKey.Whole(StateTable.Services));

    public ListResult Run()
    {
        var table = store.Current.Services;
        var pieces = Tables.RecordsOf(table)
            .Where(service => isWanted(service.Namespace))
            .GroupBy(static service => service.Namespace, StringComparer.Ordinal)
            .OrderBy(static group => group.Key, StringComparer.Ordinal)
            .Select(static group => (ReadOnlyMemory<byte>)WireBytes.Of(group, Write));
        return new(Math.Max(1, table.Index), new ListPage([.. pieces], null));
    }

    public ulong IndexOf(ListResult response) => response.Index;

    private static void Write(GoWriter w, IGrouping<string, ServiceRegistration> group)
    {
        w.BeginObject();
        w.Member("Namespace"u8, group.Key);
        w.Name("Services"u8);
        w.BeginArray();
        foreach (var service in group
            .GroupBy(static one => one.ServiceName, StringComparer.Ordinal)
            .OrderBy(static one => one.Key, StringComparer.Ordinal))
        {
            w.BeginObject();
            w.Member("ServiceName"u8, service.Key);
            w.List("Tags"u8, [.. service.SelectMany(static one => one.Tags ?? []).Distinct()]);
            w.EndObject();
        }

        w.EndArray();
        w.EndObject();
    }
}

/// <summary>Lists the instances of a job or an allocation, by ID. Nomad: these lists have no filter and no pages.</summary>
internal sealed class OwnedInstancesQuery(StateStore store, ServiceOwner owner) : IBlockingQuery<Outcome<ListResult>>
{
    // A query that loses its owner while it waits gets an empty list.
    private readonly bool _wasMissing = !owner.Exists(store.Current);

    public void Watch(ref WatchSet keys)
    {
        foreach (var key in owner.Watches)
        {
            keys.Add(key);
        }
    }

    public Outcome<ListResult> Run()
    {
        var state = store.Current;
        if (_wasMissing && !owner.Exists(state))
        {
            return owner.NotFound;
        }

        List<ReadOnlyMemory<byte>> pieces =
            [.. owner.Instances(state).Select(service => state.Services.Find(new TextKey(service.ID))!.Element)];
        return new ListResult(Math.Max(1, state.Services.Index), new ListPage(pieces, null));
    }

    /// <summary>Nomad: without the owner, the index is 0, so a query waits.</summary>
    public ulong IndexOf(Outcome<ListResult> response) => response.Succeeded(out var list, out _) ? list.Index : 0;
}

/// <summary>Lists the instances of one service, by ID.</summary>
internal sealed class ServiceInstancesQuery(StateStore store, JobKey name, RowFilter<ServiceRegistration> filter, InstancePage page)
    : IBlockingQuery<Outcome<ListResult>>
{
    public void Watch(ref WatchSet keys) => keys.Add(WatchKey.Exact(StateTable.Services, name.ToString(), WatchSpace.Service));

    public Outcome<ListResult> Run()
    {
        var state = store.Current;
        var instances = ServiceIndexes.ByName.Group(state.Services, name);
        List<ServiceRegistration> found = [];
        string? next = null;
        foreach (var service in instances.Where(service => string.CompareOrdinal(service.ID, page.Options.NextToken) >= 0))
        {
            var isMatch = filter.Matches(service, out var error);
            if (error is not null)
            {
                return error;
            }

            if (isMatch && page.Options.PerPage != 0 && found.Count >= page.Options.PerPage)
            {
                next = service.ID;
                break;
            }

            if (isMatch)
            {
                found.Add(service);
            }
        }

        // Nomad: the choice is among the instances of the page.
        List<ReadOnlyMemory<byte>> pieces =
            [.. (page.Choice?.From(found) ?? found).Select(service => state.Services.Find(new TextKey(service.ID))!.Element)];
        return new ListResult(Math.Max(1, state.Services.Index), new ListPage(pieces, next));
    }

    public ulong IndexOf(Outcome<ListResult> response) => response.Succeeded(out var list, out _) ? list.Index : ulong.MaxValue;
}
