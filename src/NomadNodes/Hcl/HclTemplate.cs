using System.Text;
using System.Text.RegularExpressions;

namespace NomadNodes.Hcl;

/// <summary>
/// Reads the strings and heredocs of HCL 2, which are templates. <c>$${</c> and <c>%%{</c> stand for <c>${</c> and <c>%{</c>. Expressions
/// in a template are not evaluated, so they are errors.
/// </summary>
internal static partial class HclTemplate
{
    private const string EscapeError =
        @"a backslash begins one of \n, \r, \t, \"", \uNNNN and \UNNNNNNNN. Write \\ for the backslash itself";

    /// <param name="text">The text from the opening quote on.</param>
    public static HclMatch MatchString(ReadOnlySpan<char> text)
    {
        var value = new StringBuilder();
        var index = 1;
        while (index < text.Length && text[index] is not ('"' or '\n'))
        {
            var rest = text[index..];
            var plain = rest.IndexOfAny("\"\\\n") is >= 0 and var end ? rest[..end] : rest;
            var part = plain.IsEmpty ? MatchEscape(rest) : MatchPlainText(plain);
            index += part.End;
            if (part.Error is not null)
            {
                return part with { End = index };
            }

            value.Append(part.Value);
        }

        return text[index..] is ['"', ..]
            ? new HclMatch(HclTokenKind.String, index + 1, value.ToString())
            : HclMatch.Failure(index - 1, HclString.NotTerminated);
    }

    /// <summary>Reads a heredoc. With <c>&lt;&lt;-END</c>, the indentation that its lines have in common is removed.</summary>
    /// <param name="text">The text from the first angle bracket on.</param>
    public static HclMatch MatchHeredoc(ReadOnlySpan<char> text)
    {
        var ranges = text.Split('\n');
        ranges.MoveNext();
        var head = text[ranges.Current];
        var isIndented = head.StartsWith("<<-");
        var anchor = head.StartsWith("<<") ? head[(isIndented ? 3 : 2)..].TrimEnd('\r').ToString() : "";
        if (anchor.Length == 0 || !anchor.All(sign => Rune.TryCreate(sign, out var rune) && HclLexer.ContinuesName(rune)))
        {
            return HclMatch.Failure(head.Length - 1, "invalid heredoc anchor");
        }

        var lines = new List<string>();
        while (ranges.MoveNext())
        {
            var range = ranges.Current;
            if (text[range].Trim().SequenceEqual(anchor))
            {
                return new HclMatch(HclTokenKind.Heredoc, range.End.Value, Join(lines, isIndented));
            }

            var line = MatchPlainText(text[range]);
            if (line.Value is null)
            {
                return line with { End = range.Start.Value + line.End };
            }

            lines.Add(line.Value);
        }

        return HclMatch.Failure(text.Length, HclHeredoc.NotTerminated);
    }

    // HCL: lines that have only white space do not count, and stay as they are.
    private static string Join(List<string> lines, bool isIndented)
    {
        var width = isIndented
            ? lines.Where(line => !string.IsNullOrWhiteSpace(line)).Min(line => (int?)(line.Length - line.TrimStart().Length)) ?? 0
            : 0;
        return string.Concat(lines.Select(line => (string.IsNullOrWhiteSpace(line) ? line : line[width..]) + "\n"));
    }

    /// <summary>Reads the whole span, in which a backslash has no meaning.</summary>
    private static HclMatch MatchPlainText(ReadOnlySpan<char> text)
    {
        var expressions = ExpressionStart().EnumerateMatches(text);
        if (expressions.MoveNext())
        {
            var index = expressions.Current.Index;
            var sign = text[index];
            return HclMatch.Failure(
                index, $"{sign}{{ begins a variable or an expression. Write {sign}{sign}{{ for the characters {sign}{{");
        }

        var value = text.ToString().Replace("$${", "${", StringComparison.Ordinal).Replace("%%{", "%{", StringComparison.Ordinal);
        return new HclMatch(HclTokenKind.String, text.Length, value);
    }

    // HCL 2 has only some of the escape sequences of HCL 1.
    private static HclMatch MatchEscape(ReadOnlySpan<char> text)
    {
        if (text is not [_, 'n' or 'r' or 't' or '"' or '\\' or 'u' or 'U', ..])
        {
            return HclMatch.Failure(1, EscapeError);
        }

        var escape = HclString.MatchEscape(text);
        return escape.Error is null ? escape : escape with { Error = EscapeError };
    }

    [GeneratedRegex(@"(?<!\$)\$\{|(?<!%)%\{")]
    private static partial Regex ExpressionStart();
}
