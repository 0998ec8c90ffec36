using System.Buffers;
using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace NomadNodes.Model;

/// <summary>A UUID as its 16 bytes, which define the order. Nodes are stored and listed in this order.</summary>
/// <param name="High">The first eight bytes.</param>
/// <param name="Low">
/// The last eight bytes. There is no <see cref="UInt128"/>, because methods that use it are not compiled ahead, which makes their first
/// call slow.
/// </param>
internal readonly record struct UuidKey(ulong High, ulong Low) : IComparable<UuidKey>, IRadixKey<UuidKey>
{
    internal static readonly UuidKey Max = new(ulong.MaxValue, ulong.MaxValue);

    internal const int ByteCount = 16;

    private const int CanonicalLength = 36;
    private const string HexDigits = "0123456789abcdef";

    static int IRadixKey<UuidKey>.Length => ByteCount;

    public static bool operator <(UuidKey left, UuidKey right) => left.CompareTo(right) < 0;

    public static bool operator >(UuidKey left, UuidKey right) => left.CompareTo(right) > 0;

    public static bool operator <=(UuidKey left, UuidKey right) => left.CompareTo(right) <= 0;

    public static bool operator >=(UuidKey left, UuidKey right) => left.CompareTo(right) >= 0;

    /// <summary>
    /// Parses a text by the rules of Nomad's exact lookup: 36 characters, with hexadecimal digits in any letter case and up to four hyphens
    /// at any position.
    /// </summary>
    /// <param name="text">The text, which can contain placeholders for raw bytes (<see cref="RawText"/>).</param>
    /// <param name="key">
    /// The key. It is null after an error, and for valid texts with more than 16 bytes, which are not the ID of any object.
    /// </param>
    /// <param name="error">Nomad's error text after <c>node lookup failed: index error: </c>.</param>
    internal static bool TryParse(string text, out UuidKey? key, [NotNullWhen(false)] out string? error)
        => UuidText.TryParse(text, out key, out error);

    /// <summary>Parses an ID that was already validated.</summary>
    /// <exception cref="FormatException">The text is not a valid UUID.</exception>
    internal static UuidKey Of(string id) =>
        TryParse(id, out var key, out _) && key is { } found ? found : throw new FormatException($"'{id}' is not a valid UUID.");

    /// <summary>Gets whether a text is a UUID in the form 8-4-4-4-12, in any letter case.</summary>
    internal static bool IsCanonical(ReadOnlySpan<char> text) => TryParseCanonical(text, out _);

    /// <summary>Gets whether a text has the length and the hyphens of the form 8-4-4-4-12, whatever is between them.</summary>
    internal static bool HasCanonicalHyphens(ReadOnlySpan<char> text) =>
        text.Length == CanonicalLength && (text[8], text[13], text[18], text[23]) is ('-', '-', '-', '-');

    /// <summary>Parses only the form 8-4-4-4-12. <c>Guid.TryParseExact</c> also accepts spaces and signs.</summary>
    internal static bool TryParseCanonical(ReadOnlySpan<char> text, out UuidKey key)
    {
        key = default;
        if (!HasCanonicalHyphens(text))
        {
            return false;
        }

        Span<char> digits = stackalloc char[2 * ByteCount];
        text[..8].CopyTo(digits);
        text[9..13].CopyTo(digits[8..]);
        text[14..18].CopyTo(digits[12..]);
        text[19..23].CopyTo(digits[16..]);
        text[24..].CopyTo(digits[20..]);
        Span<byte> bytes = stackalloc byte[ByteCount];
        if (Convert.FromHexString(digits, bytes, out _, out _) is not OperationStatus.Done)
        {
            return false;
        }

        key = FromBytes(bytes);
        return true;
    }

    /// <summary>Gets whether a text is a UUID in this form and in lower case. Such texts have the same order as the keys.</summary>
    internal static bool IsLowerCanonical(string text) => IsCanonical(text) && !text.AsSpan().ContainsAnyInRange('A', 'F');

    /// <summary>Returns null for a text that is not a UUID, such as an empty reference.</summary>
    internal static UuidKey? OfOrNull(string id) => id.Length != 0 && TryParse(id, out var key, out _) ? key : null;

    internal static UuidKey FromBytes(ReadOnlySpan<byte> bigEndian) =>
        new(BinaryPrimitives.ReadUInt64BigEndian(bigEndian), BinaryPrimitives.ReadUInt64BigEndian(bigEndian[sizeof(ulong)..]));

    static UuidKey IRadixKey<UuidKey>.FromPrefix(ReadOnlySpan<byte> prefix, byte padding)
    {
        Span<byte> bytes = stackalloc byte[ByteCount];
        bytes.Fill(padding);
        prefix.CopyTo(bytes);
        return FromBytes(bytes);
    }

    public void CopyTo(Span<byte> destination)
    {
        BinaryPrimitives.WriteUInt64BigEndian(destination, High);
        BinaryPrimitives.WriteUInt64BigEndian(destination[sizeof(ulong)..], Low);
    }

    public int CompareTo(UuidKey other) => High == other.High ? Low.CompareTo(other.Low) : High.CompareTo(other.High);

    /// <summary>Parses the result of <see cref="ToHex"/>.</summary>
    internal static UuidKey FromHex(ReadOnlySpan<char> hex) => new(HexOf(hex[..16]), HexOf(hex[16..]));

    /// <summary>Gets 32 lower-case digits without hyphens, which watches and storage use.</summary>
    internal string ToHex()
    {
        // Without a format string, because this runs for each row that is loaded or saved.
        Span<char> digits = stackalloc char[2 * ByteCount];
        for (var i = 0; i < ByteCount; i++)
        {
            var shift = 60 - (4 * i);
            digits[i] = HexDigits[(int)(High >> shift) & 0xF];
            digits[ByteCount + i] = HexDigits[(int)(Low >> shift) & 0xF];
        }

        return new string(digits);
    }

    /// <summary>Gets the UUID in lower case with hyphens.</summary>
    public override string ToString()
    {
        Span<byte> bytes = stackalloc byte[ByteCount];
        CopyTo(bytes);
        return new Guid(bytes, bigEndian: true).ToString();
    }

    private static ulong HexOf(ReadOnlySpan<char> digits) =>
        ulong.Parse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture);
}

/// <summary>A key that can be stored as bytes in a radix tree without changing its order.</summary>
internal interface IRadixKey<TSelf>
    where TSelf : struct
{
    /// <summary>Gets the number of bytes of each key.</summary>
    static abstract int Length { get; }

    /// <summary>
    /// Creates the key that begins with <paramref name="prefix"/> and has the value <paramref name="padding"/> in all other bytes.
    /// </summary>
    static abstract TSelf FromPrefix(ReadOnlySpan<byte> prefix, byte padding);

    /// <summary>Writes the bytes of the key.</summary>
    void CopyTo(Span<byte> destination);
}
