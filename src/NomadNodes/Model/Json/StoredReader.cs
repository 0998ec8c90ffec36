using System.Buffers.Text;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text.Json;

namespace NomadNodes.Model;

/// <summary>Reads a value, which can be null.</summary>
internal delegate T? StoredRead<out T>(ref StoredReader reader);

/// <summary>
/// Reads records in the stored form exactly as this version writes it: without spaces, and with the members in the order of their
/// declaration. That is several times faster than the serializer, which reads all other documents, such as those of earlier versions.
/// </summary>
internal ref struct StoredReader
{
    private const int LongestTime = 64;

    private ReadOnlySpan<byte> _rest;
    private bool _isOther;

    private StoredReader(ReadOnlySpan<byte> document) => _rest = document;

    /// <summary>Reads a document. Returns null if it has another form, or is not valid.</summary>
    public static T? Read<T>(ReadOnlyMemory<byte> document, StoredRead<T> read)
        where T : class
    {
        try
        {
            var reader = new StoredReader(document.Span);
            var record = read(ref reader);
            return reader._isOther || !reader._rest.IsEmpty ? null : record;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    /// <summary>Begins an object. Returns false if the value is null.</summary>
    public bool BeginObject() => Begin('{');

    public void EndObject() => End('}');

    /// <summary>Moves to the value of a member if it is the next one.</summary>
    /// <param name="name">The name with its quotes and the colon.</param>
    public bool Is(ReadOnlySpan<byte> name) => Skip(name);

    public string? Text()
    {
        var text = IsText ? ReadText() : null;
        EndValue(text is not null || SkipNull());
        return text;
    }

    /// <summary>Reads one of Nomad's statuses (<see cref="StatusConverter"/>).</summary>
    public string? Status() => Text() is { } text ? StatusConverter.Canonical(text) : null;

    public bool Bool() => OptionalBool() ?? Other<bool>();

    public bool? OptionalBool()
    {
        bool? value = Skip("true"u8) ? true : Skip("false"u8) ? false : null;
        EndValue(value is not null || SkipNull());
        return value;
    }

    public long Signed(long min = long.MinValue, long max = long.MaxValue) => OptionalSigned(min, max) ?? Other<long>();

    public long? OptionalSigned(long min = long.MinValue, long max = long.MaxValue)
    {
        long? value = Utf8Parser.TryParse(_rest, out long number, out var length) && number >= min && number <= max ? number : null;
        EndNumber(value is not null, length);
        return value;
    }

    public ulong Unsigned(ulong max = ulong.MaxValue) => OptionalUnsigned(max) ?? Other<ulong>();

    public ulong? OptionalUnsigned(ulong max = ulong.MaxValue)
    {
        ulong? value = Utf8Parser.TryParse(_rest, out ulong number, out var length) && number <= max ? number : null;
        EndNumber(value is not null, length);
        return value;
    }

    public double Float() => OptionalFloat() ?? Other<double>();

    public double? OptionalFloat()
    {
        double? value = Utf8Parser.TryParse(_rest, out double number, out var length) && double.IsFinite(number) ? number : null;
        EndNumber(value is not null, length);
        return value;
    }

    /// <summary>Reads a time. Null stands for the zero time.</summary>
    public Timestamp Time()
    {
        var time = default(Timestamp);
        var isTime = IsText && ReadText() is { Length: <= LongestTime } text && Timestamp.TryParse(text, out time);
        EndValue(isTime || SkipNull());
        return time;
    }

    public byte[]? Bytes()
    {
        byte[]? bytes = null;
        if (IsText)
        {
            var json = ReadToken();
            bytes = json.GetBytesFromBase64();
        }

        EndValue(bytes is not null || SkipNull());
        return bytes;
    }

    public AnyValue? Any()
    {
        if (SkipNull())
        {
            EndValue(isKnown: true);
            return null;
        }

        var json = new Utf8JsonReader(_rest, isFinalBlock: false, default);
        json.Read();
        var value = new AnyValue(AnyValueConverter.ReadValue(ref json));
        _rest = _rest[(int)json.BytesConsumed..];
        EndValue(isKnown: true);
        return value;
    }

    public IReadOnlyDictionary<string, string>? TextMap()
    {
        var before = _rest;
        var sample = SampleMap.Find(before);
        if (sample is not null)
        {
            if (MapLike(sample) is { } similar)
            {
                return similar;
            }

            _rest = before;
        }

        var map = Map(static (ref StoredReader reader) => reader.Text() ?? "");
        if (map is not null)
        {
            SampleMap.Offer(before[..^_rest.Length], map);
        }

        return map;
    }

    public CompactMap<T>? Map<T>(StoredRead<T> read)
    {
        if (!BeginObject())
        {
            return null;
        }

        var keys = new Gathered<string>();
        var values = new Gathered<T>();
        while (!_isOther && IsText)
        {
            keys.Add(ReadText());
            EndValue(Skip(':'), isName: true);
            values.Add(read(ref this)!);
        }

        EndObject();
        // The serializer uses the last one of several equal keys.
        return _isOther ? null : CompactMap<T>.Of(keys.Items, values.Items) ?? Other<CompactMap<T>>();
    }

    public IReadOnlyList<T>? List<T>(StoredRead<T> read)
    {
        if (!Begin('['))
        {
            return null;
        }

        var list = new Gathered<T>();
        while (!_isOther && !IsAt(']'))
        {
            // The serializer leaves null elements out of some lists and not of others.
            list.Add(read(ref this) ?? Other<T>()!);
        }

        End(']');
        return list.Items.ToArray();
    }

    /// <summary>Reads an object that many documents have in common, and returns the same one for the same text.</summary>
    public T? Shared<T>(StoredRead<T> read)
        where T : class
    {
        if (SharedValues.Find<T>(_rest) is { } known)
        {
            _rest = _rest[known.Text.Length..];
            EndValue(isKnown: true);
            return (T)known.Value;
        }

        var before = _rest;
        var value = read(ref this);
        var length = before.Length - _rest.Length;
        if (value is not null && !_isOther)
        {
            SharedValues.Add(before, before[length - 1] == ',' ? length - 1 : length, value);
        }

        return value;
    }

    private readonly bool IsText => IsAt('"');

    /// <summary>Reads only the values that differ from those of a sample. Returns null if the map has other keys or another form.</summary>
    private CompactMap<string>? MapLike(SampleMap sample)
    {
        var values = sample.CopyValues();
        for (var (at, entry) = (0, 0); ; at = sample.Values[entry++].End)
        {
            var same = _rest.CommonPrefixLength(sample.Text.AsSpan(at));
            if (at + same == sample.Text.Length)
            {
                _rest = _rest[same..];
                EndValue(isKnown: true);
                return sample.WithValues(values);
            }

            while (entry < values.Length && sample.Values[entry].End <= at + same)
            {
                entry++;
            }

            // The difference must come after the opening quote of a value.
            if (entry == values.Length || sample.Values[entry].Start >= at + same)
            {
                return null;
            }

            _rest = _rest[(sample.Values[entry].Start - at)..];
            values[entry] = ReadText();
        }
    }

    private bool Begin(char start)
    {
        if (Skip(start))
        {
            return true;
        }

        EndValue(SkipNull());
        return false;
    }

    private void End(char end) => EndValue(Skip(end));

    private void EndNumber(bool isNumber, int length)
    {
        if (isNumber)
        {
            _rest = _rest[length..];
        }

        EndValue(isNumber || SkipNull());
    }

    /// <summary>Moves to what follows a value: the next one, or the end of what contains it.</summary>
    private void EndValue(bool isKnown, bool isName = false) =>
        _isOther |= !isKnown || !(isName || Skip(',') || _rest.IsEmpty || _rest[0] is (byte)'}' or (byte)']');

    private bool SkipNull() => Skip("null"u8);

    private readonly bool IsAt(char sign) => !_rest.IsEmpty && _rest[0] == sign;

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

    private string ReadText()
    {
        var content = _rest[1..];
        // SearchValues is not compiled ahead, so it would be slow for the whole start.
        var end = content.IndexOfAny((byte)'"', (byte)'\\');
        if (end < 0 || content[end] != '"' || !IsPlain(content[..end]))
        {
            var json = ReadToken();
            return json.GetString()!;
        }

        _rest = content[(end + 1)..];
        return SharedText.Of(content[..end]);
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

    private Utf8JsonReader ReadToken()
    {
        var json = new Utf8JsonReader(_rest, isFinalBlock: false, default);
        json.Read();
        _rest = _rest[(int)json.BytesConsumed..];
        return json;
    }

    private T? Other<T>()
    {
        _isOther = true;
        return default;
    }
}
