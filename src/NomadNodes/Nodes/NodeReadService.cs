using System.Diagnostics.CodeAnalysis;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Reads of nodes: the list, one node, and a node's allocations.</summary>
internal sealed class NodeReadService(StateStore store, BlockingQuery blocking, CurrentMode mode)
{
    private readonly Func<Node, byte[]?> _writeOlder = node =>
        mode.ApiVersion is not ApiVersion.Default and var version ? WireBytes.In(version, NodeCanonical.Copied(node).In(version)) : null;

    public ValueTask<Outcome<ListResult>> ListAsync(NodeListRequest request, ReadOptions options, CancellationToken aborted)
    {
        if (!UuidPrefix.TryParse(request.Prefix, out var prefix, out var reason))
        {
            return new(NodeErrors.LookupFailed(reason));
        }

        return request.FilterIn(mode.ApiVersion, aborted).Succeeded(out var filter, out var error)
            ? blocking.RunAsync(new NodeListQuery(store, request, prefix, filter, mode), options, aborted)
            : new(error);
    }

    public ValueTask<RowResult> FindAsync(UuidKey? id, ReadOptions options, CancellationToken aborted) =>
        blocking.RunAsync(
            new RowQuery<UuidKey, Node>(store, Schemas.Nodes, static state => state.Nodes, id, _writeOlder), options, aborted);

    /// <summary>Checks whether a text is the ID of a node.</summary>
    public static bool TryParseId(string id, out UuidKey? key, [NotNullWhen(false)] out ApiError? error)
    {
        key = null;
        error = id.Length == 0 ? NodeErrors.MissingId
            : UuidKey.TryParse(id, out key, out var reason) ? null : NodeErrors.LookupFailed(reason);
        return error is null;
    }

    /// <summary>
    /// Nomad: the ID is not validated, and the node is not looked up. The text is converted to lower case and used as a prefix of the node
    /// IDs of allocations.
    /// </summary>
    public async ValueTask<Outcome<ListResult>> AllocationsAsync(string id, ReadOptions options, CancellationToken aborted)
    {
        if (id.Length == 0)
        {
            return NodeErrors.MissingId;
        }

        return await blocking.RunAsync(new NodeAllocationsQuery(store, id.ToLowerInvariant(), options, mode), options, aborted);
    }
}
