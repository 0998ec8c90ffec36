using System.Text.Json;

namespace NomadNodes.Model;

/// <summary>
/// A map of texts with its stored form. The attributes of most nodes have the same keys and few other values, so comparing them with a
/// sample is quicker than reading each text.
/// </summary>
internal sealed class SampleMap
{
    private const int FewestEntries = 8;
    private const int LongestText = 64 * 1024;
    private const int HashedLength = 16;

    // Creating a sample takes longer than reading a map, so a sample is only replaced now and then.
    private const int MissesBeforeReplacing = 64;

    private static readonly SampleMap?[] Samples = new SampleMap?[64];

    private readonly CompactMap<string> _map;
    private readonly string[] _values;
    private int _misses;

    private SampleMap(ReadOnlySpan<byte> text, CompactMap<string> map)
    {
        _map = map;
        _values = [.. map.Values];
        Values = new ValuePlace[map.Count];
        var json = new Utf8JsonReader(text);
        json.Read();
        for (var i = 0; json.Read() && json.TokenType is JsonTokenType.PropertyName; i++)
        {
            json.Read();
            // A null has no place, so that every difference in it counts as another form.
            var end = (int)json.BytesConsumed;
            Values[i] = new(json.TokenType is JsonTokenType.String ? (int)json.TokenStartIndex : end, end);
        }

        Text = text[..(int)json.BytesConsumed].ToArray();
    }

    /// <summary>Gets the stored form with its braces.</summary>
    public byte[] Text { get; }

    /// <summary>Gets the places of the values in <see cref="Text"/>, with their quotes.</summary>
    public ValuePlace[] Values { get; }

    /// <summary>Gets a sample for the map with which a text begins, or null. The sample can have other keys.</summary>
    public static SampleMap? Find(ReadOnlySpan<byte> text) => text is [(byte)'{', (byte)'"', ..] ? Place(text) : null;

    /// <summary>Offers a map for which there was no matching sample.</summary>
    /// <param name="text">The valid stored form of the map. A comma can follow.</param>
    /// <param name="map">The map.</param>
    public static void Offer(ReadOnlySpan<byte> text, CompactMap<string> map)
    {
        if (map.Count >= FewestEntries
            && text.Length <= LongestText
            && (Place(text) is not { } known || ++known._misses >= MissesBeforeReplacing))
        {
            Place(text) = new SampleMap(text, map);
        }
    }

    /// <summary>Forgets the samples after a state was loaded.</summary>
    public static void Clear() => Array.Clear(Samples);

    public string[] CopyValues() => [.. _values];

    public CompactMap<string> WithValues(string[] values) => _map.WithValues(values);

    private static ref SampleMap? Place(ReadOnlySpan<byte> text) =>
        ref Samples[PlaceHash.Of(text[..Math.Min(text.Length, HashedLength)]) % (uint)Samples.Length];

    internal readonly record struct ValuePlace(int Start, int End);
}
