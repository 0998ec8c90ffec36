using System.Globalization;
using System.Text;
using System.Text.Unicode;

namespace NomadNodes.Filtering;

/// <summary>
/// Converts between the strings of Go and .NET. Go's strings can contain bytes that are not valid UTF-8. Each such byte is stored as the
/// unpaired surrogate U+DC00 + byte, which valid text never contains.
/// </summary>
internal static class GoText
{
    private const int ByteEscape = 0xDC00;

    /// <summary>Formats a text like Go's %q, with double quotes and escapes for characters that are not printable.</summary>
    public static string Quote(ReadOnlySpan<char> text)
    {
        var quoted = new StringBuilder(text.Length + 2).Append('"');
        for (var i = 0; i < text.Length; i++)
        {
            if (IsEscapedByte(text[i]))
            {
                quoted.Append(CultureInfo.InvariantCulture, $"\\x{text[i] - ByteEscape:x2}");
                continue;
            }

            Rune.DecodeFromUtf16(text[i..], out var character, out var width);
            AppendQuoted(quoted, character);
            i += width - 1;
        }

        return quoted.Append('"').ToString();
    }

    /// <summary>Decodes UTF-8. Bytes that are not valid are stored as surrogates.</summary>
    public static string Decode(ReadOnlySpan<byte> bytes)
    {
        if (Utf8.IsValid(bytes))
        {
            return Encoding.UTF8.GetString(bytes);
        }

        var text = new StringBuilder(bytes.Length);
        while (!bytes.IsEmpty)
        {
            if (Rune.DecodeFromUtf8(bytes, out var character, out var width) == System.Buffers.OperationStatus.Done)
            {
                text.Append(character);
                bytes = bytes[width..];
            }
            else
            {
                text.Append((char)(ByteEscape + bytes[0]));
                bytes = bytes[1..];
            }
        }

        return text.ToString();
    }

    /// <summary>
    /// Encodes a text. This is the inverse of <see cref="Decode"/>. Other unpaired surrogates become the byte FF, which is never valid.
    /// </summary>
    public static byte[] Encode(string text)
    {
        var bytes = new List<byte>(text.Length);
        Span<byte> buffer = stackalloc byte[4];
        for (var i = 0; i < text.Length; i++)
        {
            if (Rune.DecodeFromUtf16(text.AsSpan(i), out var character, out var width) == System.Buffers.OperationStatus.Done)
            {
                bytes.AddRange(buffer[..character.EncodeToUtf8(buffer)]);
                i += width - 1;
            }
            else
            {
                bytes.Add(IsEscapedByte(text[i]) ? (byte)(text[i] - ByteEscape) : (byte)0xFF);
            }
        }

        return [.. bytes];
    }

    /// <summary>Gets whether the text contains a byte that is not valid UTF-8.</summary>
    public static bool HasEscapedBytes(string text)
    {
        for (var i = 0; i < text.Length; i++)
        {
            if (char.IsHighSurrogate(text[i]))
            {
                i++;
            }
            else if (IsEscapedByte(text[i]))
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsEscapedByte(char c) => c is >= (char)(ByteEscape + 0x80) and <= (char)(ByteEscape + 0xFF);

    private static void AppendQuoted(StringBuilder quoted, Rune character)
    {
        var value = character.Value;
        _ = value switch
        {
            '"' => quoted.Append("\\\""),
            '\\' => quoted.Append("\\\\"),
            '\a' => quoted.Append("\\a"),
            '\b' => quoted.Append("\\b"),
            '\f' => quoted.Append("\\f"),
            '\n' => quoted.Append("\\n"),
            '\r' => quoted.Append("\\r"),
            '\t' => quoted.Append("\\t"),
            '\v' => quoted.Append("\\v"),
            _ when IsPrintable(character) => quoted.Append(character),
            < ' ' or 0x7F => quoted.Append(CultureInfo.InvariantCulture, $"\\x{value:x2}"),
            < 0x10000 => quoted.Append(CultureInfo.InvariantCulture, $"\\u{value:x4}"),
            _ => quoted.Append(CultureInfo.InvariantCulture, $"\\U{value:x8}"),
        };
    }

    private static bool IsPrintable(Rune character) => character.Value == ' ' || Rune.GetUnicodeCategory(character) switch
    {
        UnicodeCategory.Control or UnicodeCategory.Format or UnicodeCategory.Surrogate or UnicodeCategory.PrivateUse
            or UnicodeCategory.OtherNotAssigned or UnicodeCategory.SpaceSeparator or UnicodeCategory.LineSeparator
            or UnicodeCategory.ParagraphSeparator => false,
        _ => true,
    };
}
