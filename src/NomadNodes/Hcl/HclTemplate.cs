using System.Globalization;
using System.Text;

namespace NomadNodes.Hcl;

/// <summary>
/// Reads the strings and heredocs of HCL 2, which are templates. <c>$${</c> and <c>%%{</c> stand for <c>${</c> and <c>%{</c>. Expressions
/// in a template are not evaluated, so they are errors.
/// </summary>
internal static class HclTemplate
{
    /// <summary>Reads a string.</summary>
    /// <param name="source">The text after the opening quote.</param>
    /// <param name="complain">Receives errors.</param>
    /// <param name="value">The value of the string.</param>
    public static bool ScanString(HclSource source, Action<string> complain, out string value)
    {
        var text = new StringBuilder();
        string? error = null;
        while (error is null && source.Peek() != '"')
        {
            error = source.Peek() switch
            {
                HclSource.Eof or '\n' => "literal not terminated",
                '\\' => ScanEscape(source, text),
                _ => ScanText(source, text),
            };
        }

        value = text.ToString();
        if (error is not null)
        {
            complain(error);
            return false;
        }

        source.Next();
        return true;
    }

    /// <summary>Reads a heredoc. With <c>&lt;&lt;-END</c>, the indentation that its lines have in common is removed.</summary>
    /// <param name="source">The text after the first angle bracket.</param>
    /// <param name="complain">Receives errors.</param>
    /// <param name="value">The lines with their line ends.</param>
    public static bool ScanHeredoc(HclSource source, Action<string> complain, out string value)
    {
        var lines = new List<string>();
        var error = ScanLine(source, out var first);
        var isIndented = first.StartsWith("<-", StringComparison.Ordinal);
        var anchor = first.StartsWith('<') ? first[(isIndented ? 2 : 1)..].TrimEnd('\r') : "";
        error ??= anchor.Length > 0 && anchor.All(sign => HclCharacters.IsOfName(sign)) ? null : "invalid heredoc anchor";
        while (error is null)
        {
            if (source.Next() == HclSource.Eof)
            {
                error = "heredoc not terminated";
            }
            else if ((error = ScanLine(source, out var line)) is null && line.Trim() == anchor)
            {
                value = Join(lines, isIndented);
                return true;
            }
            else
            {
                lines.Add(line);
            }
        }

        value = "";
        complain(error);
        return false;
    }

    // HCL: lines that have only white space do not count, and stay as they are.
    private static string Join(List<string> lines, bool isIndented)
    {
        var width = isIndented
            ? lines.Where(line => !string.IsNullOrWhiteSpace(line)).Min(line => (int?)(line.Length - line.TrimStart().Length)) ?? 0
            : 0;
        return string.Concat(lines.Select(line => (string.IsNullOrWhiteSpace(line) ? line : line[width..]) + "\n"));
    }

    private static string? ScanLine(HclSource source, out string line)
    {
        var text = new StringBuilder();
        string? error = null;
        while (error is null && source.Peek() is not ('\n' or HclSource.Eof))
        {
            error = ScanText(source, text);
        }

        line = text.ToString();
        return error;
    }

    /// <summary>Reads a character, or a series of dollar or percent signs.</summary>
    /// <returns>The error, or null.</returns>
    private static string? ScanText(HclSource source, StringBuilder text)
    {
        var start = source.Offset;
        var sign = source.Next();
        while (sign is '$' or '%' && source.Peek() == sign)
        {
            source.Next();
        }

        var read = source.Since(start);
        var isBeforeBrace = sign is '$' or '%' && source.Peek() == '{';
        text.Append(isBeforeBrace ? read[1..] : read);
        return isBeforeBrace && read.Length == 1
            ? $"{read}{{ begins a variable or an expression. Write {read}{read}{{ for the text {read}{{"
            : null;
    }

    private static string? ScanEscape(HclSource source, StringBuilder text)
    {
        const string Error = @"a backslash begins one of \n, \r, \t, \"", \uNNNN and \UNNNNNNNN. Write \\ for the backslash itself";
        source.Next();
        var letter = source.Next();
        if (letter is 'n' or 'r' or 't' or '"' or '\\')
        {
            text.Append(letter switch { 'n' => '\n', 'r' => '\r', 't' => '\t', _ => (char)letter });
            return null;
        }

        var start = source.Offset;
        for (var digits = letter switch { 'u' => 4, 'U' => 8, _ => 0 }; digits > 0; digits--)
        {
            if (!HclCharacters.IsHexDigit(source.Next()))
            {
                return Error;
            }
        }

        if (!uint.TryParse(source.Since(start), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var code)
            || !Rune.TryCreate(code, out var rune))
        {
            return Error;
        }

        text.Append(rune.ToString());
        return null;
    }
}
