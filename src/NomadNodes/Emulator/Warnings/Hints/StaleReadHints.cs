using Microsoft.AspNetCore.Http;
using NomadNodes.Http;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Finds clients that change an object, and then get its earlier state from a server that is behind.</summary>
internal sealed class StaleReadHints(ClusterWarnings warnings, StateStore store, UrlSecrets secrets) : IDetector, IStatefulService
{
    private const int MaxWrites = 1000;

    private readonly Lock _lock = new();

    // The last write to each object while the server was behind.
    private readonly Dictionary<int, OwnWrite> _writes = [];

    public void OnEnded(ClientExchange exchange)
    {
        if (store.Frozen.OwnCopyIndex is not { } copyIndex)
        {
            return;
        }

        if (exchange is { Request.IsWrite: true, HasSucceeded: true, ResponseIndex: { } index } && index > copyIndex)
        {
            Remember(exchange, index);
        }
        else if (IsStaleResponse(exchange) && Find(exchange) is { } write && write.Index > copyIndex)
        {
            warnings.Report(
                HintKind.StaleOwnWrite,
                RequestText.SubjectOf(exchange.Request),
                (exchange.Context, secrets, write),
                static seen => new Mistake(
                    $"A read with stale got a state from before the service's own write {seen.write.Request} at index {seen.write.Index}.",
                    RequestText.Of(seen.Context, seen.secrets),
                    "After a write, read without stale, or block until X-Nomad-Index has reached the index of the write."));
        }
    }

    public void OnReplaced(Replacement replacement)
    {
        lock (_lock)
        {
            _writes.Clear();
        }
    }

    // Blocking queries do not count. Their clients compare indexes, so they can detect an old response.
    private static bool IsStaleResponse(ClientExchange exchange) =>
        exchange is { End: RequestEnd.Answered, Request: { Responder: Responder.OwnCopy, IsWatch: false } }
        && exchange.Context.Response.StatusCode is StatusCodes.Status200OK or StatusCodes.Status404NotFound;

    /// <summary>Gets a hash of the client's token and the object. A node has several paths, and any other object has one.</summary>
    private static int KeyOf(ClientExchange exchange)
    {
        var target = exchange.Request.Target;
        var token = RequestToken.Of(exchange.Context.Request);
        if (NodePaths.NodeOf(target) is { } node && (exchange.Request.IsWrite || RawTarget.Path(target).Count('/') == 3))
        {
            return HashCode.Combine(token, node);
        }

        var name = GoQuery.Parse(target).Get("namespace");
        return HashCode.Combine(token, string.GetHashCode(RawTarget.Path(target)), name.Length == 0 ? "default" : name);
    }

    private void Remember(ClientExchange exchange, ulong index)
    {
        // An evaluation of a node has an index, but does not change the node.
        if (RawTarget.Path(exchange.Request.Target).EndsWith("/evaluate"))
        {
            return;
        }

        var write = new OwnWrite(RequestText.Of(exchange.Context, secrets), index);
        lock (_lock)
        {
            if (_writes.Count == MaxWrites)
            {
                _writes.Clear();
            }

            _writes[KeyOf(exchange)] = write;
        }
    }

    private OwnWrite? Find(ClientExchange exchange)
    {
        lock (_lock)
        {
            return _writes.GetValueOrDefault(KeyOf(exchange));
        }
    }

    private sealed record OwnWrite(string Request, ulong Index);
}
