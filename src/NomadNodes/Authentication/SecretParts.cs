using System.Collections.Concurrent;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Authentication;

/// <summary>
/// Recognizes parts of the secrets of tokens and nodes. There is no index of parts, so all secrets are compared, but only once for each
/// text until tokens or nodes change.
/// </summary>
internal sealed class SecretParts(StateStore store)
{
    private const int MaxResults = 1_000;
    private const int UuidDigits = 32;

    private volatile SearchResults? _results;

    /// <param name="text">Hexadecimal digits, with or without hyphens.</param>
    public bool Contain(string text)
    {
        var state = store.Current;
        var digits = text.Replace("-", "", StringComparison.Ordinal);
        if (digits.Length > UuidDigits)
        {
            return false;
        }

        if (_results is not { } verdicts || !ReferenceEquals(verdicts.Acl, state.Acl) || !ReferenceEquals(verdicts.Nodes, state.Nodes))
        {
            _results = verdicts = new SearchResults(state.Acl, state.Nodes, new(StringComparer.OrdinalIgnoreCase));
        }

        if (!verdicts.ByDigits.TryGetValue(digits, out var isPart))
        {
            isPart = IsPart(state, digits);
            if (verdicts.ByDigits.Count < MaxResults)
            {
                verdicts.ByDigits[digits] = isPart;
            }
        }

        return isPart;
    }

    // The comparison does not end at a match, so that the duration reveals little about them.
    private static bool IsPart(Snapshot state, string digits)
    {
        var (isOfToken, isOfNode) = (false, false);
        foreach (var token in Tables.RecordsOf(state.Acl.Tokens))
        {
            isOfToken |= Has(token.SecretID, digits);
        }

        // The beginning of an ID is not the secret of a node, although tests often use one UUID for both. Most texts end here.
        if (BeginsId(state.Nodes, digits))
        {
            return isOfToken;
        }

        foreach (var node in Tables.RecordsOf(state.Nodes))
        {
            isOfNode |= Has(node.SecretID, digits);
        }

        return isOfToken || isOfNode;
    }

    private static bool Has(string secret, string digits)
    {
        Span<char> own = stackalloc char[UuidDigits];
        var length = 0;
        foreach (var one in secret)
        {
            if (one != '-' && length < own.Length)
            {
                own[length++] = one;
            }
        }

        return ((ReadOnlySpan<char>)own[..length]).Contains(digits, StringComparison.OrdinalIgnoreCase);
    }

    private static bool BeginsId(Table<UuidKey, Node> nodes, string digits) =>
        UuidPrefix.TryParse(digits[..(digits.Length & ~1)], out var range, out _)
        && nodes.Rows.LowerBound(range.First) is { IsValid: true } first
        && range.Matches(first.Key);

    private sealed record SearchResults(AclState Acl, Table<UuidKey, Node> Nodes, ConcurrentDictionary<string, bool> ByDigits);
}
