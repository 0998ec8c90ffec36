using System.Buffers;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>Reads the body of writes as JSON by Go's rules, whatever the content type is.</summary>
internal static class RequestBody
{
    private const int UsualSize = 512;

    /// <summary>Reads the first JSON value into a new <typeparamref name="T"/>, or returns the validation error.</summary>
    /// <exception cref="BadHttpRequestException">The body is too large, or its framing is not valid.</exception>
    internal static async ValueTask<Outcome<T>> ReadAsync<T>(HttpContext context, GoObject<T> form)
        where T : class, new()
    {
        if (context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: false })
        {
            return RequestErrors.EmptyBody;
        }

        var body = await ReadAllAsync(context);
        context.Features.Get<IBodyRecorder>()?.Take(body.WrittenMemory);
        var target = new T();
        return GoJson.Decode(body.WrittenSpan, form, target) is { } error ? RequestErrors.UnreadableBody(error) : target;
    }

    /// <summary>Reads a body that is not JSON.</summary>
    internal static async Task<byte[]> ReadBytesAsync(HttpContext context)
    {
        var body = await ReadAllAsync(context);
        context.Features.Get<IBodyRecorder>()?.Take(body.WrittenMemory);
        return body.WrittenSpan.ToArray();
    }

    private static async Task<ArrayBufferWriter<byte>> ReadAllAsync(HttpContext context)
    {
        var body = new ArrayBufferWriter<byte>(UsualSize);
        var reader = context.Request.BodyReader;
        while (true)
        {
            var read = await reader.ReadAsync();
            foreach (var piece in read.Buffer)
            {
                body.Write(piece.Span);
            }

            reader.AdvanceTo(read.Buffer.End);
            if (read.IsCompleted)
            {
                return body;
            }
        }
    }
}
