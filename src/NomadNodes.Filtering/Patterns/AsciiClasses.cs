namespace NomadNodes.Filtering.Patterns;

/// <summary>The classes that contain only ASCII: those such as <c>[:alpha:]</c>, and <c>\d</c>, <c>\s</c> and <c>\w</c>.</summary>
internal static class AsciiClasses
{
    private static readonly Dictionary<string, CodePoints> ByName = new(StringComparer.Ordinal)
    {
        ["alnum"] = Where(char.IsAsciiLetterOrDigit),
        ["alpha"] = Where(char.IsAsciiLetter),
        ["ascii"] = Where(char.IsAscii),
        ["blank"] = Where(c => c is ' ' or '\t'),
        ["cntrl"] = Where(char.IsControl),
        ["digit"] = Where(char.IsAsciiDigit),
        ["graph"] = Where(c => !char.IsControl(c) && c != ' '),
        ["lower"] = Where(char.IsAsciiLetterLower),
        ["print"] = Where(c => !char.IsControl(c)),
        ["punct"] = Where(c => char.IsPunctuation(c) || char.IsSymbol(c)),
        ["space"] = Where(char.IsWhiteSpace),
        ["upper"] = Where(char.IsAsciiLetterUpper),
        ["word"] = Where(c => char.IsAsciiLetterOrDigit(c) || c == '_'),
        ["xdigit"] = Where(char.IsAsciiHexDigit),
    };

    // Nomad: \s does not match a vertical tab, although [:space:] does.
    private static readonly CodePoints EscapedSpace = Where(c => char.IsWhiteSpace(c) && c != '\v');

    public static CodePoints? FindOrNull(string name) => ByName.GetValueOrDefault(name);

    /// <summary>Finds the class of the letter after a backslash. The result for an upper-case letter is not negated.</summary>
    public static CodePoints? FindOrNull(char letter) => letter switch
    {
        'd' or 'D' => ByName["digit"],
        's' or 'S' => EscapedSpace,
        'w' or 'W' => ByName["word"],
        _ => null,
    };

    private static CodePoints Where(Func<char, bool> isMember) =>
        CodePoints.OfRanges(Enumerable.Range(0, 0x80).Where(c => isMember((char)c)).Select(c => (c, c)));
}
