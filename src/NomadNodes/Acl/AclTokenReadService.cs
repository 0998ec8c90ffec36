using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Acl;

internal sealed class AclTokenReadService(StateStore store, BlockingQuery blocking)
{
    /// <summary>Nomad: the order is the order of creation or, with a prefix, the order of the accessor IDs.</summary>
    public async ValueTask<Outcome<ListResult>> ListAsync(
        string prefixText, string filterText, ListOptions page, ReadOptions options, CancellationToken aborted)
    {
        if (!UuidPrefix.TryParse(prefixText, out var prefix, out var reason))
        {
            return AclErrors.LookupFailed(reason);
        }

        if (!RowFilter<ACLToken>.Create(filterText, () => ACLTokenFilterType.Instance, aborted).Succeeded(out var filter, out var error))
        {
            return error;
        }

        return await RunAsync(
            state => List(state, prefix, filter, page),
            static response => response.Succeeded(out var list, out _) ? list.Index : ulong.MaxValue, options, aborted);
    }

    /// <summary>
    /// Finds a token. A management token can read all tokens, and other tokens only themselves. Nomad: the error for an accessor ID that is
    /// not valid comes first.
    /// </summary>
    public async ValueTask<Outcome<RowResult>> FindAsync(Caller caller, string accessor, ReadOptions options, CancellationToken aborted)
    {
        if (!UuidKey.TryParse(accessor, out var key, out var reason))
        {
            return AclErrors.LookupFailed(reason);
        }

        var isOwn = key is { } wanted
            && caller.Token is { IsManagement: false } own
            && UuidKey.IsCanonical(own.AccessorID)
            && UuidKey.Of(own.AccessorID) == wanted;
        if (!caller.IsManagement && !isOwn)
        {
            return AclErrors.PermissionDenied;
        }

        return await RunAsync(state => Find(state, key), static found => found.Index, options, aborted);
    }

    /// <summary>
    /// Finds the caller's token. Nomad: this read never blocks, and the placeholder tokens are not stored and have the index 0.
    /// </summary>
    public RowResult FindSelf(Caller caller)
    {
        if (caller.Token is not { } token)
        {
            return new RowResult(0, null);
        }

        return UuidKey.IsCanonical(token.AccessorID)
            ? Find(store.Current.Acl, UuidKey.Of(token.AccessorID))
            : new RowResult(0, WireBytes.Of(token));
    }

    private static RowResult Find(AclState state, UuidKey? key) => key is { } known && state.Tokens.Find(known) is { Record: var token }
        ? new RowResult(token.ModifyIndex, WireBytes.Of(TokenPolicies.WithPresentRoles(state, token)))
        : new RowResult(Math.Max(1, state.Tokens.Index), null);

    private static Outcome<ListResult> List(AclState state, UuidPrefix prefix, RowFilter<ACLToken> filter, ListOptions options)
    {
        var tokens = Tables.RecordsOf(state.Tokens)
            .Where(token => prefix.Matches(UuidKey.Of(token.AccessorID)))
            .Select(TokenPolicies.AsStored);
        var hasPrefix = prefix.Length > 0 || prefix.MatchesNothing;
        // The tokens are sorted by accessor ID. The sort is stable, so tokens with the same index stay in that order.
        var up = hasPrefix ? tokens : tokens.OrderBy(token => token.CreateIndex);
        var sorted = options.Reverse ? up.Reverse() : up;
        var page = hasPrefix
            ? AclTokenPage.Of(sorted, options, filter, static token => token.AccessorID, string.CompareOrdinal)
            : AclTokenPage.Of(sorted, options, filter, AclTokenPage.TokenOf, AclTokenPage.Compare);
        return page.Succeeded(out var made, out var error) ? new ListResult(Math.Max(1, state.Tokens.Index), made) : error;
    }

    private ValueTask<TResult> RunAsync<TResult>(
        Func<AclState, TResult> read, Func<TResult, ulong> indexOf, ReadOptions options, CancellationToken aborted) =>
        blocking.RunAsync(new StateQuery<TResult>(store, read, indexOf, StateTable.AclTokens, StateTable.AclRoles), options, aborted);
}
