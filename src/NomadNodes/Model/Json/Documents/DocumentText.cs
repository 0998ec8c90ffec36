using System.Text;
using System.Text.Unicode;

namespace NomadNodes.Model;

/// <summary>Decodes documents as editors and shells save them: in UTF-8, or in UTF-16 with a byte order mark.</summary>
internal static class DocumentText
{
    /// <summary>The error for a blank document, which follows the name of the document.</summary>
    public const string Empty = "is empty. If it is the output of a command, check that the command succeeded.";

    // If this encoding had no mark, the reader would change to a lenient one when it finds a mark.
    private static readonly UTF8Encoding StrictUtf8 = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <param name="bytes">The document as it was saved.</param>
    /// <param name="errors">Receives the validation error.</param>
    /// <param name="source">The name of the document in error messages.</param>
    /// <returns>The text, or null if it is blank or cannot be decoded.</returns>
    public static string? Decode(ReadOnlyMemory<byte> bytes, List<string> errors, string source = DocumentSource.Body)
    {
        try
        {
            using var reader = new StreamReader(new MemoryStream(bytes.ToArray()), StrictUtf8);
            var text = reader.ReadToEnd();
            if (!string.IsNullOrWhiteSpace(text))
            {
                return text;
            }

            errors.Add($"{source} {Empty}");
        }
        catch (DecoderFallbackException)
        {
            // The exception has only the position in the reader's buffer.
            Utf8.ToUtf16(bytes.Span, new char[bytes.Length], out var valid, out _, replaceInvalidSequences: false);
            errors.Add($"{source} is not UTF-8 (line {bytes.Span[..valid].Count((byte)'\n') + 1}). Save it as UTF-8.");
        }

        return null;
    }
}
