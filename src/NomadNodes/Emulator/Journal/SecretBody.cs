using System.Buffers;
using System.Text;
using System.Text.Json;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>
/// Removes secrets from a JSON body. Members with the name of a secret lose their value, unless it is a number or a boolean.
/// </summary>
internal static class SecretBody
{
    private const int UsualName = 128;

    private static readonly byte[] Redacted = Encoding.ASCII.GetBytes($"\"{SecretNames.Redacted}\"");

    /// <summary>Removes the secrets.</summary>
    /// <param name="body">The body, which must not change afterwards.</param>
    /// <param name="isCut">Whether the body was truncated.</param>
    /// <returns>The original body if it contains no secrets.</returns>
    public static ReadOnlyMemory<byte> Redact(ReadOnlyMemory<byte> body, bool isCut)
    {
        try
        {
            return Rewrite(body, isCut);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // If the body is not valid JSON, the end of a secret is unknown, so the whole body is replaced.
            return SecretNames.Mentioned(Encoding.Latin1.GetString(body.Span)) ? Redacted : body;
        }
    }

    public static bool IsRedacted(JsonElement value) => value.ValueKind is JsonValueKind.String && value.ValueEquals(SecretNames.Redacted);

    private static ReadOnlyMemory<byte> Rewrite(ReadOnlyMemory<byte> body, bool isCut)
    {
        var reader = new Utf8JsonReader(body.Span, !isCut, new JsonReaderState(JournalBody.Json));
        ArrayBufferWriter<byte>? clean = null;
        var copied = 0;
        while (reader.Read())
        {
            if (reader.TokenType != JsonTokenType.PropertyName || !IsSecret(reader))
            {
                continue;
            }

            var behindName = (int)reader.BytesConsumed;
            if (reader.Read() && !HidesIn(reader))
            {
                continue;
            }

            var start = reader.TokenType == JsonTokenType.PropertyName ? behindName : (int)reader.TokenStartIndex;
            var end = reader.TokenType != JsonTokenType.PropertyName && reader.TrySkip() ? (int)reader.BytesConsumed : body.Length;
            clean ??= new ArrayBufferWriter<byte>(body.Length);
            clean.Write(body.Span[copied..start]);
            clean.Write(Redacted);
            if ((copied = end) == body.Length)
            {
                break;
            }
        }

        clean?.Write(body.Span[copied..]);
        return clean?.WrittenMemory ?? body;
    }

    // An empty value is not a secret, and tests may need to see that it is empty.
    private static bool HidesIn(in Utf8JsonReader reader) =>
        reader.TokenType is JsonTokenType.StartObject or JsonTokenType.StartArray
        || (reader.TokenType == JsonTokenType.String && !reader.ValueSpan.IsEmpty);

    private static bool IsSecret(in Utf8JsonReader name)
    {
        if (name.ValueSpan.Length > UsualName)
        {
            return SecretNames.Name(name.GetString());
        }

        Span<char> text = stackalloc char[UsualName];
        return SecretNames.Name(text[..name.CopyString(text)]);
    }
}
