using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;

namespace NomadNodes.Hcl;

/// <summary>
/// Converts the bytes of a file to text. HCL is UTF-8 without a byte order mark. A byte that is not valid UTF-8 becomes a placeholder
/// character, so that the parser can report its position.
/// </summary>
internal static partial class HclBytes
{
    // An unpaired surrogate, which valid UTF-8 never contains.
    private const int FirstPlaceholder = 0xDC00;

    public static string ToText(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder(bytes.Length);
        while (!bytes.IsEmpty)
        {
            if (Rune.DecodeFromUtf8(bytes, out var rune, out var length) is OperationStatus.Done)
            {
                text.Append(rune.ToString());
            }
            else
            {
                text.Append((char)(FirstPlaceholder + bytes[0]));
                length = 1;
            }

            bytes = bytes[length..];
        }

        return text.ToString();
    }

    /// <summary>Gets the offset of the first null character or placeholder, or <see cref="int.MaxValue"/> if there is none.</summary>
    public static int FindForbidden(string text) => Forbidden().Match(text) is { Success: true } match ? match.Index : int.MaxValue;

    [GeneratedRegex(@"\x00|(?<![\uD800-\uDBFF])[\uDC00-\uDCFF]")]
    private static partial Regex Forbidden();
}
