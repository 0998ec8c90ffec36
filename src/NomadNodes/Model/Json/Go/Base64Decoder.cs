using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Text;

namespace NomadNodes.Model;

/// <summary>
/// Decodes base64 with padding. The framework does the decoding, but it also accepts spaces and tabs, and it does not report the position
/// that Go's error text contains.
/// </summary>
internal static class Base64Decoder
{
    private static readonly SearchValues<byte> DigitsAndLineEnds =
        SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/\r\n"u8);

    /// <param name="wrongAt">The position in Go's error text, or -1.</param>
    internal static bool TryDecode(ReadOnlySpan<byte> text, [NotNullWhen(true)] out byte[]? bytes, out int wrongAt)
    {
        wrongAt = FindError(text);
        bytes = wrongAt < 0 ? Decode(text) : null;
        return bytes is not null;
    }

    // Go ignores the unused bits before the padding, but .NET 11 rejects them if they are set. Without padding, no bit is unused.
    private static byte[] Decode(ReadOnlySpan<byte> text) =>
        Convert.FromBase64String(Encoding.ASCII.GetString(text).Replace('=', 'A'))[..^text.Count((byte)'=')];

    private static int FindError(ReadOnlySpan<byte> text)
    {
        var digits = text.IndexOfAnyExcept(DigitsAndLineEnds) is >= 0 and var end ? text[..end] : text;
        var inLastGroup = (digits.Length - digits.Count((byte)'\r') - digits.Count((byte)'\n')) % 4;
        var tail = text[digits.Length..];
        if (tail.IsEmpty)
        {
            return inLastGroup == 0 ? -1 : text.Length - inLastGroup;
        }

        if (tail[0] != '=' || inLastGroup < 2)
        {
            return digits.Length;
        }

        tail = tail[1..].TrimStart("\r\n"u8);
        if (inLastGroup == 2)
        {
            // Go: a wrong byte in place of the second equals sign is reported one position too early.
            if (tail is not [(byte)'=', ..])
            {
                return tail.IsEmpty ? text.Length : text.Length - tail.Length - 1;
            }

            tail = tail[1..].TrimStart("\r\n"u8);
        }

        return tail.IsEmpty ? -1 : text.Length - tail.Length;
    }
}
