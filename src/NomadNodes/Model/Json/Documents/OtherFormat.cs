using System.Text;
using System.Text.RegularExpressions;

namespace NomadNodes.Model;

/// <summary>Recognizes documents that are not JSON by their first line that is not a comment.</summary>
internal static partial class OtherFormat
{
    private const int MaxInspectedBytes = 64 * 1024;

    /// <summary>Gets whether the text is the specification of a node pool in HCL.</summary>
    public static bool IsNodePool(ReadOnlySpan<byte> text) =>
        text.TrimStart(" \t\r\n"u8) is not [(byte)'{' or (byte)'[', ..] && PoolBlock().IsMatch(Beginning(text));

    /// <summary>Returns a message that follows the name of the document, or null if the format is not known. It has no content.</summary>
    public static string? Describe(ReadOnlySpan<byte> text)
    {
        var start = Beginning(text);
        return start switch
        {
            ['<', ..] => "is XML or HTML, not JSON.",
            _ when start.StartsWith("HTTP/", StringComparison.Ordinal) =>
                "begins with the headers of a response. Save only the body, without curl's -i.",
            _ when start.StartsWith("```", StringComparison.Ordinal) => "is a code block of Markdown. Remove the lines with ```.",
            _ when Table().IsMatch(start) => "is a table, not JSON. Run the nomad command with -json.",
            _ when PoolBlock().IsMatch(start) => "is a node pool in HCL. Use it as a seed, or send it to PUT /_emulator/state.",
            _ when Hcl().IsMatch(start) && JobBlock().IsMatch(start) =>
                "is a job in HCL, not JSON. Convert it with: nomad job run -output FILE",
            _ when FindLineOfJson(text) is { } line =>
                $"has other text above the JSON, such as a prompt with a command. Remove everything before line {line}.",
            _ when FindSavedError(text) is { } error =>
                $"is the error message '{error}', not JSON. The command that saved it has failed: {AdviceOn(error)}.",
            _ when Hcl().IsMatch(start) => "is HCL, not JSON. Of HCL files, only node pools can be read.",
            _ when Yaml().IsMatch(start) => "is YAML, not JSON. Convert it to JSON.",
            _ => null,
        };
    }

    /// <summary>Finds an error message of Nomad, its command or curl at the beginning of a text.</summary>
    /// <returns>Only the known words of the message, because the rest can be secret. Null if there is none.</returns>
    public static string? FindSavedError(ReadOnlySpan<byte> text)
    {
        var start = Beginning(text);
        return Json().IsMatch(start) || Hcl().IsMatch(start) ? null
            : Cause().Match(start) is { Success: true } cause ? cause.Groups["words"].Value
            : Failure().Match(start) is { Success: true } failure ? failure.Value + " …"
            : null;
    }

    private static string AdviceOn(string error) =>
        error.StartsWith("Permission", StringComparison.OrdinalIgnoreCase) || error.StartsWith("ACL", StringComparison.OrdinalIgnoreCase)
            ? "run it again with a token that may read the data"
            : "run it again, and check its output";

    private static int? FindLineOfJson(ReadOnlySpan<byte> text)
    {
        var start = Inspected(text);
        return !Json().IsMatch(DocumentText.RemoveExtras(text) is { } plain ? Inspected(plain) : start)
            && JsonLine().Match(start) is { Success: true } line
            ? start.AsSpan(0, line.Index + 1).Count('\n') + 1
            : null;
    }

    private static string Inspected(ReadOnlySpan<byte> text) => Encoding.UTF8.GetString(text[..Math.Min(text.Length, MaxInspectedBytes)]);

    private static string Beginning(ReadOnlySpan<byte> text)
    {
        var start = Inspected(text);
        return start[Comments().Match(start).Length..];
    }

    [GeneratedRegex(@"\A(?>\s+|(\#|//)[^\n]*|/\*[\s\S]*?\*/)*", RegexOptions.ExplicitCapture)]
    private static partial Regex Comments();

    // A prompt can begin with a bracket, too, as in [me@box ~]$.
    [GeneratedRegex(@"\A\s*(\{|\[(\s|[{\[\]""]|\z))", RegexOptions.ExplicitCapture)]
    private static partial Regex Json();

    [GeneratedRegex(@"\n(\{|\[(\s|[{\]]))", RegexOptions.ExplicitCapture)]
    private static partial Regex JsonLine();

    [GeneratedRegex(
        @"\A[^\n{]*?\b(?<words>Permission denied|ACL token (not found|expired)|(node|node pool|job|alloc|404 page) not found"
            + "|No cluster leader|No path to region|Invalid method|connection refused|Client sent an HTTP request to an HTTPS server)",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Cause();

    [GeneratedRegex(@"\A(Error\b( (querying|retrieving|initializing))?|rpc error|curl: \([0-9]+\))", RegexOptions.ExplicitCapture)]
    private static partial Regex Failure();

    [GeneratedRegex(@"\A(ID|Name) {2,}[A-Z=]", RegexOptions.ExplicitCapture)]
    private static partial Regex Table();

    [GeneratedRegex(@"\Anode_pool[ \t""{]")]
    private static partial Regex PoolBlock();

    [GeneratedRegex(@"^job[ \t]+""", RegexOptions.Multiline)]
    private static partial Regex JobBlock();

    [GeneratedRegex(@"\A[A-Za-z_][\w-]*([ \t]*[""{]|[ \t]+=)", RegexOptions.ExplicitCapture)]
    private static partial Regex Hcl();

    [GeneratedRegex(@"\A(---|%YAML|-\s|[A-Za-z_$][\w.-]*:(\s|\z))", RegexOptions.ExplicitCapture)]
    private static partial Regex Yaml();
}
