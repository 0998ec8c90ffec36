using System.Text;

namespace NomadNodes.Filtering.Parsing;

/// <summary>
/// Estimates the work of a real server's parser, which gives up at a limit. The figures are fitted to its responses, and are a little too
/// low, so that no filter is refused that it accepts. <see cref="Level"/> has the weights of the operands. The cost of a filter is the sum
/// of the prices of its parts, each multiplied by its weight.
/// </summary>
/// <remarks>
/// A real server also gives up on some mistyped filters, such as one with four unclosed brackets, for which this parser reports only the
/// mistake. Its error for the limit has another position, and names a rule.
/// </remarks>
internal static class FilterCost
{
    public const long Limit = 2_000_000;

    public const long OfCollection = 1_000;

    /// <summary>No valid filter within the limit is nested this deep, because each level doubles the cost or adds about 500.</summary>
    public const int MaxDepth = 5_000;

    private const int OfEachComparison = 108;
    private const int OfQuotedCharacter = 4;
    private const int PointerDiscount = 16;

    /// <summary>The cost of <c>""==""</c>. Without this minimum, keys such as <c>[""]</c> could make a cost negative.</summary>
    private const int OfCheapestComparison = 82;

    /// <param name="comparison">The text of a valid comparison.</param>
    public static long OfComparison(ReadOnlySpan<byte> comparison)
    {
        var cost = OfEachComparison + CountCodePoints(comparison);
        var rest = comparison;
        while (rest.IndexOfAny("\"`"u8) is >= 0 and var start)
        {
            var end = start + rest[(start + 1)..].IndexOf(rest[start]) + 2;
            var quoted = rest[start..end];
            // A string that is empty or begins with a slash can be a JSON pointer, and lowers the cost.
            cost += quoted is [(byte)'"', (byte)'"' or (byte)'/', ..] ? -PointerDiscount : OfQuotedCharacter * CountCodePoints(quoted);
            rest = rest[end..];
        }

        return Math.Max(cost, OfCheapestComparison);
    }

    private static long CountCodePoints(ReadOnlySpan<byte> utf8)
    {
        var count = 0L;
        for (; !utf8.IsEmpty; count++)
        {
            Rune.DecodeFromUtf8(utf8, out _, out var width);
            utf8 = utf8[width..];
        }

        return count;
    }
}
