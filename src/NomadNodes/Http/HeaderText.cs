using System.Text;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>
/// Converts text to the value of a response header. Go: a value is sent in UTF-8, with spaces for line ends and without spaces at its
/// ends. Other control characters are sent as they are.
/// </summary>
internal static class HeaderText
{
    // Kestrel rejects control characters, so they pass it as their Unicode pictures, whose low byte is the character.
    private const char ControlPictures = '\u2400';

    /// <summary>Gets the encoding with which Kestrel must send the values.</summary>
    public static Encoding Encoding { get; } = new LowByteEncoding();

    public static string Of(string text) => OfBytes(Encoding.Latin1.GetString(RawText.Bytes(text)));

    /// <summary>Converts text that has one character for each byte, as the headers and the target of a request do.</summary>
    public static string OfBytes(string bytes) => string.Concat(bytes.Trim(' ', '\t', '\r', '\n').Select(Sendable));

    private static char Sendable(char character) => character switch
    {
        '\r' or '\n' => ' ',
        (< ' ' and not '\t') or '\x7f' => (char)(ControlPictures + character),
        _ => character,
    };

    private sealed class LowByteEncoding : Encoding
    {
        public override int GetMaxByteCount(int charCount) => charCount;

        public override int GetMaxCharCount(int byteCount) => byteCount;

        public override int GetByteCount(string s) => s.Length;

        public override int GetByteCount(char[] chars, int index, int count) => count;

        public override int GetCharCount(byte[] bytes, int index, int count) => count;

        public override int GetBytes(char[] chars, int charIndex, int charCount, byte[] bytes, int byteIndex) =>
            GetBytes(chars.AsSpan(charIndex, charCount), bytes.AsSpan(byteIndex));

        public override int GetBytes(ReadOnlySpan<char> chars, Span<byte> bytes)
        {
            for (var i = 0; i < chars.Length; i++)
            {
                bytes[i] = (byte)chars[i];
            }

            return chars.Length;
        }

        public override int GetChars(byte[] bytes, int byteIndex, int byteCount, char[] chars, int charIndex) =>
            Latin1.GetChars(bytes, byteIndex, byteCount, chars, charIndex);
    }
}
