using System.IO.Pipelines;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>Responds to a request to which a fault rule applies.</summary>
internal static class FaultResponse
{
    /// <summary>Sends the response.</summary>
    /// <param name="context">The request.</param>
    /// <param name="fault">The rule that applies.</param>
    /// <param name="entry">The entry in the request journal, or null if the journal is disabled.</param>
    /// <param name="next">The next middleware, which creates the normal response.</param>
    internal static async Task SendAsync(HttpContext context, AppliedFault fault, JournalEntry? entry, RequestDelegate next)
    {
        if (fault.Delay > TimeSpan.Zero)
        {
            await BufferedBody.ReadAsync(context.Request, entry);
        }

        // The delay ends when the client leaves. A write is then still applied.
        if (!await fault.DelayAsync(context.RequestAborted) && HttpMethods.IsGet(context.Request.Method))
        {
            return;
        }

        var (rule, replacement) = (fault.Rule, FaultText.Of(fault.Rule));
        if (replacement is null && !rule.Drop)
        {
            await PassAsync(context, fault, next);
            return;
        }

        if (rule.AfterWrite)
        {
            var withheld = new WithheldResponse(context);
            await next(context);
            await withheld.DiscardAsync();
        }
        else if (!await UnreadBody.TakeAsync(context, entry))
        {
            return;
        }

        if (replacement is null)
        {
            Drop(context, entry);
        }
        else
        {
            await PassAsync(context, fault, replacement);
        }
    }

    private static void Drop(HttpContext context, JournalEntry? entry)
    {
        entry?.RecordNoResponse();
        context.Abort();
    }

    private static async Task PassAsync(HttpContext context, AppliedFault fault, RequestDelegate response)
    {
        var rule = fault.Rule;
        var headers = FaultHeaders.Attach(rule, context.Response);
        // The response to a HEAD request has no body.
        var hasBody = !HttpMethods.IsHead(context.Request.Method);
        var send = hasBody && rule.Truncate is { } length ? _ => CutAsync(context, length, response) : response;
        await (hasBody && rule.BytesPerSecond is { } rate ? SlowStream.SendAsync(context, rate, fault, send) : send(context));
        headers.Apply();
    }

    private static async Task CutAsync(HttpContext context, long length, RequestDelegate response)
    {
        var whole = context.Features.GetRequiredFeature<IHttpResponseBodyFeature>();
        var cut = new CutBody(whole, length);
        context.Features.Set<IHttpResponseBodyFeature>(cut);
        await response(context);
        if (!cut.IsCut || context.RequestAborted.IsCancellationRequested)
        {
            return;
        }
        // The headers are sent even if the rule allows no byte of the body.
        await whole.Writer.FlushAsync();
        throw new CutOffException();
    }
}

/// <summary>
/// A response body of which only the first bytes are sent. After that, writes report that the client has closed the connection.
/// </summary>
internal sealed class CutBody : IHttpResponseBodyFeature
{
    private readonly IHttpResponseBodyFeature _whole;
    private readonly CutWriter _writer;

    public CutBody(IHttpResponseBodyFeature whole, long length)
    {
        _whole = whole;
        _writer = new CutWriter(whole.Writer, length);
        Stream = _writer.AsStream(leaveOpen: true);
    }

    /// <summary>Gets whether the body was longer than the limit.</summary>
    public bool IsCut => _writer.IsCut;

    public Stream Stream { get; }

    public PipeWriter Writer => _writer;

    public Task StartAsync(CancellationToken cancellationToken = default) => _whole.StartAsync(cancellationToken);

    public Task CompleteAsync() => IsCut ? Task.CompletedTask : _whole.CompleteAsync();

    public void DisableBuffering() => _whole.DisableBuffering();

    public Task SendFileAsync(string path, long offset, long? count, CancellationToken cancellationToken = default) =>
        SendFileFallback.SendFileAsync(Stream, path, offset, count, cancellationToken);
}

/// <summary>Writes up to a number of bytes and discards the rest.</summary>
internal sealed class CutWriter(PipeWriter target, long length) : PipeWriter
{
    private long _left = length;

    public bool IsCut { get; private set; }

    public override bool CanGetUnflushedBytes => target.CanGetUnflushedBytes;

    public override long UnflushedBytes => target.UnflushedBytes;

    public override Memory<byte> GetMemory(int sizeHint = 0) => target.GetMemory(sizeHint);

    public override Span<byte> GetSpan(int sizeHint = 0) => target.GetSpan(sizeHint);

    public override void Advance(int bytes) => target.Advance(Limit(bytes));

    public override async ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default) =>
        WithCut(await target.FlushAsync(cancellationToken));

    public override async ValueTask<FlushResult> WriteAsync(ReadOnlyMemory<byte> source, CancellationToken cancellationToken = default) =>
        WithCut(await target.WriteAsync(source[..Limit(source.Length)], cancellationToken));

    public override void CancelPendingFlush() => target.CancelPendingFlush();

    public override void Complete(Exception? exception = null) => target.Complete(exception);

    private int Limit(int bytes)
    {
        var allowed = (int)Math.Min(bytes, _left);
        _left -= allowed;
        IsCut |= allowed < bytes;
        return allowed;
    }

    private FlushResult WithCut(FlushResult result) => new(result.IsCanceled, result.IsCompleted || IsCut);
}
