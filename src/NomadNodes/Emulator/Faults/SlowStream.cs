using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Faults;

/// <summary>Sends the body of a response at the rate of a fault rule. The rest is sent at once when the rule is removed.</summary>
internal sealed class SlowStream(Stream target, long bytesPerSecond, AppliedFault fault, CancellationToken gone) : WriteOnlyStream
{
    private const int PiecesPerSecond = 10;

    private readonly int _pieceSize = (int)Math.Clamp(bytesPerSecond / PiecesPerSecond, 1, int.MaxValue);

    /// <summary>Sends the response that a delegate writes.</summary>
    public static async Task SendAsync(HttpContext context, long bytesPerSecond, AppliedFault fault, RequestDelegate response)
    {
        var fast = context.Features.GetRequiredFeature<IHttpResponseBodyFeature>();
        var slow = new StreamResponseBodyFeature(new SlowStream(fast.Stream, bytesPerSecond, fault, context.RequestAborted), fast);
        context.Features.Set<IHttpResponseBodyFeature>(slow);
        try
        {
            await response(context);
            await slow.Writer.CompleteAsync();
        }
        finally
        {
            context.Features.Set(fast);
        }
    }

    public override async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var (start, sent) = (fault.Time.GetTimestamp(), 0);
        // The headers are sent at once, because the rule slows down only the body.
        await target.FlushAsync(cancellationToken);
        while (sent < buffer.Length && !gone.IsCancellationRequested)
        {
            var piece = buffer.Slice(sent, Math.Min(fault.Removed.IsCompleted ? int.MaxValue : _pieceSize, buffer.Length - sent));
            sent += piece.Length;
            // The time counts from the start, so that late timers do not add up.
            await fault.WaitAsync(TimeSpan.FromSeconds((double)sent / bytesPerSecond) - fault.Time.GetElapsedTime(start), gone);
            await target.WriteAsync(piece, cancellationToken);
        }
    }

    public override Task WriteAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        WriteAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override Task FlushAsync(CancellationToken cancellationToken) => target.FlushAsync(cancellationToken);

    public override void Flush() => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();
}
