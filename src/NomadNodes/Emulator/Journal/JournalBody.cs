using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Json;

namespace NomadNodes.Emulator.Journal;

/// <summary>The body of a request without its secrets.</summary>
internal sealed class JournalBody
{
    /// <summary>The maximum length in bytes. The rest is not stored.</summary>
    public const int Limit = 64 * 1024;

    private readonly ReadOnlyMemory<byte> _bytes;

    private JournalBody(ReadOnlyMemory<byte> bytes, bool isCut)
    {
        // The request's buffer can have twice the size of its body, and the journal counts only the body.
        _bytes = SecretBody.Redact(bytes, isCut).ToArray();
        IsCut = isCut;
    }

    /// <summary>The maximum depth is sufficient for all real requests. Deeper bodies count as invalid JSON.</summary>
    public static JsonReaderOptions Json { get; } = new() { MaxDepth = 512, AllowMultipleValues = true };

    public bool IsCut { get; }

    public ReadOnlyMemory<byte> Bytes => _bytes;

    public string Text => Encoding.UTF8.GetString(_bytes.Span);

    public static JournalBody Of(ReadOnlyMemory<byte> body) => new(body[..Math.Min(body.Length, Limit)], isCut: body.Length > Limit);

    public BodyValue Find(JsonPointer pointer)
    {
        if (IsCut)
        {
            return PartialJson.Find(_bytes.Span, pointer.Steps);
        }

        using var document = TryParse(out var parsed) ? parsed : null;
        if (document is null)
        {
            return BodyValue.Absent;
        }

        try
        {
            if (pointer.FindOrNull(document.RootElement) is { } found)
            {
                return BodyValue.Of(found);
            }

            return pointer.ParentsIn(document.RootElement).Any(SecretBody.IsRedacted) ? BodyValue.Unknown : BodyValue.Absent;
        }
        catch (InvalidOperationException)
        {
            // A name on the way has an escaped unpaired surrogate.
            return BodyValue.Absent;
        }
    }

    /// <summary>Parses the first JSON value, which is the one that Nomad reads.</summary>
    private bool TryParse([NotNullWhen(true)] out JsonDocument? document)
    {
        document = null;
        try
        {
            var reader = new Utf8JsonReader(_bytes.Span, new JsonReaderOptions { MaxDepth = Json.MaxDepth });
            return !_bytes.IsEmpty && JsonDocument.TryParseValue(ref reader, out document);
        }
        catch (JsonException)
        {
            return false;
        }
    }
}
