using System.Text.RegularExpressions;
using NomadNodes.Filtering;

namespace NomadNodes.Hcl;

/// <summary>
/// Finds the bytes that HCL forbids. HCL is UTF-8 without a byte order mark. <see cref="GoText.Decode"/> turns a byte that is not valid
/// UTF-8 into a placeholder character, so that the parser can report its position.
/// </summary>
internal static partial class HclBytes
{
    /// <summary>Gets the offset of the first null character or placeholder, or <see cref="int.MaxValue"/> if there is none.</summary>
    public static int FindForbidden(string text) => Forbidden().Match(text) is { Success: true } match ? match.Index : int.MaxValue;

    [GeneratedRegex(@"\x00|(?<![\uD800-\uDBFF])[\uDC00-\uDCFF]")]
    private static partial Regex Forbidden();
}
