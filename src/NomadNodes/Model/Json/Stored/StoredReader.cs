using System.Buffers.Text;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;

namespace NomadNodes.Model;

/// <summary>Reads a value, which can be null.</summary>
internal delegate T? StoredRead<out T>(ref StoredReader reader);

/// <summary>
/// Reads the stored form of records for their generated <c>ReadStored</c> methods, several times faster than the serializer. It has the
/// rules of <see cref="ModelJson"/>, so documents of earlier versions can have other members, in any order and letter case.
/// </summary>
internal ref struct StoredReader
{
    private const int LongestTime = 64;

    // A reader of a single value does not know its depth in the document, which must stay below the limit of JsonDocument.
    private const int MaxStrictDepth = 32;

    private readonly SharedValues _shared;
    private ReadOnlySpan<byte> _rest;
    private bool _isInSentBlock;
    private bool _isStrict;
    private StoredMembers? _extendedRecord;
    private IReadOnlyList<string> _extraNames = [];
    private List<string>? _extras;

    // The length of the rest after the last value that was left out.
    private int _leftOutAt = -1;

    private StoredReader(ReadOnlySpan<byte> document, SharedValues shared)
    {
        _rest = document;
        _shared = shared;
    }

    private readonly bool WasLeftOut => _leftOutAt == _rest.Length;

    /// <summary>Reads a document.</summary>
    /// <exception cref="JsonException">The document is not valid JSON, is null, or has a value of a wrong type.</exception>
    public static T Read<T>(ReadOnlySpan<byte> document, StoredRead<T> read, SharedValues shared)
        where T : class
    {
        var reader = new StoredReader(document, shared);
        T? record;
        try
        {
            reader.SkipSpace();
            record = read(ref reader);
            reader.SkipSpace();
            Require(reader._rest.IsEmpty);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // Finding the path also reports errors of syntax, in the words of Utf8JsonReader.
            var path = JsonPath.At(document, document.Length - reader._rest.Length);
            throw new JsonException($"The value at {path} could not be converted to the type of its field.", error);
        }

        return record ?? throw new JsonException("The document is null.");
    }

    /// <summary>
    /// Reads a document that a user has sent. Returns null if it is not plain JSON, has a value of a wrong type, or has anything that
    /// <see cref="MemberCheck"/> reports: an unknown or duplicate member, or a null element.
    /// </summary>
    /// <param name="document">The document, which must be valid UTF-8.</param>
    /// <param name="read">Reads the root.</param>
    public static T? ReadStrictly<T>(ReadOnlySpan<byte> document, StoredRead<T> read)
        where T : class
    {
        var reader = new StoredReader(document, new SharedValues()) { _isStrict = true };
        try
        {
            reader.SkipSpace();
            var value = read(ref reader);
            reader.SkipSpace();
            return reader._rest.IsEmpty ? value : null;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Reads a record whose object can have extra members, which other code reads.</summary>
    /// <param name="read">The generated method of the record.</param>
    /// <param name="names">The names of the extra members.</param>
    /// <param name="extras">A JSON object with the extra members, or null if there are none.</param>
    public T? WithExtras<T>(StoredRead<T> read, IReadOnlyList<string> names, out string? extras)
    {
        (_extendedRecord, _extraNames, _extras) = (null, names, null);
        var record = read(ref this);
        extras = _extras is null ? null : $"{{{string.Join(',', _extras)}}}";
        _extraNames = [];
        return record;
    }

    /// <summary>Gets whether the next value begins with the sign.</summary>
    public readonly bool IsAt(char sign) => !_rest.IsEmpty && _rest[0] == sign;

    /// <summary>Begins an object. Returns false if the value is null.</summary>
    public bool BeginObject() => Skip('{') || NullOrMismatch<bool>();

    /// <summary>Moves to the value of the next known member. Returns false at the end of the object.</summary>
    /// <param name="members">The members of the record.</param>
    /// <param name="member">The position of the current member in <paramref name="members"/>, which is -1 before the first one.</param>
    /// <param name="seen">One bit for each member that the object had so far.</param>
    public bool NextMember(StoredMembers members, ref int member, ref ulong seen)
    {
        _extendedRecord ??= members;
        for (var isFirst = member < 0; NextItem('}', isFirst); isFirst = false)
        {
            // This version writes the members in the order of their declaration.
            var name = member + 1 < members.Count && Skip(members.Prefix(member + 1)) ? null : ReadName();
            var found = name is null ? member + 1 : members.IndexOf(name);
            SkipSpace();
            if (found >= 0)
            {
                Require(!_isStrict || (seen & (1UL << found)) == 0);
                seen |= 1UL << found;
                member = found;
                return true;
            }

            var isExtra = members == _extendedRecord && _extraNames.Contains(name);
            Require(!_isStrict || isExtra);
            var value = _rest;
            SkipValue();
            if (isExtra)
            {
                (_extras ??= []).Add($"\"{name}\":{Encoding.UTF8.GetString(value[..^_rest.Length])}");
            }
        }

        return false;
    }

    public string? Text() => IsAt('"') ? ReadText() : NullOrMismatch<string>();

    /// <summary>Reads one of Nomad's statuses (<see cref="StatusConverter"/>).</summary>
    public string? Status() => Text() is { } text ? StatusConverter.Canonical(text) : null;

    /// <summary>Skips the value if it is null, and returns whether it was.</summary>
    public bool Null() => Skip("null"u8);

    public bool Bool() => Skip("true"u8) || (!Skip("false"u8) && Mismatch<bool>());

    public long Signed(long min = long.MinValue, long max = long.MaxValue) =>
        Utf8Parser.TryParse(_rest, out long number, out var length) && number >= min && number <= max && SkipInteger(length)
            ? number
            : Mismatch<long>();

    public ulong Unsigned(ulong max = ulong.MaxValue) =>
        Utf8Parser.TryParse(_rest, out ulong number, out var length) && number <= max && SkipInteger(length) ? number : Mismatch<ulong>();

    public double Float()
    {
        // Utf8Parser accepts more than JSON does, such as .5 and 5.
        Require(!_isStrict || PeekToken().TokenType is JsonTokenType.Number);
        if (!Utf8Parser.TryParse(_rest, out double number, out var length) || !double.IsFinite(number))
        {
            return Mismatch<double>();
        }

        _rest = _rest[length..];
        return number;
    }

    /// <summary>Returns a value that was just read, or null if it was left out.</summary>
    public readonly T? OrNull<T>(T value)
        where T : struct => WasLeftOut ? null : value;

    /// <summary>Reads a time. Null stands for the zero time.</summary>
    public Timestamp Time()
    {
        var start = _rest;
        if (IsAt('"') && ReadText() is { Length: <= LongestTime } text && Timestamp.TryParse(text, out var time))
        {
            return time;
        }

        _rest = start;
        return NullOrMismatch<Timestamp>();
    }

    public byte[]? Bytes()
    {
        var json = PeekToken();
        if (json.TokenType is not JsonTokenType.String || !json.TryGetBytesFromBase64(out var bytes))
        {
            return NullOrMismatch<byte[]>();
        }

        _rest = _rest[(int)json.BytesConsumed..];
        return bytes;
    }

    public AnyValue? Any()
    {
        if (Null())
        {
            return null;
        }

        var json = PeekToken();
        try
        {
            var value = new AnyValue(AnyValueConverter.ReadValue(ref json));
            _rest = _rest[(int)json.BytesConsumed..];
            return value;
        }
        catch (JsonException)
        {
            return Mismatch<AnyValue>();
        }
    }

    /// <summary>Reads a map. The last one of several equal keys is used.</summary>
    public CompactMap<T>? Map<T>(StoredRead<T> read)
    {
        if (!BeginObject())
        {
            return null;
        }

        var keys = new Gathered<string>();
        var values = new Gathered<T>();
        for (var isFirst = true; NextItem('}', isFirst); isFirst = false)
        {
            var key = ReadName();
            SkipSpace();
            var value = read(ref this)!;
            Require(!_isStrict || value is not null);
            if (!WasLeftOut)
            {
                keys.Add(key);
                values.Add(value);
            }
        }

        var map = CompactMap<T>.Of(keys.Items, values.Items);
        Require(!_isStrict || map is not null);
        return map ?? WithoutDuplicates(keys.Items, values.Items);
    }

    public IReadOnlyList<T>? List<T>(StoredRead<T> read)
    {
        if (!Skip('['))
        {
            return NullOrMismatch<T[]>();
        }

        var list = new Gathered<T>();
        for (var isFirst = true; NextItem(']', isFirst); isFirst = false)
        {
            var item = read(ref this);
            Require(!_isStrict || item is not null);
            if (!_isInSentBlock || (item is not null && !WasLeftOut))
            {
                list.Add(item!);
            }
        }

        return list.Items.ToArray();
    }

    /// <summary>
    /// Reads a block that earlier versions stored as clients sent it (<see cref="SentBlockConverter{T}"/>). Values of a wrong type and null
    /// elements are left out.
    /// </summary>
    public T? SentBlock<T>(StoredRead<T> read)
    {
        var wasInSentBlock = _isInSentBlock;
        _isInSentBlock = true;
        var value = read(ref this);
        _isInSentBlock = wasInSentBlock;
        return value;
    }

    /// <summary>Reads an object that many documents have in common, and returns the same one for the same text.</summary>
    public T? Shared<T>(StoredRead<T> read)
        where T : class
    {
        if (_shared.Find<T>(_rest) is { } known)
        {
            _rest = _rest[known.Text.Length..];
            return (T)known.Value;
        }

        var start = _rest;
        var value = read(ref this);
        if (value is not null)
        {
            _shared.Add(start, start.Length - _rest.Length, value);
        }

        return value;
    }

    private static CompactMap<T> WithoutDuplicates<T>(ReadOnlySpan<string> keys, ReadOnlySpan<T> values)
    {
        var entries = new Dictionary<string, T>(StringComparer.Ordinal);
        for (var i = 0; i < keys.Length; i++)
        {
            entries[keys[i]] = values[i];
        }

        return CompactMap<T>.Of(entries);
    }

    private static void Require(bool condition)
    {
        if (!condition)
        {
            throw new JsonException();
        }
    }

    private T? NullOrMismatch<T>() => Null() ? default : Mismatch<T>();

    /// <summary>Handles a value of a wrong type, which is an error outside of a <see cref="SentBlock"/>.</summary>
    private T? Mismatch<T>()
    {
        Require(_isInSentBlock && !_isStrict);
        SkipValue();
        _leftOutAt = _rest.Length;
        return default;
    }

    /// <summary>Moves to the next item of an object or a list. Returns false after its end.</summary>
    private bool NextItem(char end, bool isFirst)
    {
        SkipSpace();
        if (Skip(end))
        {
            return false;
        }

        Require(isFirst || Skip(','));
        SkipSpace();
        return true;
    }

    /// <summary>Reads a name and its colon.</summary>
    private string ReadName()
    {
        Require(IsAt('"'));
        var name = ReadText();
        SkipSpace();
        Require(Skip(':'));
        return name;
    }

    private string ReadText()
    {
        var content = _rest[1..];
        // Utf8JsonReader uses SearchValues, which is not compiled ahead, and would be slow for the whole start.
        var end = content.IndexOfAny((byte)'"', (byte)'\\');
        if (end >= 0 && content[end] == '"' && IsPlain(content[..end]))
        {
            _rest = content[(end + 1)..];
            return SharedText.Of(content[..end]);
        }

        var json = PeekToken();
        var text = json.GetString()!;
        _rest = _rest[(int)json.BytesConsumed..];
        return text;
    }

    private static bool IsPlain(ReadOnlySpan<byte> text)
    {
        for (; text.Length >= sizeof(ulong); text = text[sizeof(ulong)..])
        {
            // Subtracting 0x20 sets the highest bit of a control character. A byte that is not ASCII has it already.
            var bytes = MemoryMarshal.Read<ulong>(text);
            if (((bytes | (bytes - 0x2020_2020_2020_2020)) & 0x8080_8080_8080_8080) != 0)
            {
                return false;
            }
        }

        foreach (var character in text)
        {
            if (character is < 0x20 or > 0x7F)
            {
                return false;
            }
        }

        return true;
    }

    private readonly Utf8JsonReader PeekToken()
    {
        var json = new Utf8JsonReader(_rest, _isStrict ? new JsonReaderOptions { MaxDepth = MaxStrictDepth } : default);
        json.Read();
        return json;
    }

    private void SkipValue()
    {
        var json = PeekToken();
        json.Skip();
        _rest = _rest[(int)json.BytesConsumed..];
    }

    /// <summary>Skips the digits of a number, unless a fraction or an exponent follows, or JSON does not allow its beginning.</summary>
    private bool SkipInteger(int length)
    {
        if (_rest[length..] is [(byte)'.' or (byte)'e' or (byte)'E', ..]
            || _rest[..length] is [(byte)'+', ..] or [(byte)'0', _, ..] or [(byte)'-', (byte)'0', _, ..])
        {
            return false;
        }

        _rest = _rest[length..];
        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void SkipSpace()
    {
        while (_rest is [(byte)' ' or (byte)'\t' or (byte)'\n' or (byte)'\r', ..])
        {
            _rest = _rest[1..];
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private bool Skip(char sign)
    {
        if (!IsAt(sign))
        {
            return false;
        }

        _rest = _rest[1..];
        return true;
    }

    private bool Skip(ReadOnlySpan<byte> text)
    {
        if (!_rest.StartsWith(text))
        {
            return false;
        }

        _rest = _rest[text.Length..];
        return true;
    }
}

/// <summary>The names of the stored members of a record, in the order of their declaration.</summary>
internal sealed class StoredMembers(params string[] names)
{
    private readonly byte[][] _prefixes = Array.ConvertAll(names, name => Encoding.UTF8.GetBytes($"\"{name}\":"));

    public int Count => names.Length;

    /// <summary>Gets a name with its quotes and the colon.</summary>
    public ReadOnlySpan<byte> Prefix(int member) => _prefixes[member];

    /// <summary>Gets the position of a name in any letter case, or -1.</summary>
    public int IndexOf(string name) => Array.FindIndex(names, known => known.Equals(name, StringComparison.OrdinalIgnoreCase));
}
