using System.IO.Pipelines;
using Microsoft.AspNetCore.Http;

namespace NomadNodes.Http;

/// <summary>
/// Sends response bodies. As on a real server, bodies of up to 2,048 bytes have a Content-Length, and longer ones are chunked. Large writes
/// keep the number of chunks and system calls small.
/// </summary>
internal static class BodySender
{
    internal const int LengthLimit = 2048;

    // With the frame of a chunk, the rented memory has 128 KB.
    private const int WriteSize = 120 * 1024;

    internal static Task SendAsync<TBody>(HttpContext context, TBody body)
        where TBody : IBody
    {
        var coding = ContentCodings.WantedBy(context.Request);
        if (coding == ContentCoding.None)
        {
            return SendPlainAsync(context, body);
        }

        ErrorText.Keep(context, body);
        return body.Length == 0
            ? SendCompressedAsync(context, new SingleBody(Compression.Nothing(coding)), coding)
            : SendAndDisposeAsync(context, Compression.Compress(body, coding), coding);
    }

    /// <summary>Sends a body that is compressed already.</summary>
    internal static Task SendCompressedAsync<TBody>(HttpContext context, TBody body, ContentCoding coding)
        where TBody : IBody
    {
        context.Response.Headers.ContentEncoding = coding.Header();
        return SendBytesAsync(context, body);
    }

    /// <summary>Sends a body without compression, whatever the request accepts.</summary>
    internal static Task SendPlainAsync<TBody>(HttpContext context, TBody body)
        where TBody : IBody
    {
        ErrorText.Keep(context, body);
        return SendBytesAsync(context, body);
    }

    private static Task SendBytesAsync<TBody>(HttpContext context, TBody body)
        where TBody : IBody
    {
        if (body.Length <= LengthLimit)
        {
            context.Response.ContentLength = body.Length;
        }

        if (body.Length == 0)
        {
            return Task.CompletedTask;
        }

        // From then on, the writer lends the memory that it sends, so the pieces are copied only once.
        var started = context.Response.StartAsync();
        if (!started.IsCompletedSuccessfully || body.Length > WriteSize)
        {
            return SendPiecesAsync(context, started, body);
        }

        WriteAtOnce(context.Response.BodyWriter, body);
        return Task.CompletedTask;
    }

    private static void WriteAtOnce<TBody>(PipeWriter writer, TBody body)
        where TBody : IBody
    {
        var free = writer.GetSpan((int)body.Length);
        for (var i = 0; i < body.Count; i++)
        {
            var piece = body[i].Span;
            piece.CopyTo(free);
            free = free[piece.Length..];
        }

        writer.Advance((int)body.Length);
    }

    private static async Task SendAndDisposeAsync(HttpContext context, PooledBuffer body, ContentCoding coding)
    {
        using (body)
        {
            await SendCompressedAsync(context, body, coding);
        }
    }

    private static async Task SendPiecesAsync<TBody>(HttpContext context, Task started, TBody body)
        where TBody : IBody
    {
        await started;
        var writer = context.Response.BodyWriter;
        var size = (int)Math.Min(body.Length, WriteSize);
        var memory = writer.GetMemory(size);
        var used = 0;
        for (var i = 0; i < body.Count; i++)
        {
            var piece = body[i];
            while (piece.Length > memory.Length - used)
            {
                var part = memory.Length - used;
                piece[..part].CopyTo(memory[used..]);
                piece = piece[part..];
                writer.Advance(memory.Length);
                if ((await writer.FlushAsync()).IsCompleted)
                {
                    return;
                }

                memory = writer.GetMemory(size);
                used = 0;
            }

            piece.CopyTo(memory[used..]);
            used += piece.Length;
        }

        // The web server sends the rest together with the end of the response.
        writer.Advance(used);
    }
}
