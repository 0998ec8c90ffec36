using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Unicode;

namespace NomadNodes.Model;

/// <summary>
/// Converts documents as editors and shells save them to plain JSON. They can have a byte order mark, comments and trailing commas, or be
/// in UTF-16.
/// </summary>
internal static class DocumentText
{
    private static ReadOnlySpan<byte> Utf8Mark => [0xEF, 0xBB, 0xBF];

    /// <summary>Detects the encoding and converts the document to UTF-8 without a byte order mark.</summary>
    /// <param name="bytes">The original bytes.</param>
    /// <param name="text">The text in UTF-8. It is not copied if nothing has to be changed.</param>
    /// <param name="error">The error in the encoding, which follows the name of the document in error messages.</param>
    public static bool TryDecode(ReadOnlyMemory<byte> bytes, out ReadOnlyMemory<byte> text, [NotNullWhen(false)] out string? error)
    {
        if (FindUtf16(bytes.Span) is { } encoding)
        {
            return TryDecode(bytes.Span, encoding, out text, out error);
        }

        text = bytes.Span.StartsWith(Utf8Mark) ? bytes[Utf8Mark.Length..] : bytes;
        error = Utf8.IsValid(text.Span) ? null : $"is not UTF-8: {DescribeInvalidByte(text.Span)}. Save it as UTF-8.";
        return error is null;
    }

    /// <summary>Replaces comments and trailing commas with spaces, so that the positions of everything else do not change.</summary>
    /// <returns>The result, or null if there is nothing to replace.</returns>
    public static byte[]? RemoveExtras(ReadOnlySpan<byte> json)
    {
        byte[]? plain = null;
        var comma = -1;
        var previous = (byte)0;
        for (var at = 0; at < json.Length;)
        {
            var sign = json[at];
            var length = 1;
            if (sign == '/' && LengthOfComment(json[at..]) is > 0 and var comment)
            {
                Blank((plain ??= json.ToArray()).AsSpan(at, comment));
                at += comment;
                continue;
            }

            if (sign == '"')
            {
                length = LengthOfString(json[at..]);
            }
            else if (sign == ',')
            {
                // A comma without an element before it is an error, which the parser reports.
                comma = previous is 0 or (byte)'{' or (byte)'[' or (byte)',' ? -1 : at;
            }
            else if (sign is (byte)'}' or (byte)']' && previous == ',' && comma >= 0)
            {
                (plain ??= json.ToArray())[comma] = (byte)' ';
            }

            previous = sign is (byte)' ' or (byte)'\t' or (byte)'\r' or (byte)'\n' ? previous : sign;
            at += length;
        }

        return plain;
    }

    /// <summary>Describes a position for error messages.</summary>
    public static string PlaceOf(ReadOnlySpan<byte> text, int at) =>
        $"line {text[..at].Count((byte)'\n') + 1}, byte {at - text[..at].LastIndexOf((byte)'\n')}";

    // A JSON document begins with an ASCII character. In UTF-16, the other byte of this character is zero.
    private static UnicodeEncoding? FindUtf16(ReadOnlySpan<byte> bytes) => bytes switch
    {
        [0xFF, 0xFE, ..] or [not 0, 0, ..] => new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true),
        [0xFE, 0xFF, ..] or [0, not 0, ..] => new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true),
        _ => null,
    };

    private static bool TryDecode(
        ReadOnlySpan<byte> bytes, UnicodeEncoding encoding, out ReadOnlyMemory<byte> text, [NotNullWhen(false)] out string? error)
    {
        text = default;
        var rest = bytes.StartsWith(encoding.Preamble) ? bytes[encoding.Preamble.Length..] : bytes;
        if (bytes is [0xFE, 0xFF] || rest.Length % sizeof(char) != 0)
        {
            // curl's option -d stops at the first zero byte and sends only the beginning of such a file.
            error = "is UTF-16 and incomplete. Save it as UTF-8, or send it with curl's --data-binary instead of -d.";
            return false;
        }

        try
        {
            text = Encoding.UTF8.GetBytes(encoding.GetString(rest));
            error = null;
            return true;
        }
        catch (DecoderFallbackException)
        {
            error = "is not valid UTF-16. Save it as UTF-8.";
            return false;
        }
    }

    private static string DescribeInvalidByte(ReadOnlySpan<byte> text)
    {
        var at = 0;
        while (Rune.DecodeFromUtf8(text[at..], out _, out var length) is OperationStatus.Done)
        {
            at += length;
        }

        return $"{PlaceOf(text, at)} is 0x{text[at]:X2}";
    }

    private static int LengthOfComment(ReadOnlySpan<byte> text)
    {
        if (text.StartsWith("//"u8))
        {
            return text.IndexOfAny((byte)'\n', (byte)'\r') is >= 0 and var end ? end : text.Length;
        }

        return text.StartsWith("/*"u8) && text[2..].IndexOf("*/"u8) is >= 0 and var length ? length + 4 : 0;
    }

    private static int LengthOfString(ReadOnlySpan<byte> text)
    {
        for (var at = 1; at < text.Length; at++)
        {
            if (text[at] == '"')
            {
                return at + 1;
            }

            at += text[at] == '\\' ? 1 : 0;
        }

        return text.Length;
    }

    private static void Blank(Span<byte> comment)
    {
        foreach (ref var sign in comment)
        {
            sign = sign is (byte)'\n' or (byte)'\r' ? sign : (byte)' ';
        }
    }
}
