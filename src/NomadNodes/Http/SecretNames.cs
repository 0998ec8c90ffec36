using System.Buffers;

namespace NomadNodes.Http;

/// <summary>The names of secrets, for the journal and the log. A secret with an unusual name cannot be recognized.</summary>
internal static class SecretNames
{
    /// <summary>The text that replaces a secret.</summary>
    public const string Redacted = "redacted";

    // A space stands for each way to join two words.
    private static readonly string[] Terms =
    [
        "secret", "token", "pass word", "passwd", "pass phrase", "authorization", "cookie", "credential",
        "api key", "private key", "access key",
    ];

    private static readonly string[] Separators = ["", "-", "_", "__", "."];

    private static readonly SearchValues<string> Words = SearchValues.Create(
        [.. Terms.SelectMany(term => Separators.Select(separator => term.Replace(" ", separator, StringComparison.Ordinal))).Distinct()],
        StringComparison.OrdinalIgnoreCase);

    // These names only look like secrets. Tests need their values, because they belong to pages and repeated requests.
    private static readonly string[] Harmless = ["next_token", "NextToken", "idempotency_token", "IdempotencyToken"];

    /// <summary>Gets whether a name belongs to a secret.</summary>
    public static bool Name(ReadOnlySpan<char> name)
    {
        if (!Mentioned(name))
        {
            return false;
        }

        foreach (var harmless in Harmless)
        {
            if (name.Equals(harmless, StringComparison.OrdinalIgnoreCase))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Gets whether a text contains the name of a secret.</summary>
    public static bool Mentioned(ReadOnlySpan<char> text) => text.ContainsAny(Words);
}
