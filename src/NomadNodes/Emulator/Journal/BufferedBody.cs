using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>The body of a request in memory. The server notices that a client has left only after it has read the body.</summary>
internal sealed class BufferedBody(HttpRequest request, byte[] bytes)
{
    /// <summary>Returns null if the body is too large or incomplete. The endpoint then gets the same exception and reports it.</summary>
    /// <param name="entry">Receives the body. It is null if the journal is disabled.</param>
    public static async Task<BufferedBody?> ReadAsync(HttpRequest request, JournalEntry? entry)
    {
        try
        {
            using var copy = new MemoryStream();
            await request.Body.CopyToAsync(copy);
            var bytes = copy.ToArray();
            if (bytes.Length > 0)
            {
                entry?.Take(bytes);
            }

            var body = new BufferedBody(request, bytes);
            body.Rewind();
            return body;
        }
        catch (ConnectionResetException)
        {
            await LostClient.AbortAsync(request.HttpContext);
            return null;
        }
        catch (Exception error) when (error is IOException or OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>Lets the endpoint read the body from its start.</summary>
    public void Rewind() => request.Body = new MemoryStream(bytes, writable: false);
}
