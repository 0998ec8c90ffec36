using System.Text;

namespace NomadNodes.Http;

/// <summary>
/// Removes secrets from a request target: the values of parameters with the name of a secret, and filters that contain such a name.
/// </summary>
internal static class SecretQuery
{
    /// <summary>Removes the secrets.</summary>
    /// <returns>The original target if it contains no secrets.</returns>
    public static string Redact(string target)
    {
        var start = target.IndexOf('?') + 1;
        if (start == 0 || !HasSecret(target.AsSpan(start)))
        {
            return target;
        }

        var clean = new StringBuilder(target, 0, start, target.Length);
        foreach (var range in target.AsSpan(start).Split('&'))
        {
            Append(clean, target.AsSpan(start)[range]);
            clean.Append('&');
        }

        return clean.ToString(0, clean.Length - 1);
    }

    private static bool HasSecret(ReadOnlySpan<char> query)
    {
        // Both names and values can be escaped.
        if (!query.Contains('%') && !SecretNames.Mentioned(query))
        {
            return false;
        }

        foreach (var range in query.Split('&'))
        {
            if (IsSecret(query[range]))
            {
                return true;
            }
        }

        return false;
    }

    private static void Append(StringBuilder clean, ReadOnlySpan<char> pair)
    {
        if (IsSecret(pair))
        {
            clean.Append(pair[..(pair.IndexOf('=') + 1)]).Append(SecretNames.Redacted);
        }
        else
        {
            clean.Append(pair);
        }
    }

    private static bool IsSecret(ReadOnlySpan<char> pair)
    {
        var equals = pair.IndexOf('=');
        if (equals < 0 || equals + 1 == pair.Length)
        {
            return false;
        }

        var name = Decode(pair[..equals]);
        return SecretNames.Name(name) || (name is "filter" && SecretNames.Mentioned(Decode(pair[(equals + 1)..])));
    }

    private static ReadOnlySpan<char> Decode(ReadOnlySpan<char> text) =>
        text.ContainsAny('%', '+') && PercentText.IsValid(text) ? PercentText.Decode(text, plusIsSpace: true) : text;
}
