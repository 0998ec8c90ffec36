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
            _ when Table().IsMatch(start) => "is a table, not JSON. Run the nomad command with -json.",
            _ when PoolBlock().IsMatch(start) => "is a node pool in HCL. Use it as a seed, or send it to PUT /_emulator/state.",
            _ when Hcl().IsMatch(start) && JobBlock().IsMatch(start) =>
                "is a job in HCL, not JSON. Convert it with: nomad job run -output FILE",
            _ when Hcl().IsMatch(start) => "is HCL, not JSON. Of HCL files, only node pools can be read.",
            _ when Yaml().IsMatch(start) => "is YAML, not JSON. Convert it to JSON.",
            _ => null,
        };
    }

    private static string Beginning(ReadOnlySpan<byte> text)
    {
        var start = Encoding.UTF8.GetString(text[..Math.Min(text.Length, MaxInspectedBytes)]);
        return start[Comments().Match(start).Length..];
    }

    [GeneratedRegex(@"\A(?>\s+|(\#|//)[^\n]*|/\*[\s\S]*?\*/)*", RegexOptions.ExplicitCapture)]
    private static partial Regex Comments();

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
