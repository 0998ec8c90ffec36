using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Allocations;

/// <summary>Reads allocations: the list, one allocation, and the allocations of an evaluation.</summary>
internal sealed class AllocationReadService(StateStore store, BlockingQuery blocking)
{
    public ValueTask<Outcome<ListResult>> ListAsync(
        CreationListRequest list, AllocListFields fields, ReadOptions options, CancellationToken aborted)
    {
        if (!UuidPrefix.TryParse(list.Prefix, out var prefix, out var reason))
        {
            return new(AllocationErrors.LookupFailed(reason));
        }

        if (!RowFilter<Allocation>.Create(list.Filter, () => AllocationFilterType.Instance, aborted)
            .Succeeded(out var filter, out var error))
        {
            return new(error);
        }

        var elements = fields == AllocListFields.Default ? null : new AllocationElements(fields);
        return blocking.RunAsync(
            new CreationListQuery<Allocation>(
                store,
                CreationLists.Allocs,
                list,
                prefix,
                options.Narrow(filter, static alloc => alloc.Namespace, NamespaceCapability.ReadJob),
                null,
                elements),
            options,
            aborted);
    }

    public async ValueTask<Outcome<RowResult>> FindAsync(string id, ReadOptions options, CancellationToken aborted)
    {
        if (!UuidKey.TryParse(id, out var key, out var reason))
        {
            return AllocationErrors.LookupFailed(reason);
        }

        if (key is { } wanted
            && store.Current.Allocs.Find(wanted) is { } alloc
            && !options.Shows(alloc.Record.Namespace, NamespaceCapability.ReadJob))
        {
            return AllocationErrors.Unknown(id);
        }

        return await blocking.RunAsync(
            new RowQuery<UuidKey, Allocation>(store, Schemas.Allocs, static state => state.Allocs, key, WriteWithPortsOfTasks),
            options,
            aborted);
    }

    // Nomad: only the read of one allocation shows the ports of tasks among the shared ones. Lists and events do not.
    private static byte[]? WriteWithPortsOfTasks(Allocation alloc)
    {
        var shown = alloc.AllocatedResources?.WithPortsOfTasks();
        return ReferenceEquals(shown, alloc.AllocatedResources) ? null : WireBytes.Of(alloc with { AllocatedResources = shown });
    }

    /// <summary>Nomad: the server does not check whether the evaluation exists.</summary>
    public async ValueTask<Outcome<ListResult>> OfEvaluationAsync(string id, ReadOptions options, CancellationToken aborted)
    {
        if (!UuidKey.TryParse(id, out var key, out var reason))
        {
            return AllocationErrors.LookupFailed(reason);
        }

        if (key is { } eval
            && store.Current.Evals.Find(eval) is { } row
            && !options.Shows(row.Record.Namespace, NamespaceCapability.ReadJob))
        {
            return AclErrors.PermissionDenied;
        }

        var watch = key is { } known
            ? WatchKey.Exact(StateTable.Allocs, known.ToHex(), WatchSpace.Eval)
            : WatchKey.Whole(StateTable.Allocs);
        var query = new GroupListQuery<UuidKey, Allocation>(store, static state => state.Allocs, AllocIndexes.ByEval, key, watch);
        return await blocking.RunAsync(query, options, aborted);
    }
}

/// <summary>Writes the stubs of allocations with members that the stored rows do not contain.</summary>
internal sealed class AllocationElements(AllocListFields fields) : IElementWriter<Allocation>
{
    public ReadOnlyMemory<byte> Write(Allocation record) =>
        WireBytes.Of((record, fields), static (w, one) => AllocListStub.Write(w, one.record, one.fields));
}
