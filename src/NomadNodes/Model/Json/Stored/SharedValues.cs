using System.Numerics;
using System.Runtime.InteropServices;
using System.Text;

namespace NomadNodes.Model;

/// <summary>
/// Makes one object of equal texts, such as the names and values of attributes, which thousands of nodes have in common. Another text can
/// take the place of one; then it is made again.
/// </summary>
internal static class SharedText
{
    private const int LongestText = 512;
    private const int LengthOfID = 36;
    private static readonly string?[] Texts = new string?[1 << 13];

    public static string Of(ReadOnlySpan<byte> ascii)
    {
        if (ascii.IsEmpty)
        {
            return "";
        }

        // IDs are all different. They would only take the places of others.
        if (ascii.Length is > LongestText or LengthOfID)
        {
            return Encoding.ASCII.GetString(ascii);
        }

        ref var place = ref Texts[PlaceHash.Of(ascii) % (uint)Texts.Length];
        return place is { } text && Ascii.Equals(ascii, text) ? text : place = Encoding.ASCII.GetString(ascii);
    }
}

/// <summary>
/// Objects that were read from the same text, such as the copies of a job in its allocations. They are immutable, so the documents can have
/// them in common.
/// </summary>
internal sealed class SharedValues
{
    // Texts of one kind begin alike for this length, so a place has several. The end of a value is not known before it is read, so the
    // place of a short one also depends on what follows it.
    private const int HashedLength = 256;
    private const int PerPlace = 8;
    private const int LongestText = 64 * 1024;
    private readonly SharedValue?[] _values = new SharedValue?[PerPlace << 7];
    private int _next;

    /// <summary>Gets the value with which the text begins, or null. An object's text is never the beginning of another one's.</summary>
    public SharedValue? Find<T>(ReadOnlySpan<byte> text)
    {
        foreach (var known in Place(text))
        {
            if (known is { Value: T } && text.StartsWith(known.Text))
            {
                return known;
            }
        }

        return null;
    }

    /// <summary>Adds the value with which the text begins.</summary>
    public void Add(ReadOnlySpan<byte> text, int length, object value)
    {
        if (length <= LongestText)
        {
            Place(text)[_next++ & (PerPlace - 1)] = new SharedValue(text[..length].ToArray(), value);
        }
    }

    private Span<SharedValue?> Place(ReadOnlySpan<byte> text)
    {
        var place = PlaceHash.Of(text[..Math.Min(text.Length, HashedLength)]) % (uint)(_values.Length / PerPlace);
        return _values.AsSpan((int)place * PerPlace, PerPlace);
    }
}

internal sealed record SharedValue(byte[] Text, object Value);

/// <summary>
/// Selects a place for bytes that repeat. It is much quicker than a hash that must withstand chosen input, and a collision costs only a
/// repetition.
/// </summary>
internal static class PlaceHash
{
    public static uint Of(ReadOnlySpan<byte> bytes)
    {
        var hash = (ulong)bytes.Length;
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
        {
            hash = Mix(hash ^ MemoryMarshal.Read<ulong>(bytes));
        }

        foreach (var value in bytes)
        {
            hash = Mix(hash ^ value);
        }

        return (uint)(hash >> 32);
    }

    private static ulong Mix(ulong hash) => BitOperations.RotateLeft(hash * 0x9E3779B97F4A7C15, 31);
}
