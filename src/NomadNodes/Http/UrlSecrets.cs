using System.Buffers;
using System.Globalization;
using System.Text.RegularExpressions;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>
/// Replaces the secrets of tokens and nodes in request targets, wherever they are: people ask for <c>/v1/acl/token/SECRET</c> and
/// <c>prefix=SECRET</c>, often with a part of it.
/// </summary>
/// <param name="isSecret">Whether a UUID is a secret of the cluster, or a shorter text a part of one.</param>
internal sealed partial class UrlSecrets(Func<ReadOnlySpan<char>, bool> isSecret)
{
    private const string Redacted = "redacted";
    // As long as the short IDs that the nomad command shows. Fewer digits say little about a secret, and many names contain them.
    private const int ShortestPart = 8;
    private const int UuidLength = 36;

    private static readonly SearchValues<char> DigitsAndHyphens = SearchValues.Create("0123456789abcdefABCDEF-");

    /// <summary>For servers without secrets.</summary>
    public static UrlSecrets None { get; } = new(_ => false);

    /// <returns>The target itself when there is nothing to hide.</returns>
    public string Hide(string target)
    {
        if (!CanHoldSecret(target))
        {
            return target;
        }

        return target.Contains('%') ? Part().Replace(target, match => HideInPart(match.Value)) : HideIn(target);
    }

    /// <summary>Rules out most targets, in their escaped and their decoded form.</summary>
    private bool CanHoldSecret(string target) => HasSuspectDigits(target) || (target.Contains('%') && HasSuspectDigits(Decode(target)));

    private bool HasSuspectDigits(ReadOnlySpan<char> target)
    {
        for (var start = 0; start <= target.Length - ShortestPart;)
        {
            // A secret that begins in the next eight characters would include the eighth.
            if (!DigitsAndHyphens.Contains(target[start + ShortestPart - 1]))
            {
                start += ShortestPart;
                continue;
            }

            var rest = target[start..];
            var length = rest.IndexOfAnyExcept(DigitsAndHyphens);
            var digits = length < 0 ? rest : rest[..length];
            if (digits.Length >= ShortestPart && (!IsOneText(digits) || isSecret(digits)))
            {
                return true;
            }

            start += digits.Length + 1;
        }

        return false;
    }

    /// <summary>Gets whether digits are a whole UUID or a shorter text, and not several of them.</summary>
    private static bool IsOneText(ReadOnlySpan<char> digits) =>
        digits.Length < UuidLength
            ? digits[0] != '-' && digits[^1] != '-' && !digits.Contains("--", StringComparison.Ordinal)
            : UuidKey.HasCanonicalHyphens(digits) && digits.Count('-') == 4;

    /// <summary>
    /// Any character of a secret can be escaped. Then the whole part is replaced, because its places do not match those of the decoded
    /// text.
    /// </summary>
    private string HideInPart(string part)
    {
        var shown = HideIn(part);
        var decoded = Decode(part);
        var hidden = HideIn(decoded);
        return hidden == decoded || hidden == Decode(shown) ? shown : Redacted;
    }

    /// <summary>A client can escape a text twice, or leave a percent sign unescaped. A reader still recognizes the secret.</summary>
    private static string Decode(string text)
    {
        if (PercentText.IsValid(text) && !text.Contains("%25", StringComparison.Ordinal))
        {
            return PercentText.Decode(text, plusIsSpace: false);
        }

        return Escape().Replace(
            text, match => ((char)byte.Parse(match.ValueSpan[^2..], NumberStyles.HexNumber, CultureInfo.InvariantCulture)).ToString());
    }

    private string HideIn(string text) =>
        Digits().Replace(
            Uuid().Replace(text, match => isSecret(match.Value) ? Redacted : match.Value),
            match => !Uuid().IsMatch(match.Value) && isSecret(match.Value) ? Redacted : match.Value);

    [GeneratedRegex(
        "[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Uuid();

    [GeneratedRegex("[0-9a-f](?:-?[0-9a-f]){7,}", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Digits();

    [GeneratedRegex("%(?:25)*[0-9a-fA-F]{2}")]
    private static partial Regex Escape();

    [GeneratedRegex("[^/?&=]+")]
    private static partial Regex Part();
}
