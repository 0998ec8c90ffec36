using System.Buffers;
using System.Buffers.Text;
using System.Numerics;

namespace NomadNodes.Model;

/// <summary>
/// Writes the compact JSON of Nomad's codec. Commas are added automatically. The output receives data only after <see cref="Flush"/>, and
/// the writer can then be used again. The names of members must be ASCII without quotes and backslashes, because they are not escaped.
/// </summary>
internal sealed class GoWriter(IBufferWriter<byte> output)
{
    private const int LongestNumber = 32;

    private Memory<byte> _memory;
    private int _used;
    private bool _comma;

    internal void Flush()
    {
        output.Advance(_used);
        _memory = default;
        _used = 0;
        _comma = false;
    }

    internal void BeginObject() => Open((byte)'{');

    internal void EndObject() => Close((byte)'}');

    internal void BeginArray() => Open((byte)'[');

    internal void EndArray() => Close((byte)']');

    internal void Name(ReadOnlySpan<byte> name)
    {
        var span = Room(name.Length + 4);
        var at = Comma(span);
        span[at] = (byte)'"';
        name.CopyTo(span[(at + 1)..]);
        at += 1 + name.Length;
        span[at] = (byte)'"';
        span[at + 1] = (byte)':';
        _used += at + 2;
        _comma = false;
    }

    /// <summary>Writes the name of a map entry, which can contain any characters.</summary>
    internal void Name(string name)
    {
        Text(name);
        Room(1)[0] = (byte)':';
        _used++;
        _comma = false;
    }

    /// <summary>Writes a value that is already JSON.</summary>
    internal void Raw(ReadOnlySpan<byte> json)
    {
        var span = Room(json.Length + 1);
        var at = Comma(span);
        json.CopyTo(span[at..]);
        Wrote(at + json.Length);
    }

    internal void Null() => Raw("null"u8);

    internal void Bool(bool value) => Raw(value ? "true"u8 : "false"u8);

    internal void Number(long value)
    {
        var span = Room(LongestNumber);
        var at = Comma(span);
        Utf8Formatter.TryFormat(value, span[at..], out var length);
        Wrote(at + length);
    }

    internal void Number(ulong value)
    {
        var span = Room(LongestNumber);
        var at = Comma(span);
        Utf8Formatter.TryFormat(value, span[at..], out var length);
        Wrote(at + length);
    }

    /// <summary>
    /// Writes the shortest digits that represent the number, always with a decimal point or an exponent (<c>1.0</c>, <c>1e+21</c>,
    /// <c>1e-07</c>).
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is infinite or NaN, which JSON does not support.</exception>
    internal void Float(double value)
    {
        var span = Room(LongestNumber);
        var at = Comma(span);
        Wrote(at + GoFloatText.Format(value, span[at..]));
    }

    /// <summary>Writes a time in the form of RFC 3339 with up to nine fractional digits, or null for the zero time.</summary>
    internal void Time(Timestamp value)
    {
        if (value.IsZero)
        {
            Null();
            return;
        }
        var span = Room(TimestampText.MaxLength + 3);
        var at = Comma(span);
        span[at] = (byte)'"';
        at += 1 + TimestampText.Format(value, span[(at + 1)..]);
        span[at] = (byte)'"';
        Wrote(at + 1);
    }

    /// <summary>Writes base64 with padding, or null.</summary>
    internal void Bytes(byte[]? value)
    {
        if (value is null)
        {
            Null();
            return;
        }
        var span = Room(Base64.GetMaxEncodedToUtf8Length(value.Length) + 3);
        var at = Comma(span);
        span[at] = (byte)'"';
        Base64.EncodeToUtf8(value, span[(at + 1)..], out _, out var length);
        at += 1 + length;
        span[at] = (byte)'"';
        Wrote(at + 1);
    }

    /// <summary>
    /// Writes a string. As in Go, null is an empty string. An unpaired surrogate, which stands for a byte that is not valid UTF-8, becomes
    /// <c>\ufffd</c>.
    /// </summary>
    internal void Text(ReadOnlySpan<char> value)
    {
        var span = Room(value.Length * GoString.MaxBytesPerChar + 3);
        var at = Comma(span);
        span[at] = (byte)'"';
        at += 1 + GoString.Escape(value, span[(at + 1)..]);
        span[at] = (byte)'"';
        Wrote(at + 1);
    }

    private void Open(byte bracket)
    {
        var span = Room(2);
        var at = Comma(span);
        span[at] = bracket;
        _used += at + 1;
        _comma = false;
    }

    private void Close(byte bracket)
    {
        Room(1)[0] = bracket;
        Wrote(1);
    }

    private int Comma(Span<byte> span)
    {
        span[0] = (byte)',';
        return _comma ? 1 : 0;
    }

    private void Wrote(int bytes)
    {
        _used += bytes;
        _comma = true;
    }

    private Span<byte> Room(int bytes)
    {
        if (_memory.Length - _used < bytes)
        {
            output.Advance(_used);
            _used = 0;
            _memory = output.GetMemory(Math.Max(bytes, 512));
        }
        return _memory.Span[_used..];
    }
}

/// <summary>
/// Writes lists and maps as members. Null is <c>null</c>, and empty ones are <c>[]</c> and <c>{}</c>. The enumeration of a
/// <see cref="Dictionary{TKey, TValue}"/> allocates nothing.
/// </summary>
internal static class GoWriterCollections
{
    internal static void List<T>(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyList<T>? values)
        where T : class, IWireForm
    {
        if (!w.TryBeginArray(name, values))
        {
            return;
        }

        for (var i = 0; i < values!.Count; i++)
        {
            w.Value(values[i]);
        }

        w.EndArray();
    }

    internal static void List(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyList<string>? values)
    {
        if (!w.TryBeginArray(name, values))
        {
            return;
        }

        for (var i = 0; i < values!.Count; i++)
        {
            w.Text(values[i]);
        }

        w.EndArray();
    }

    internal static void Numbers<T>(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyList<T>? values)
        where T : struct, IBinaryInteger<T>
    {
        w.Name(name);
        w.Numbers(values);
    }

    internal static void Numbers<T>(this GoWriter w, IReadOnlyList<T>? values)
        where T : struct, IBinaryInteger<T>
    {
        if (values is null)
        {
            w.Null();
            return;
        }
        w.BeginArray();
        for (var i = 0; i < values.Count; i++)
        {
            w.Number(long.CreateChecked(values[i]));
        }

        w.EndArray();
    }

    internal static void Map(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, string>? map) =>
        w.Map(name, map, static (w, value) => w.Text(value));

    internal static void Map<T>(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, T>? map)
        where T : class?, IWireForm? => w.Map(name, map, static (w, value) => w.Value(value));

    internal static void Map<T>(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, T>? map, Action<GoWriter, T> write)
    {
        if (!w.TryBeginObject(name, map))
        {
            return;
        }

        if (map is CompactMap<T> compact)
        {
            foreach (var (key, value) in compact)
            {
                w.Name(key);
                write(w, value);
            }
        }
        else if (map is Dictionary<string, T> dictionary)
        {
            foreach (var (key, value) in dictionary)
            {
                w.Name(key);
                write(w, value);
            }
        }
        else
        {
            foreach (var (key, value) in map!)
            {
                w.Name(key);
                write(w, value);
            }
        }
        w.EndObject();
    }

    private static bool TryBeginArray(this GoWriter w, ReadOnlySpan<byte> name, object? values)
    {
        w.Name(name);
        if (values is null)
        {
            w.Null();
        }
        else
        {
            w.BeginArray();
        }

        return values is not null;
    }

    private static bool TryBeginObject(this GoWriter w, ReadOnlySpan<byte> name, object? map)
    {
        w.Name(name);
        if (map is null)
        {
            w.Null();
        }
        else
        {
            w.BeginObject();
        }

        return map is not null;
    }
}

/// <summary>Writes members that are always included, even if they are null or zero.</summary>
internal static class GoWriterMembers
{
    internal static void Member(this GoWriter w, ReadOnlySpan<byte> name, string? value)
    {
        w.Name(name);
        w.Text(value);
    }

    internal static void Member(this GoWriter w, ReadOnlySpan<byte> name, ReadOnlySpan<char> value)
    {
        w.Name(name);
        w.Text(value);
    }

    /// <summary>Writes a map with one entry, or null.</summary>
    internal static void Member(this GoWriter w, ReadOnlySpan<byte> name, KeyValuePair<string, string>? entry)
    {
        w.Name(name);
        if (entry is not var (key, value))
        {
            w.Null();
            return;
        }

        w.BeginObject();
        w.Name(key);
        w.Text(value);
        w.EndObject();
    }

    /// <summary>Writes a Go pointer to a string. Null is <c>null</c> and not an empty string.</summary>
    internal static void MemberOrNull(this GoWriter w, ReadOnlySpan<byte> name, string? value)
    {
        w.Name(name);
        if (value is null)
        {
            w.Null();
        }
        else
        {
            w.Text(value);
        }
    }

    internal static void Member(this GoWriter w, ReadOnlySpan<byte> name, bool value)
    {
        w.Name(name);
        w.Bool(value);
    }

    internal static void Member(this GoWriter w, ReadOnlySpan<byte> name, long value)
    {
        w.Name(name);
        w.Number(value);
    }

    internal static void Member(this GoWriter w, ReadOnlySpan<byte> name, ulong value)
    {
        w.Name(name);
        w.Number(value);
    }

    internal static void Member(this GoWriter w, ReadOnlySpan<byte> name, bool? value)
    {
        w.Name(name);
        if (value is { } known)
        {
            w.Bool(known);
        }
        else
        {
            w.Null();
        }
    }

    internal static void Member(this GoWriter w, ReadOnlySpan<byte> name, long? value)
    {
        w.Name(name);
        if (value is { } known)
        {
            w.Number(known);
        }
        else
        {
            w.Null();
        }
    }

    internal static void Member(this GoWriter w, ReadOnlySpan<byte> name, double? value)
    {
        w.Name(name);
        if (value is { } known)
        {
            w.Float(known);
        }
        else
        {
            w.Null();
        }
    }

    internal static void Member(this GoWriter w, ReadOnlySpan<byte> name, Timestamp value)
    {
        w.Name(name);
        w.Time(value);
    }

    internal static void Member(this GoWriter w, ReadOnlySpan<byte> name, byte[]? value)
    {
        w.Name(name);
        w.Bytes(value);
    }

    internal static void Member<T>(this GoWriter w, ReadOnlySpan<byte> name, T? value)
        where T : class, IWireForm
    {
        w.Name(name);
        w.Value(value);
    }

    internal static void Value<T>(this GoWriter w, T? value)
        where T : class?, IWireForm?
    {
        if (value is null)
        {
            w.Null();
        }
        else
        {
            value.WriteTo(w);
        }
    }
}

/// <summary>
/// Writes members that Nomad leaves out if they are empty. This applies to the types Allocation, Evaluation, Plan, NetworkResource, Port
/// and AllocatedPortMapping.
/// </summary>
internal static class GoWriterOmitting
{
    internal static void OmitEmpty(this GoWriter w, ReadOnlySpan<byte> name, string? value)
    {
        if (!string.IsNullOrEmpty(value))
        {
            w.Member(name, value);
        }
    }

    internal static void OmitEmpty(this GoWriter w, ReadOnlySpan<byte> name, bool value)
    {
        if (value)
        {
            w.Member(name, value);
        }
    }

    internal static void OmitEmpty(this GoWriter w, ReadOnlySpan<byte> name, long value)
    {
        if (value != 0)
        {
            w.Member(name, value);
        }
    }

    internal static void OmitEmpty(this GoWriter w, ReadOnlySpan<byte> name, ulong value)
    {
        if (value != 0)
        {
            w.Member(name, value);
        }
    }

    internal static void OmitEmpty(this GoWriter w, ReadOnlySpan<byte> name, Timestamp value)
    {
        if (!value.IsZero)
        {
            w.Member(name, value);
        }
    }

    internal static void OmitEmpty<T>(this GoWriter w, ReadOnlySpan<byte> name, T? value)
        where T : class, IWireForm
    {
        if (value is not null)
        {
            w.Member(name, value);
        }
    }

    internal static void OmitEmpty<T>(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyList<T>? values)
        where T : class, IWireForm
    {
        if (values is { Count: > 0 })
        {
            w.List(name, values);
        }
    }

    internal static void OmitEmpty(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyList<string>? values)
    {
        if (values is { Count: > 0 })
        {
            w.List(name, values);
        }
    }

    internal static void OmitEmpty<T>(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, T>? map)
        where T : class, IWireForm
    {
        if (map is { Count: > 0 })
        {
            w.Map(name, map);
        }
    }
}

/// <summary>Writes maps of numbers and booleans as members.</summary>
internal static class GoWriterScalarMaps
{
    internal static void Map(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, long>? map) =>
        w.Map(name, map, static (w, value) => w.Number(value));

    internal static void Map(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, bool>? map) =>
        w.Map(name, map, static (w, value) => w.Bool(value));

    internal static void Map(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, double>? map) =>
        w.Map(name, map, static (w, value) => w.Float(value));

    internal static void OmitEmpty(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, long>? map)
    {
        if (map is { Count: > 0 })
        {
            w.Map(name, map);
        }
    }

    internal static void OmitEmpty(this GoWriter w, ReadOnlySpan<byte> name, IReadOnlyDictionary<string, bool>? map)
    {
        if (map is { Count: > 0 })
        {
            w.Map(name, map);
        }
    }
}
