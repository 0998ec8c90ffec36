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

    private static readonly SecretIndex Empty = new(SortedTree<UuidKey, Owners>.Empty);

    private readonly SortedTree<UuidKey, Owners> _owners;

    private SecretIndex(SortedTree<UuidKey, Owners> owners) => _owners = owners;

    public static SecretIndex Of(Table<UuidKey, ACLToken> tokens) => tokens.Count == 0
        ? Empty
        : Empty.With(Tables.RecordsOf(tokens).Select(token => (Before: (ACLToken?)null, After: (ACLToken?)token)));

    /// <summary>Returns the index after changes of tokens.</summary>
    public SecretIndex With(IEnumerable<(ACLToken? Before, ACLToken? After)> changes)
    {
        var owners = _owners.Edit();
        foreach (var (before, after) in changes)
        {
            if (before is not null)
            {
                var digest = DigestOf(before.SecretID);
                var others = Array.FindAll(owners.Find(digest)?.Tokens ?? [], token => token.AccessorID != before.AccessorID);
                if (others.Length == 0)
                {
                    owners.Remove(digest);
                }
                else
                {
                    owners.Set(digest, new Owners(others));
                }
            }

            if (after is not null)
            {
                var digest = DigestOf(after.SecretID);
                owners.Set(digest, new Owners([.. owners.Find(digest)?.Tokens ?? [], after]));
            }
        }

        return new SecretIndex(owners.ToTree());
    }

    /// <summary>Gets the accessor ID of the newest token with a secret. Secrets are UUIDs, so letter case is ignored.</summary>
    public UuidKey? Find(ReadOnlySpan<char> secret) => _owners.Count == 0 ? null : _owners.Find(DigestOf(secret))?.Newest;

    private static UuidKey DigestOf(ReadOnlySpan<char> secret)
    {
        // A secret is a UUID. Longer texts cannot match, so the rest of them is not needed.
        Span<char> lower = stackalloc char[Math.Min(secret.Length, 64)];
        secret[..lower.Length].ToLowerInvariant(lower);
        Span<byte> digest = stackalloc byte[DigestBytes];
        SHA256.HashData(MemoryMarshal.AsBytes(lower), digest);
        return UuidKey.FromBytes(digest[..UuidKey.ByteCount]);
    }

    /// <summary>The tokens with one secret. There can be several, because an upload and a bootstrap choose their secret.</summary>
    private sealed record Owners(ACLToken[] Tokens) : ITreeRow
    {
        public UuidKey Newest { get; } = UuidKey.Of(Tokens.MaxBy(token => token.CreateIndex)!.AccessorID);

        public int Weight => 0;

        // The index is never sent as a list.
        public ReadOnlyMemory<byte> Element => default;
    }
}
