using System.Buffers;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>Records the bodies of requests whose endpoint does not read them.</summary>
internal static class UnreadBody
{
    /// <summary>Waits for the body, up to the journal's limit, and records it without consuming it.</summary>
    /// <param name="entry">Receives the body. It is null if the journal is disabled.</param>
    /// <returns>False if the client has closed the connection.</returns>
    public static async Task<bool> TakeAsync(HttpContext context, IBodyRecorder? entry)
    {
        if (entry is null || context.Request.ContentLength is 0 || HttpMethods.IsGet(context.Request.Method))
        {
            return true;
        }

        try
        {
            await ReadAsync(context, entry);
            return true;
        }
        catch (BadHttpRequestException)
        {
            // The body is too large or has another length than announced. It is not recorded, and the response does not change.
            return true;
        }
        catch (ConnectionResetException)
        {
            await LostClient.AbortAsync(context);
            return false;
        }
        catch (Exception error) when (error is IOException or OperationCanceledException || context.RequestAborted.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>Records the part of the body that has already arrived, without consuming it.</summary>
    /// <param name="context">The request, which has its response.</param>
    /// <param name="entry">The entry in the journal. It does not change if the endpoint has read the body.</param>
    public static void Peek(HttpContext context, JournalEntry entry)
    {
        // A client that waits for status 100 before it sends its body must not receive it now.
        if (entry.Body is not null
            || context.Request.ContentLength is not (> 0 and <= JournalBody.Limit)
            || context.Request.Headers.Expect.Count > 0)
        {
            return;
        }

        try
        {
            if (!context.Request.BodyReader.TryRead(out var read))
            {
                return;
            }

            if (!read.Buffer.IsEmpty)
            {
                entry.Take(read.Buffer.ToArray());
            }

            context.Request.BodyReader.AdvanceTo(read.Buffer.Start);
        }
        catch (Exception error) when (error is IOException or OperationCanceledException or InvalidOperationException)
        {
            // The body is too large for the server, or the client has closed the connection.
        }
    }

    private static async Task ReadAsync(HttpContext context, IBodyRecorder entry)
    {
        var reader = context.Request.BodyReader;
        while (true)
        {
            var read = await reader.ReadAsync();
            var isEnough = read.IsCompleted || read.Buffer.Length > JournalBody.Limit;
            if (isEnough && !read.Buffer.IsEmpty)
            {
                entry.Take(read.Buffer.Slice(0, Math.Min(read.Buffer.Length, JournalBody.Limit + 1)).ToArray());
            }

            reader.AdvanceTo(read.Buffer.Start, isEnough ? read.Buffer.Start : read.Buffer.End);
            if (isEnough)
            {
                return;
            }
        }
    }
}
