using System.IO.Pipelines;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>Changes how a <see cref="LineStream"/> is sent, for older versions.</summary>
internal static class OlderFraming
{
    /// <summary>Changes the headers. Returns the writer of the lines if they are compressed, and otherwise null.</summary>
    public static CompressedLines? Apply(HttpContext context, ApiVersion version)
    {
        var headers = context.Response.Headers;
        if (version.Has(VersionRules.StreamHasNoChunks) && HttpProtocol.IsHttp11(context.Request.Protocol))
        {
            // Kestrel adds no chunks if the application sets this header, and does not send a value that is null.
            headers.TransferEncoding = new StringValues([null]);
        }

        if (!version.Has(VersionRules.StreamKeepsConnectionAndIsCompressed))
        {
            return null;
        }

        headers.Connection = default;
        var coding = ContentCodings.WantedBy(context.Request);
        if (coding is ContentCoding.None)
        {
            return null;
        }

        headers.ContentEncoding = coding.Header();
        return new CompressedLines(context.Response.BodyWriter, coding);
    }
}

/// <summary>Compresses lines so that the client can read each one as soon as it is sent. Disposing the writer ends the body.</summary>
internal sealed class CompressedLines(PipeWriter writer, ContentCoding coding) : IDisposable
{
    private readonly Stream _compressor = Compression.Compressor(coding, new BufferStream(writer));

    /// <returns>False if the client has closed the connection.</returns>
    public async ValueTask<bool> WriteAsync(ReadOnlyMemory<byte> line)
    {
        Compress(line.Span);
        return await writer.FlushAsync() is { IsCompleted: false, IsCanceled: false };
    }

    public void Dispose() => _compressor.Dispose();

    private void Compress(ReadOnlySpan<byte> line)
    {
        _compressor.Write(line);
        _compressor.Flush();
    }
}
