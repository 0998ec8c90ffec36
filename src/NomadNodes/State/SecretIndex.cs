using System.Runtime.InteropServices;
using System.Security.Cryptography;
using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>
/// Finds tokens by secret. The index contains digests, so that neither the duration of a lookup nor the order of the index reveals anything
/// about a secret.
/// </summary>
internal sealed class SecretIndex
{
    private const int DigestBytes = 32;

    private static readonly SecretIndex Empty = new(SortedTree<UuidKey, Accessor>.Empty);

    private readonly SortedTree<UuidKey, Accessor> _accessors;

    private SecretIndex(SortedTree<UuidKey, Accessor> accessors) => _accessors = accessors;

    public static SecretIndex Of(Table<UuidKey, ACLToken> tokens) => tokens.Count == 0
        ? Empty
        : Empty.With(Tables.RecordsOf(tokens).Select(token => (Before: (ACLToken?)null, After: (ACLToken?)token)));

    /// <summary>Returns the index after changes of tokens.</summary>
    public SecretIndex With(IEnumerable<(ACLToken? Before, ACLToken? After)> changes)
    {
        var accessors = _accessors.Edit();
        // All removals come first, because a secret can move from one token to another.
        var all = changes.ToList();
        foreach (var (before, _) in all)
        {
            if (before is not null)
            {
                accessors.Remove(DigestOf(before.SecretID));
            }
        }

        foreach (var (_, after) in all)
        {
            if (after is not null)
            {
                accessors.Set(DigestOf(after.SecretID), new Accessor(UuidKey.Of(after.AccessorID)));
            }
        }

        return new SecretIndex(accessors.ToTree());
    }

    /// <summary>Gets the accessor ID of the token with a secret. Secrets are UUIDs, so letter case is ignored.</summary>
    public UuidKey? Find(ReadOnlySpan<char> secret) => _accessors.Count == 0 ? null : _accessors.Find(DigestOf(secret))?.Id;

    private static UuidKey DigestOf(ReadOnlySpan<char> secret)
    {
        // A secret is a UUID. Longer texts cannot match, so the rest of them is not needed.
        Span<char> lower = stackalloc char[Math.Min(secret.Length, 64)];
        secret[..lower.Length].ToLowerInvariant(lower);
        Span<byte> digest = stackalloc byte[DigestBytes];
        SHA256.HashData(MemoryMarshal.AsBytes(lower), digest);
        return UuidKey.FromBytes(digest[..UuidKey.ByteCount]);
    }

    private sealed record Accessor(UuidKey Id) : ITreeRow
    {
        public int Weight => 0;

        // The index is never sent as a list.
        public ReadOnlyMemory<byte> Element => default;
    }
}
