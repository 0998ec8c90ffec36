using System.Text.Json;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>Looks for a value in the start of a JSON document whose rest was not stored.</summary>
internal static class PartialJson
{
    public static BodyValue Find(ReadOnlySpan<byte> start, IReadOnlyList<string> steps)
    {
        try
        {
            var reader = new Utf8JsonReader(start, isFinalBlock: false, new JsonReaderState(JournalBody.Json));
            foreach (var step in steps)
            {
                if (!reader.Read())
                {
                    return BodyValue.Unknown;
                }

                if (MoveBefore(ref reader, step) is { } missing)
                {
                    return missing;
                }
            }

            var rest = start[(int)reader.BytesConsumed..].Trim(" \t\r\n,"u8);
            return reader.Read() && JsonDocument.TryParseValue(ref reader, out var document)
                ? TextOf(document)
                : new BodyValue(Exists: rest.IsEmpty ? null : true, Text: null, CutLength: rest.Length - rest.CountAny(" \t\r\n"u8));
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return BodyValue.Absent;
        }
    }

    /// <summary>Moves from the start of a value to the place before its member or element. Returns null if it has found that.</summary>
    private static BodyValue? MoveBefore(ref Utf8JsonReader reader, string step) => reader.TokenType switch
    {
        JsonTokenType.StartObject => MoveToMember(ref reader, step),
        JsonTokenType.StartArray when JsonPointer.IndexOf(step) is { } index => MoveToElement(ref reader, index),
        JsonTokenType.String when reader.CurrentDepth > 0 && reader.ValueTextEquals(SecretNames.Redacted) => BodyValue.Unknown,
        _ => BodyValue.Absent,
    };

    private static BodyValue? MoveToMember(ref Utf8JsonReader reader, string name)
    {
        var (depth, isFound, isExact) = (reader.CurrentDepth, false, false);
        var next = reader;
        while (next.Read() && next.TokenType is JsonTokenType.PropertyName)
        {
            if (next.ValueTextEquals(name) || (!isExact && name.Equals(next.GetString(), StringComparison.OrdinalIgnoreCase)))
            {
                (isFound, isExact) = (true, next.ValueTextEquals(name));
                reader = next;
            }

            if (!next.TrySkip())
            {
                break;
            }
        }

        var isClosed = next.TokenType is JsonTokenType.EndObject && next.CurrentDepth == depth;
        return isFound ? null : isClosed ? BodyValue.Absent : BodyValue.Unknown;
    }

    private static BodyValue? MoveToElement(ref Utf8JsonReader reader, int index)
    {
        for (var i = 0; ; i++)
        {
            var next = reader;
            var isRead = next.Read();
            if (isRead && next.TokenType is JsonTokenType.EndArray)
            {
                return BodyValue.Absent;
            }

            if (i == index)
            {
                return null;
            }

            if (!isRead || !next.TrySkip())
            {
                return BodyValue.Unknown;
            }

            reader = next;
        }
    }

    private static BodyValue TextOf(JsonDocument document)
    {
        using (document)
        {
            return BodyValue.Of(document.RootElement);
        }
    }
}

/// <summary>What a recorded body has at a JSON pointer.</summary>
/// <param name="Exists">Whether there is a value, or null if that is in the part that was not stored.</param>
/// <param name="Text">The value as a string or as JSON text, or null if it is not known.</param>
/// <param name="CutLength">For a value whose end was not stored, the number of bytes that were, without white space.</param>
internal readonly record struct BodyValue(bool? Exists, string? Text, int? CutLength = null)
{
    // The length of an escape such as \u00fc.
    private const int LongestCharacter = 6;

    public static BodyValue Absent => new(false, null);

    public static BodyValue Unknown => new(null, null);

    private bool IsObjectOrArray { get; init; }

    public static BodyValue Of(JsonElement value)
    {
        try
        {
            var isObjectOrArray = value.ValueKind is JsonValueKind.Object or JsonValueKind.Array;
            return new BodyValue(true, JsonPointer.TextOf(value)) { IsObjectOrArray = isObjectOrArray };
        }
        catch (InvalidOperationException)
        {
            // The value has an escaped unpaired surrogate, so it is equal to no text.
            return new BodyValue(true, null);
        }
    }

    /// <summary>Returns null if the stored part does not decide.</summary>
    /// <param name="wanted">The text, or null for any value.</param>
    public bool? Matches(string? wanted)
    {
        if (Exists is not true || wanted is null)
        {
            return Exists;
        }

        if (CutLength is { } length)
        {
            return length > (wanted.Length * LongestCharacter) + 1 ? false : null;
        }

        if (Text == wanted)
        {
            return true;
        }

        return IsObjectOrArray ? BodyComparison.AreEqual(Text!, wanted) : false;
    }
}
