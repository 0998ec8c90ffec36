using System.Buffers;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Http;

/// <summary>Writes the responses of Nomad's API. The headers of <see cref="QueryMeta"/> must be set before.</summary>
internal static class ResponseWriter
{
    private static readonly StringValues VaryAcceptEncoding = "Accept-Encoding";
    internal static readonly StringValues Json = "application/json";
    internal static readonly StringValues PlainText = "text/plain; charset=utf-8";

    /// <summary>
    /// Sets the header that every response has. Nomad: the compression middleware is the outermost one, so a 404 has the header, too.
    /// </summary>
    internal static void Prepare(HttpResponse response) => response.Headers.Vary = VaryAcceptEncoding;

    /// <summary>Writes status 200 without a body and a content type.</summary>
    internal static Task WriteEmptyAsync(HttpContext context) => BodySender.SendAsync(context, new SingleBody(default));

    internal static Task WriteErrorAsync(HttpContext context, ApiError error)
    {
        error = ServerCall.Current?.Relay(error) ?? error;
        context.Response.StatusCode = error.Status;
        if (ReferenceEquals(error, RequestErrors.NoResponse))
        {
            return OlderRequest.CloseConnectionAsync(context);
        }

        var text = RawText.Bytes(error.Text);
        return WriteAsync(context, PlainText, error.IsRecord && HasLinuxJson(context) ? LinuxJson.Of(text) : text);
    }

    /// <summary>
    /// Writes an error like <see cref="WriteErrorAsync"/>, but without compression, for requests that are rejected before their
    /// Accept-Encoding header is read.
    /// </summary>
    internal static Task WriteBareErrorAsync(HttpContext context, ApiError error)
    {
        context.Response.StatusCode = error.Status;
        context.Response.Headers.ContentType = PlainText;
        return BodySender.SendPlainAsync(context, new SingleBody(RawText.Bytes(error.Text)));
    }

    internal static Task WriteAsync(HttpContext context, StringValues contentType, ReadOnlyMemory<byte> body)
    {
        context.Response.Headers.ContentType = contentType;
        return BodySender.SendAsync(context, new SingleBody(body));
    }

    /// <summary>Writes a JSON body.</summary>
    /// <param name="context">The request.</param>
    /// <param name="json">The compact JSON, which is sent without a copy.</param>
    /// <param name="pretty">Whether to indent it.</param>
    internal static Task WriteJsonAsync(HttpContext context, ReadOnlyMemory<byte> json, bool pretty) =>
        WriteJsonAsync(context, new SingleBody(json), pretty);

    /// <summary>Writes a stored object.</summary>
    internal static Task WriteRowAsync(HttpContext context, IStoredObject row, bool pretty) =>
        SendAsync(context, new SingleBody(HasLinuxJson(context) ? row.FullConvertedBy(LinuxJson.Of) : row.Full), pretty);

    /// <summary>Writes a JSON array.</summary>
    /// <param name="context">The request.</param>
    /// <param name="slices">
    /// The slices of compact JSON. Each one contains one element, or several with the commas between them. None is empty.
    /// </param>
    /// <param name="pretty">Whether to indent the array.</param>
    internal static Task WriteJsonListAsync(HttpContext context, IReadOnlyList<ReadOnlyMemory<byte>> slices, bool pretty)
    {
        if (slices is not LeafPieces stored)
        {
            return WriteJsonAsync(context, new ListBody(slices), pretty);
        }

        var pieces = HasLinuxJson(context) ? stored.ConvertedBy(LinuxJson.Of) : stored;
        // Leaves keep compressed blocks only of their compact JSON.
        var coding = pretty || !pieces.HasCompressedPieces ? ContentCoding.None : ContentCodings.WantedBy(context.Request);
        if (coding is ContentCoding.None)
        {
            return SendAsync(context, new ListBody(pieces), pretty);
        }

        context.Response.Headers.ContentType = Json;
        return BodySender.SendCompressedAsync(context, new JoinedBlocks(pieces, coding), coding);
    }

    /// <summary>Writes a JSON body that a callback creates.</summary>
    /// <param name="context">The request.</param>
    /// <param name="state">The argument of <paramref name="write"/>, so that the callback can be static.</param>
    /// <param name="write">Writes compact JSON.</param>
    /// <param name="pretty">Whether to indent it.</param>
    internal static async Task WriteJsonAsync<TState>(
        HttpContext context, TState state, Action<IBufferWriter<byte>, TState> write, bool pretty)
    {
        using var body = new PooledBuffer();
        write(body, state);
        await WriteJsonAsync(context, body, pretty);
    }

    private static Task WriteJsonAsync<TBody>(HttpContext context, TBody body, bool pretty)
        where TBody : IBody => HasLinuxJson(context) ? SendForLinuxAsync(context, body, pretty) : SendAsync(context, body, pretty);

    private static bool HasLinuxJson(HttpContext context) => context.Features.Get<CurrentMode>() is { Value.Version.HasLinuxJson: true };

    private static async Task SendForLinuxAsync<TBody>(HttpContext context, TBody body, bool pretty)
        where TBody : IBody
    {
        using var converted = new PooledBuffer();
        LinuxJson.Write(body, converted);
        await SendAsync(context, converted, pretty);
    }

    private static Task SendAsync<TBody>(HttpContext context, TBody body, bool pretty)
        where TBody : IBody
    {
        context.Response.Headers.ContentType = Json;
        return pretty ? WriteIndentedAsync(context, body) : BodySender.SendAsync(context, body);
    }

    private static async Task WriteIndentedAsync<TBody>(HttpContext context, TBody body)
        where TBody : IBody
    {
        using var indented = PrettyBody.Of(body);
        await BodySender.SendAsync(context, indented);
    }
}
