using System.Buffers;
using System.Text.Json;

namespace NomadNodes.Model;

/// <summary>Parses the JSON values of a text that a user has written, and describes its syntax errors.</summary>
/// <remarks>An error has only the position, because the parser's message quotes content that can be secret.</remarks>
internal static class JsonRoots
{
    private const int LargeText = 16 << 20;

    // A comment between two values is a token of its own, because a byte order mark can follow it.
    private static JsonReaderOptions Options => new() { CommentHandling = JsonCommentHandling.Allow, AllowTrailingCommas = true };

    /// <param name="text">The text in UTF-8. The roots refer to it.</param>
    /// <param name="allowsSeveral">Whether several values can follow each other.</param>
    /// <param name="errors">Receives the syntax error.</param>
    /// <param name="source">The name of the document in error messages.</param>
    /// <returns>At least one root, or null after an error.</returns>
    public static List<JsonElement>? Parse(ReadOnlyMemory<byte> text, bool allowsSeveral, List<string> errors, string source)
    {
        List<JsonElement> roots = [];
        var start = 0;
        try
        {
            while ((start = DocumentText.SkipBlanks(text.Span, start)) < text.Length)
            {
                var reader = new Utf8JsonReader(text.Span[start..], Options);
                reader.Read();
                if (reader.TokenType is not JsonTokenType.Comment)
                {
                    if (roots.Count > 0 && !allowsSeveral)
                    {
                        throw new JsonException(null, path: null, lineNumber: 0, bytePositionInLine: 0);
                    }

                    reader.Skip();
                    roots.Add(ParseRoot(text.Slice(start, (int)reader.BytesConsumed)));
                }

                start += (int)reader.BytesConsumed;
            }
        }
        catch (JsonException error)
        {
            errors.Add($"{source} {Describe(error, text.Span[..start])}");
            return null;
        }

        if (roots.Count == 0)
        {
            errors.Add($"{source} has only comments.");
            return null;
        }

        return roots;
    }

    /// <summary>Returns the syntax error of the first token after any comments, or null if that token is JSON.</summary>
    public static string? DescribeFirstToken(ReadOnlySpan<byte> text)
    {
        var start = 0;
        try
        {
            while ((start = DocumentText.SkipBlanks(text, start)) < text.Length)
            {
                var reader = new Utf8JsonReader(text[start..], Options);
                reader.Read();
                start = reader.TokenType is JsonTokenType.Comment ? start + (int)reader.BytesConsumed : text.Length;
            }

            return null;
        }
        catch (JsonException error)
        {
            return Describe(error, text[..start]);
        }
    }

    /// <summary>Returns the message for a syntax error, which follows the name of the document.</summary>
    /// <param name="error">The parser's exception.</param>
    /// <param name="before">The text before the part that the parser has read.</param>
    public static string Describe(Exception error, ReadOnlySpan<byte> before = default)
    {
        if (error is not JsonException { LineNumber: { } line, BytePositionInLine: { } at })
        {
            return "is not valid JSON.";
        }

        var indent = line == 0 ? before.Length - (before.LastIndexOf((byte)'\n') + 1) : 0;
        return $"is not valid JSON (line {before.Count((byte)'\n') + line + 1}, byte {indent + at + 1}).";
    }

    // The parser's index is as large as the text, and the shared pool of arrays would keep it. So the document is not disposed.
    // This depends on how JsonDocument rents that index. If .NET changes it, a large state needs a fifth more memory (JsonRootsTests).
    private static JsonElement ParseRoot(ReadOnlyMemory<byte> text)
    {
        var allocatedBefore = GC.GetAllocatedBytesForCurrentThread();
        var root = JsonDocument.Parse(text, CheckedJson.Tolerant).RootElement;
        var hasIndexGrown = GC.GetAllocatedBytesForCurrentThread() - allocatedBefore >= 2L * text.Length;
        if (hasIndexGrown && text.Length >= LargeText)
        {
            // The first array of the index is back in the pool. Taking it out lets the records use its memory.
            _ = ArrayPool<byte>.Shared.Rent(text.Length);
        }

        return root;
    }
}
