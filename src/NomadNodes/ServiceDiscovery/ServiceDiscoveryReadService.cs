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
        ListAsync(
            WatchKey.Exact(StateTable.Services, service.ToString(), WatchSpace.Service),
            state => ServiceIndexes.ByName.Group(state.Services, service),
            page,
            options,
            aborted);

    public ValueTask<Outcome<ListResult>> ListOfJobAsync(JobKey job, InstancePage page, ReadOptions options, CancellationToken aborted) =>
        ListAsync(
            WatchKey.Exact(StateTable.Services, job.ToString(), WatchSpace.Job),
            state => ServiceIndexes.ByJob.Group(state.Services, job),
            page,
            options,
            aborted,
            new ServiceOwner(state => state.Jobs.Find(job) is not null, JobErrors.NotFound));

    public ValueTask<Outcome<ListResult>> ListOfAllocationAsync(
        string id, InstancePage page, ReadOptions options, CancellationToken aborted)
    {
        if (!UuidKey.TryParse(id, out var parsed, out var reason))
        {
            return new(ServiceErrors.AllocationLookupFailed(reason));
        }

        return parsed is not { } key ? new(ServiceErrors.AllocationNotFound) : ListAsync(
            WatchKey.Whole(StateTable.Services),
            state => ServiceIndexes.ByAllocation.Group(state.Services, key),
            page,
            options,
            aborted,
            new ServiceOwner(state => state.Allocs.Find(key) is not null, ServiceErrors.AllocationNotFound));
    }

    /// <summary>Gets the namespace of an allocation, or null if it does not exist.</summary>
    public string? NamespaceOfAllocation(string id) =>
        UuidKey.OfOrNull(id) is { } key ? store.Current.Allocs.Find(key)?.Record.Namespace : null;

    private ValueTask<Outcome<ListResult>> ListAsync(
        WatchKey watch,
        Func<Snapshot, IEnumerable<ServiceRegistration>> select,
        InstancePage page,
        ReadOptions options,
        CancellationToken aborted,
        ServiceOwner? owner = null)
    {
        var missing = owner?.Exists(store.Current) == false ? owner : null;
        return RowFilter<ServiceRegistration>.Create(page.Filter, () => ServiceRegistrationFilterType.Instance)
            .Succeeded(out var filter, out var error)
            ? blocking.RunAsync(new ServiceInstancesQuery(store, watch, select, filter, page, missing), options, aborted)
            : new(missing?.NotFound ?? error);
    }
}

/// <summary>The job or the allocation whose instances are listed.</summary>
internal sealed record ServiceOwner(Func<Snapshot, bool> Exists, ApiError NotFound);

/// <summary>The filter and the page of a list of service instances.</summary>
internal readonly record struct InstancePage(string Filter, ListOptions Options, ServiceChoice? Choice = null);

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

/// <summary>Lists the instances of one service, one job or one allocation, by ID.</summary>
/// <param name="watch">The key of the changes that wake the reader.</param>
/// <param name="select">Selects the instances in a snapshot.</param>
/// <param name="missing">The owner, if it did not exist when the request arrived. Nomad: the index is then 0, so a query waits.</param>
internal sealed class ServiceInstancesQuery(
    StateStore store,
    WatchKey watch,
    Func<Snapshot, IEnumerable<ServiceRegistration>> select,
    RowFilter<ServiceRegistration> filter,
    InstancePage page,
    ServiceOwner? missing)
    : IBlockingQuery<Outcome<ListResult>>
{
    public void Watch(ref WatchSet keys) => keys.Add(watch);

    public Outcome<ListResult> Run()
    {
        var state = store.Current;
        if (missing?.Exists(state) == false)
        {
            return missing.NotFound;
        }

        List<ServiceRegistration> found = [];
        string? next = null;
        foreach (var service in select(state).Where(service => string.CompareOrdinal(service.ID, page.Options.NextToken) >= 0))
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

    public ulong IndexOf(Outcome<ListResult> response) =>
        response.Succeeded(out var list, out var error) ? list.Index : error == missing?.NotFound ? 0 : ulong.MaxValue;
}
