namespace NomadNodes.Hcl;

/// <summary>
/// Reads the heredocs of HCL 1: <c>&lt;&lt;END</c>, the lines, and <c>END</c>. With <c>&lt;&lt;-END</c>, the last line can be indented.
/// The same indentation is then removed from the other lines, if all of them have it.
/// </summary>
internal static class HclHeredoc
{
    public const string NotTerminated = "heredoc not terminated";

    /// <param name="text">The text from the first angle bracket on.</param>
    public static HclMatch Match(ReadOnlySpan<char> text)
    {
        if (!text.StartsWith("<<"))
        {
            return HclMatch.Failure(1, "heredoc expected second '<', didn't see it");
        }

        var headEnd = text.IndexOf('\n');
        if (headEnd < 0)
        {
            return HclMatch.Failure(text.Length - 1, NotTerminated);
        }

        var anchor = text[2..headEnd].TrimStart('-').TrimEnd('\r').ToString();
        if (anchor.Length == 0 || !anchor.All(char.IsLetterOrDigit))
        {
            return HclMatch.Failure(headEnd, anchor.Length == 0 ? "zero-length heredoc anchor" : "invalid characters in heredoc anchor");
        }

        var body = text[(headEnd + 1)..];
        var lines = new List<string>();
        foreach (var range in body.Split('\n'))
        {
            var line = body[range];
            var content = text.StartsWith("<<-") ? line.TrimStart(" \t") : line;
            if (content.TrimEnd('\r').SequenceEqual(anchor))
            {
                return new HclMatch(HclTokenKind.Heredoc, headEnd + 1 + range.End.Value, Join(lines, line[..^content.Length].ToString()));
            }

            lines.Add(line.ToString());
        }

        return HclMatch.Failure(text.Length - 1, NotTerminated);
    }

    private static string Join(List<string> lines, string indentation)
    {
        var width = lines.TrueForAll(line => line.StartsWith(indentation, StringComparison.Ordinal)) ? indentation.Length : 0;
        return string.Concat(lines.Select(line => line[width..] + "\n"));
    }
}
