using System.Buffers;
using System.Buffers.Text;
using System.Runtime.CompilerServices;
using System.Text.Json;

namespace NomadNodes.Model;

/// <summary>
/// Writes records in their stored form, which is also what the serializer writes (<see cref="ModelJson"/>), but faster. The generated
/// methods of the records use it. It copies names, plain texts and integers, and leaves all other values to <see cref="Utf8JsonWriter"/>.
/// </summary>
internal sealed class StoredWriter
{
    private const int LongestInteger = 20;
    private const int LargestReusedBuffer = 1 << 20;
    private const int LargestShared = 64 * 1024;

    // One bit for each character that the serializer does not escape: from U+0000, and from U+0040.
    private const ulong LowPlain = 0xFFFFFFFF00000000 & ~(1UL << '"' | 1UL << '&' | 1UL << '\'' | 1UL << '+' | 1UL << '<' | 1UL << '>');
    private const ulong HighPlain = ~(1UL << ('\\' - 0x40) | 1UL << ('`' - 0x40) | 1UL << (0x7F - 0x40));

    [ThreadStatic]
    private static StoredWriter? _last;

    private readonly ArrayBufferWriter<byte> _other = new();
    private readonly SharedValue?[] _shared = new SharedValue?[16];
    private int _nextShared;
    private byte[] _bytes = new byte[8192];
    private int _length;

    internal static byte[] Write<T>(T record, Action<StoredWriter, T> write)
    {
        var writer = _last ?? new StoredWriter();
        // An exception leaves an incomplete document behind, and so no writer for the next one.
        _last = null;
        write(writer, record);
        // Each value is followed by a comma, which the end of its container or of the document removes.
        var document = writer._bytes[..(writer._length - 1)];
        writer._length = 0;
        _last = writer._bytes.Length <= LargestReusedBuffer ? writer : null;
        return document;
    }

    internal void BeginObject() => Append("{"u8);

    internal void EndObject() => End("},"u8);

    /// <param name="name">The name with its quotes and the colon.</param>
    internal void Name(ReadOnlySpan<byte> name) => Append(name);

    internal void Null() => Append("null,"u8);

    internal void Put(string? text)
    {
        if (text is null)
        {
            Null();
        }
        else if (!TryPutPlain(text))
        {
            PutOther(text, static (json, text) => json.WriteStringValue(text));
        }
    }

    internal void Put(bool? value) => Append(value is null ? "null,"u8 : value.Value ? "true,"u8 : "false,"u8);

    internal void Put(long? value) =>
        EndInteger(value is { } known && Utf8Formatter.TryFormat(known, Reserve(LongestInteger), out var length) ? length : 0);

    internal void Put(ulong? value) =>
        EndInteger(value is { } known && Utf8Formatter.TryFormat(known, Reserve(LongestInteger), out var length) ? length : 0);

    internal void Put(double? value) => PutOther(value, static (json, value) => json.WriteNumberValue(value!.Value));

    internal void Put(byte[]? bytes) => PutOther(bytes, static (json, bytes) => json.WriteBase64StringValue(bytes));

    internal void Put(AnyValue? value) => PutOther(value, static (json, value) => AnyValueConverter.WriteValue(json, value));

    internal void Put(Timestamp time)
    {
        if (time.IsZero)
        {
            Null();
            return;
        }

        Span<byte> text = stackalloc byte[TimestampText.MaxLength];
        text = text[..TimestampText.Format(time, text)];
        if (text[^1] != 'Z')
        {
            // The sign of an offset is escaped.
            PutOther(time, TimestampConverter.WriteTime);
            return;
        }

        Append("\""u8);
        Append(text);
        Append("\","u8);
    }

    internal void PutList<T>(IReadOnlyList<T>? list, Action<StoredWriter, T> write)
    {
        if (list is null)
        {
            Null();
            return;
        }

        Append("["u8);
        for (var i = 0; i < list.Count; i++)
        {
            write(this, list[i]);
        }

        End("],"u8);
    }

    internal void PutMap<T>(IReadOnlyDictionary<string, T>? map, Action<StoredWriter, T> write)
    {
        if (map is null)
        {
            Null();
            return;
        }

        BeginObject();
        foreach (var (name, value) in map)
        {
            Put(name);
            _bytes[_length - 1] = (byte)':';
            write(this, value);
        }

        EndObject();
    }

    /// <summary>Writes an immutable object that many records have in common. The texts of the last ones are copied.</summary>
    internal void PutShared<T>(T? value, Action<StoredWriter, T?> write)
        where T : class
    {
        foreach (var known in _shared)
        {
            if (known is not null && ReferenceEquals(known.Value, value))
            {
                Append(known.Text);
                return;
            }
        }

        var start = _length;
        write(this, value);
        if (value is not null && _length - start <= LargestShared)
        {
            _shared[_nextShared] = new SharedValue(_bytes[start.._length], value);
            _nextShared = (_nextShared + 1) % _shared.Length;
        }
    }

    private bool TryPutPlain(string text)
    {
        var target = Reserve(text.Length + 1);
        target[0] = (byte)'"';
        for (var i = 0; i < text.Length; i++)
        {
            var character = text[i];
            if (!char.IsAscii(character) || ((character < 0x40 ? LowPlain : HighPlain) >> character & 1) == 0)
            {
                return false;
            }

            target[i + 1] = (byte)character;
        }

        _length += text.Length + 1;
        Append("\","u8);
        return true;
    }

    private void PutOther<T>(T? value, Action<Utf8JsonWriter, T> write)
    {
        if (value is null)
        {
            Null();
            return;
        }

        _other.ResetWrittenCount();
        using (var json = new Utf8JsonWriter(_other, new JsonWriterOptions { SkipValidation = true }))
        {
            write(json, value);
        }

        Append(_other.WrittenSpan);
        Append(","u8);
    }

    /// <param name="length">The number of bytes that were written, or 0 for null.</param>
    private void EndInteger(int length)
    {
        _length += length;
        Append(length == 0 ? "null,"u8 : ","u8);
    }

    private void End(ReadOnlySpan<byte> end)
    {
        _length -= _bytes[_length - 1] == ',' ? 1 : 0;
        Append(end);
    }

    private void Append(ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(Reserve(bytes.Length));
        _length += bytes.Length;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Span<byte> Reserve(int count)
    {
        if (_bytes.Length - _length < count)
        {
            Array.Resize(ref _bytes, Math.Max(2 * _bytes.Length, _length + count));
        }

        return _bytes.AsSpan(_length);
    }
}
