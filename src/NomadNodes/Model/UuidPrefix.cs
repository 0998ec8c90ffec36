using System.Diagnostics.CodeAnalysis;

namespace NomadNodes.Model;

/// <summary>A range of UUIDs that begin with the same bytes. The default value contains all UUIDs.</summary>
internal readonly record struct UuidPrefix
{
    private UuidPrefix(UuidKey first, int bytes) => (First, Length) = (first, bytes);

    /// <summary>Gets the lowest UUID with the prefix.</summary>
    internal UuidKey First { get; }

    /// <summary>Gets the highest UUID with the prefix.</summary>
    internal UuidKey Last => new(Filled(First.High, Length), Filled(First.Low, Length - sizeof(ulong)));

    /// <summary>Gets the length in bytes, from 0 to 16. No UUID matches a longer prefix (<see cref="MatchesNothing"/>).</summary>
    internal int Length { get; }

    internal bool MatchesNothing { get; private init; }

    /// <summary>
    /// Parses a text by the rules of Nomad's prefix lookup: an even number of hexadecimal digits in any letter case, up to four hyphens at
    /// any position, and at most 36 characters.
    /// </summary>
    /// <param name="text">The text, which can contain placeholders for raw bytes (<see cref="RawText"/>).</param>
    /// <param name="prefix">The prefix, or the default value after an error.</param>
    /// <param name="error">Nomad's error text after <c>node lookup failed: index error: </c>.</param>
    internal static bool TryParse(string text, out UuidPrefix prefix, [NotNullWhen(false)] out string? error)
        => UuidText.TryParsePrefix(text, out prefix, out error);

    internal static UuidPrefix FromBytes(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > UuidKey.ByteCount)
        {
            return new() { MatchesNothing = true };
        }

        Span<byte> padded = stackalloc byte[UuidKey.ByteCount];
        padded.Clear();
        bytes.CopyTo(padded);
        return new(UuidKey.FromBytes(padded), bytes.Length);
    }

    internal bool Matches(UuidKey key) => !MatchesNothing && key >= First && key <= Last;

    /// <summary>Sets all bits after the first bytes.</summary>
    private static ulong Filled(ulong value, int bytes) =>
        bytes >= sizeof(ulong) ? value : value | (ulong.MaxValue >> (8 * Math.Max(bytes, 0)));
}
