using System.Globalization;
using System.Text;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;

namespace NomadNodes.Agent;

/// <summary>
/// A client that follows the log. If it reads too slowly, it misses lines and receives their number. The server never waits for it.
/// </summary>
internal sealed class LogListener : IDisposable
{
    // Nomad: the maximum number of lines that wait for a slow client.
    private const int MaxWaiting = 512;

    private readonly Channel<byte[]> _lines = Channel.CreateBounded<byte[]>(new BoundedChannelOptions(MaxWaiting) { SingleReader = true });
    private readonly bool _asJson;
    private readonly Action<LogListener> _forget;
    private readonly TimeProvider _time;
    private int _missed;

    internal LogListener(LogLevel level, bool asJson, Action<LogListener> forget, TimeProvider time)
    {
        Level = level;
        _asJson = asJson;
        _forget = forget;
        _time = time;
    }

    /// <summary>Gets the minimum level of the lines.</summary>
    public LogLevel Level { get; }

    /// <summary>Returns the next line with its newline, or null after <paramref name="ending"/> is cancelled.</summary>
    public async ValueTask<byte[]?> NextAsync(CancellationToken ending)
    {
        if (Interlocked.Exchange(ref _missed, 0) is > 0 and var missed)
        {
            return BytesOf(MissedEntry(missed));
        }

        try
        {
            return await _lines.Reader.ReadAsync(ending);
        }
        catch (OperationCanceledException) when (ending.IsCancellationRequested)
        {
            return null;
        }
    }

    public void Dispose() => _forget(this);

    internal void Offer(LogEntry entry)
    {
        if (entry.Level >= Level && !_lines.Writer.TryWrite(BytesOf(entry)))
        {
            Interlocked.Increment(ref _missed);
        }
    }

    private LogEntry MissedEntry(int count) => new(
        _time.GetUtcNow(),
        LogLevel.Warning,
        "agent",
        string.Create(CultureInfo.InvariantCulture, $"Monitor dropped {count} logs during monitor request"),
        [],
        null);

    private byte[] BytesOf(LogEntry entry) => _asJson ? entry.ToJson() : Encoding.UTF8.GetBytes(entry.ToText());
}
