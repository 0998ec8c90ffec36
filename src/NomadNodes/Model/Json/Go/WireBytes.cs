using System.Buffers;

namespace NomadNodes.Model;

/// <summary>A record with the JSON form of Nomad's API.</summary>
internal interface IWireForm
{
    /// <summary>Writes the record as a JSON object. The members have the order of Nomad's release builds.</summary>
    void WriteTo(GoWriter w);
}

/// <summary>Writes the JSON of a record to a new array.</summary>
internal static class WireBytes
{
    [ThreadStatic]
    private static Scratch? _scratch;

    public static byte[] Of<T>(T record)
        where T : IWireForm => Of(record, static (w, record) => record.WriteTo(w));

    public static byte[] Of<T>(T record, Action<GoWriter, T> write) => In(ApiVersion.Default, record, write);

    public static byte[] In<T>(ApiVersion version, T record)
        where T : IWireForm => In(version, record, static (w, record) => record.WriteTo(w));

    public static byte[] In<T>(ApiVersion version, T record, Action<GoWriter, T> write)
    {
        // The buffer is put back only after success, so that neither a failed nor a nested call leaves bytes in another result.
        var scratch = _scratch ?? new Scratch();
        _scratch = null;
        scratch.Buffer.ResetWrittenCount();
        scratch.Writer.Version = version;
        write(scratch.Writer, record);
        scratch.Writer.Flush();
        _scratch = scratch;
        return scratch.Buffer.WrittenSpan.ToArray();
    }

    private sealed class Scratch
    {
        public Scratch() => Writer = new GoWriter(Buffer);

        public ArrayBufferWriter<byte> Buffer { get; } = new(4096);

        public GoWriter Writer { get; }
    }
}

/// <summary>
/// Escapes characters like Go's encoding/json, so that the JSON can be part of an HTML page: <c>&lt; &gt; &amp;</c> become <c>\u003c \u003e
/// \u0026</c>.
/// </summary>
internal static class HtmlEscape
{
    /// <summary>Writes a value with the characters escaped.</summary>
    public static void Write(GoWriter w, Action<GoWriter> write)
    {
        // A nested call of WireBytes would allocate a larger buffer.
        var buffer = new ArrayBufferWriter<byte>(512);
        var unescaped = new GoWriter(buffer) { Version = w.Version };
        write(unescaped);
        unescaped.Flush();
        w.Raw(Of(buffer.WrittenSpan.ToArray()));
    }

    /// <summary>Escapes the characters.</summary>
    /// <param name="json">
    /// Compact JSON, in which these characters occur only in strings. It is returned unchanged if it contains none.
    /// </param>
    public static byte[] Of(byte[] json)
    {
        if (json.AsSpan().IndexOfAny("<>&"u8) < 0)
        {
            return json;
        }

        var escaped = new List<byte>(json.Length + 32);
        foreach (var value in json)
        {
            if (value is (byte)'<' or (byte)'>' or (byte)'&')
            {
                escaped.AddRange(Escape(value));
            }
            else
            {
                escaped.Add(value);
            }
        }

        return [.. escaped];
    }

    private static ReadOnlySpan<byte> Escape(byte value) => value switch
    {
        (byte)'<' => "\\u003c"u8,
        (byte)'>' => "\\u003e"u8,
        _ => "\\u0026"u8,
    };
}
