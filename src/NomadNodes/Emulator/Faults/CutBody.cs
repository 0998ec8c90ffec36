using System.IO.Pipelines;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace NomadNodes.Emulator.Faults;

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
