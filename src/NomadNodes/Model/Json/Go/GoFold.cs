namespace NomadNodes.Model;

/// <summary>
/// Compares the names of members like Go, with Unicode's simple case folding. The names are ASCII. Outside ASCII, only U+212A (the Kelvin
/// sign) and U+017F (the long s) match ASCII letters.
/// </summary>
internal static class GoFold
{
    /// <summary>Compares two names.</summary>
    /// <param name="key">The unquoted name in UTF-8.</param>
    /// <param name="upperName">The ASCII name in upper case.</param>
    public static bool Matches(ReadOnlySpan<byte> key, ReadOnlySpan<byte> upperName)
    {
        foreach (var letter in upperName)
        {
            var length = LengthOf(key, letter);
            if (length == 0)
            {
                return false;
            }

            key = key[length..];
        }

        return key.IsEmpty;
    }

    /// <summary>Gets the number of bytes at the start of <paramref name="key"/> that match <paramref name="upper"/>, or 0.</summary>
    private static int LengthOf(ReadOnlySpan<byte> key, byte upper)
    {
        if (key.IsEmpty)
        {
            return 0;
        }

        if (char.ToUpperInvariant((char)key[0]) == upper && char.IsAscii((char)key[0]))
        {
            return 1;
        }

        return upper switch
        {
            (byte)'K' when key.StartsWith("\u212a"u8) => 3,
            (byte)'S' when key.StartsWith("\u017f"u8) => 2,
            _ => 0,
        };
    }
}
