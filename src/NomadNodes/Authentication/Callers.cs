using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Authentication;

/// <summary>
/// Authenticates callers by their secret. This requires one lookup of the token and one of its compiled permissions. Policies are parsed
/// when they are first needed, and again only after policies or roles have changed.
/// </summary>
/// <param name="clock">The clock of the cluster, which decides whether a token has expired.</param>
internal sealed class Callers(StateStore store, [ClusterTime] TimeProvider clock, CurrentMode mode)
{
    private readonly NodeSecrets _nodes = new(store);
    private readonly SecretParts _parts = new(store);
    private readonly ConditionalWeakTable<ACLPolicy, PolicyDocument> _parsed = [];
    private volatile CompiledPermissions? _compiled;

    public bool IsEnabled => mode.Value.Acl;

    /// <summary>Gets an object that is replaced whenever tokens, policies or roles change.</summary>
    public object Version => store.Current.Acl;

    /// <summary>
    /// Authenticates a caller, or returns an error with status 403. Nomad: the text is the same for every token that is not valid.
    /// </summary>
    /// <param name="secret">The secret, or an empty string for a request without a token.</param>
    public Outcome<Caller> Resolve(string secret) =>
        Identify(secret).Succeeded(out var caller, out _) ? caller : AclErrors.PermissionDenied;

    /// <summary>
    /// Authenticates a caller like <see cref="Resolve"/>, but the error describes what is wrong with the token. Nomad: only endpoints for
    /// the token itself return this error.
    /// </summary>
    /// <param name="secret">The secret, or an empty string for a request without a token.</param>
    public Outcome<Caller> Identify(string secret)
    {
        if (!IsEnabled)
        {
            return Caller.Unrestricted;
        }

        var state = store.Current.Acl;
        if (secret.Length == 0)
        {
            return CompiledFor(state).Anonymous;
        }

        if (!UuidKey.IsCanonical(secret))
        {
            return AclErrors.NotSigned;
        }

        if (state.Secrets.Find(secret) is not { } accessor || state.Tokens.Find(accessor) is not { } row)
        {
            return OfNode(secret);
        }

        return row.Record.IsExpired(clock.GetUtcNow()) ? AclErrors.TokenExpired : CompiledFor(state).Of(row.Record);
    }

    /// <summary>
    /// Gets the accessor ID of the token with a secret, or null if there is no such token. It is available even if ACLs are disabled or the
    /// token has expired.
    /// </summary>
    public string? AccessorOf(string secret)
    {
        var state = store.Current.Acl;
        return UuidKey.IsCanonical(secret) && state.Secrets.Find(secret) is { } accessor
            ? state.Tokens.Find(accessor)?.Record.AccessorID
            : null;
    }

    /// <summary>Gets whether a text is a secret of a token or node, or a part of one, and not an ID.</summary>
    /// <param name="uuid">A UUID, or hexadecimal digits with or without hyphens.</param>
    public bool IsSecret(ReadOnlySpan<char> uuid)
    {
        if (!UuidKey.TryParseCanonical(uuid, out var key))
        {
            return _parts.Contain(uuid.ToString());
        }

        var state = store.Current;
        if (state.Acl.Secrets.Find(uuid) is not null)
        {
            return true;
        }

        // IDs are checked first, because most UUIDs are IDs and there is no index of the secrets of nodes.
        return state.Nodes.Find(key) is null
            && state.Allocs.Find(key) is null
            && state.Evals.Find(key) is null
            && state.Deployments.Find(key) is null
            && _nodes.Find(uuid.ToString()) is not null;
    }

    private Outcome<Caller> OfNode(string secret) => _nodes.Find(secret) is { } node ? Caller.Of(node) : AclErrors.PermissionDenied;

    // Two requests can compile the same permissions at the same time. The results are equal.
    private CompiledPermissions CompiledFor(AclState state)
    {
        var compiled = _compiled;
        return compiled?.IsOf(state) == true ? compiled : _compiled = new CompiledPermissions(state, _parsed);
    }
}

/// <summary>
/// Finds nodes by their secrets. Few requests contain one, so there is no index. The search compares all nodes and starts with the last one
/// that was found.
/// </summary>
internal sealed class NodeSecrets(StateStore store)
{
    private volatile Node? _last;

    public Node? Find(string secret)
    {
        var nodes = store.Current.Nodes;
        if (_last is { } last && nodes.Find(UuidKey.Of(last.ID)) is { } known && IsSecretOf(known.Record, secret))
        {
            return known.Record;
        }

        foreach (var node in nodes.Rows.Records())
        {
            if (IsSecretOf(node, secret))
            {
                return _last = node;
            }
        }

        return null;
    }

    /// <summary>Compares in constant time, so that the duration reveals nothing about the secret.</summary>
    private static bool IsSecretOf(Node node, string secret) =>
        Same(node.SecretID, secret) || (secret.AsSpan().ContainsAnyInRange('A', 'F') && Same(node.SecretID, secret.ToLowerInvariant()));

    private static bool Same(string one, string other) =>
        CryptographicOperations.FixedTimeEquals(MemoryMarshal.AsBytes(one.AsSpan()), MemoryMarshal.AsBytes(other.AsSpan()));
}
