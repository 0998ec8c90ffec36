using System.Buffers;
using System.IO.Compression;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace NomadNodes.Http;

internal static class Compression
{
    internal static readonly byte[] GzipHeader = [0x1F, 0x8B, 8, 0, 0, 0, 0, 0, 0, 0xFF];

    // The output of Go's compressors for an empty input: one empty stored block.
    private static readonly byte[] EmptyDeflate = [1, 0, 0, 0xFF, 0xFF];
    private static readonly byte[] EmptyGzip = [.. GzipHeader, .. EmptyDeflate, 0, 0, 0, 0, 0, 0, 0, 0];

    /// <summary>Gets the compressed form of an empty body: 23 bytes of gzip or 5 bytes of deflate.</summary>
    internal static ReadOnlyMemory<byte> Nothing(ContentCoding coding) => coding == ContentCoding.Gzip ? EmptyGzip : EmptyDeflate;

    /// <summary>Compresses a body.</summary>
    /// <param name="body">The body, which must not be empty.</param>
    /// <param name="coding">The coding. Deflate has no zlib wrapper.</param>
    internal static PooledBuffer Compress<TBody>(TBody body, ContentCoding coding)
        where TBody : IBody
    {
        var compressed = new PooledBuffer();
        using var compressor = Compressor(coding, new BufferStream(compressed));
        for (var i = 0; i < body.Count; i++)
        {
            compressor.Write(body[i].Span);
        }

        return compressed;
    }

    internal static Stream Compressor(ContentCoding coding, BufferStream target) => coding == ContentCoding.Gzip
        ? new GZipStream(target, CompressionLevel.Fastest)
        : new DeflateStream(target, CompressionLevel.Fastest);
}

/// <summary>The compression of a response body.</summary>
internal enum ContentCoding
{
    None,
    Gzip,
    Deflate,
}

internal static class ContentCodings
{
    private static readonly StringValues Gzip = "gzip";
    private static readonly StringValues Deflate = "deflate";

    /// <summary>
    /// Selects the compression. Nomad: the first exact <c>gzip</c> or <c>deflate</c> in the first Accept-Encoding line is used. Weights,
    /// other spellings and <c>*</c> are ignored. A response to an upgrade request is never compressed.
    /// </summary>
    internal static ContentCoding WantedBy(HttpRequest request)
    {
        var accepted = request.Headers.AcceptEncoding;
        return accepted.Count == 0 || First(accepted) is not { Length: > 0 } line || First(request.Headers.Upgrade) is { Length: > 0 }
            ? ContentCoding.None
            : Parse(line);
    }

    internal static StringValues Header(this ContentCoding coding) => coding == ContentCoding.Gzip ? Gzip : Deflate;

    private static string? First(in StringValues values) => values.Count == 0 ? null : values[0];

    private static ContentCoding Parse(ReadOnlySpan<char> line)
    {
        foreach (var range in line.Split(','))
        {
            var token = line[range].Trim();
            if (token is "gzip")
            {
                return ContentCoding.Gzip;
            }

            if (token is "deflate")
            {
                return ContentCoding.Deflate;
            }
        }
        return ContentCoding.None;
    }
}

/// <summary>A stream that writes to a buffer, because the compressors support only streams.</summary>
internal sealed class BufferStream(IBufferWriter<byte> target) : WriteOnlyStream
{
    public override void Write(ReadOnlySpan<byte> buffer) => target.Write(buffer);

    public override void Write(byte[] buffer, int offset, int count) => target.Write(buffer.AsSpan(offset, count));

    public override void Flush()
    {
    }
}
