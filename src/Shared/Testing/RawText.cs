using System.Text;

namespace NomadNodes.Model;

/// <summary>
/// Gets the bytes of a string. In strings from requests, a byte from 0x80 to 0xFF that is not valid UTF-8 is stored as U+DC80 to U+DCFF.
/// </summary>
internal static class RawText
{
    /// <summary>
    /// Converts a text to UTF-8. The placeholders become their original bytes, and every other unpaired surrogate becomes U+FFFD.
    /// </summary>
    internal static byte[] Bytes(ReadOnlySpan<char> text)
    {
        var bytes = new byte[Encoding.UTF8.GetMaxByteCount(text.Length)];
        var length = 0;
        while (!text.IsEmpty)
        {
            if (text[0] is >= '\uDC80' and <= '\uDCFF')
            {
                bytes[length++] = (byte)(text[0] - 0xDC00);
                text = text[1..];
                continue;
            }
            Rune.DecodeFromUtf16(text, out var rune, out var used);
            length += rune.EncodeToUtf8(bytes.AsSpan(length));
            text = text[used..];
        }
        return bytes[..length];
    }
}
