using System.Buffers.Text;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Primitives;

namespace NomadNodes.Http;

/// <summary>A response of indefinite length. Each piece is sent as plain data or in a JSON frame. It is never compressed.</summary>
internal sealed class FrameStream
{
    private static readonly StringValues Json = "application/json";
    private static readonly StringValues PlainText = "text/plain; charset=utf-8";

    private readonly PipeWriter _writer;
    private readonly bool _isPlain;

    private FrameStream(PipeWriter writer, bool isPlain)
    {
        _writer = writer;
        _isPlain = isPlain;
    }

    /// <summary>Begins the response.</summary>
    /// <param name="context">The request.</param>
    /// <param name="isPlain">Whether to send the data without frames.</param>
    internal static FrameStream Begin(HttpContext context, bool isPlain)
    {
        context.Response.Headers.ContentType = isPlain ? PlainText : Json;
        return new FrameStream(context.Response.BodyWriter, isPlain);
    }

    /// <summary>
    /// Sends the headers immediately, because clients wait for them before they cause the events that they want to observe.
    /// </summary>
    /// <returns>False if the client has closed the connection.</returns>
    internal async ValueTask<bool> BeginAsync() => await _writer.FlushAsync() is { IsCompleted: false, IsCanceled: false };

    /// <summary>Sends a piece immediately. The call takes as long as the client needs to read it.</summary>
    /// <returns>False if the client has closed the connection.</returns>
    internal async ValueTask<bool> WriteAsync(ReadOnlyMemory<byte> piece)
    {
        if (_isPlain)
        {
            return await _writer.WriteAsync(piece) is { IsCompleted: false, IsCanceled: false };
        }

        WriteFrame(piece.Span);
        return await _writer.FlushAsync() is { IsCompleted: false, IsCanceled: false };
    }

    /// <summary>Nomad: there are no separators between frames.</summary>
    private void WriteFrame(ReadOnlySpan<byte> piece)
    {
        var head = "{\"Data\":\""u8;
        var tail = "\"}"u8;
        var span = _writer.GetSpan(head.Length + Base64.GetMaxEncodedToUtf8Length(piece.Length) + tail.Length);
        head.CopyTo(span);
        Base64.EncodeToUtf8(piece, span[head.Length..], out _, out var length);
        tail.CopyTo(span[(head.Length + length)..]);
        _writer.Advance(head.Length + length + tail.Length);
    }
}

/// <summary>
/// A response of indefinite length that consists of JSON lines. Nomad: it is never compressed, has no headers about the state, and is the
/// last response of its connection.
/// </summary>
internal sealed class LineStream
{
    private static readonly StringValues Json = "application/json";
    private static readonly StringValues Close = "close";
    private static readonly StringValues NoCache = "no-cache";

    private readonly PipeWriter _writer;
    private readonly IHttpRequestLifetimeFeature _lifetime;

    private LineStream(HttpContext context)
    {
        _writer = context.Response.BodyWriter;
        // The HttpContext itself must not be used after the request has ended, but this feature can be.
        _lifetime = context.Features.GetRequiredFeature<IHttpRequestLifetimeFeature>();
    }

    /// <summary>Begins the response. The headers are sent with the first line, or earlier by <see cref="SendHeadersAsync"/>.</summary>
    internal static LineStream Begin(HttpContext context)
    {
        var headers = context.Response.Headers;
        headers.ContentType = Json;
        headers.CacheControl = NoCache;
        headers.Connection = Close;
        return new LineStream(context);
    }

    internal async ValueTask SendHeadersAsync() => await _writer.FlushAsync();

    /// <summary>Sends a line, which includes its newline, immediately. The call takes as long as the client needs to read it.</summary>
    /// <returns>False if the client has closed the connection.</returns>
    internal async ValueTask<bool> WriteAsync(ReadOnlyMemory<byte> line) =>
        await _writer.WriteAsync(line) is { IsCompleted: false, IsCanceled: false };

    /// <summary>
    /// Closes the connection and discards unsent data. It can be called from any thread, even after the request has ended.
    /// </summary>
    internal void CutOff() => _lifetime.Abort();
}
