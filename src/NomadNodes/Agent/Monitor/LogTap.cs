using Microsoft.Extensions.Logging;
using NomadNodes.Http;

namespace NomadNodes.Agent;

/// <summary>
/// Copies the log of one server to the clients that follow it. Each client has its own level, which does not depend on the level of the
/// server's log. Without clients, the cost of a log line is one comparison.
/// </summary>
/// <param name="time">The real time of the lines.</param>
internal sealed class LogTap(TimeProvider time) : ILoggerProvider
{
    private readonly Lock _lock = new();
    private volatile LogListener[] _listeners = [];

    /// <summary>Begins to listen. The caller must dispose the returned object.</summary>
    /// <param name="level">The minimum level of the lines.</param>
    /// <param name="asJson">Whether the lines are JSON.</param>
    public LogListener Listen(LogLevel level, bool asJson)
    {
        var listener = new LogListener(level, asJson, Remove, time);
        lock (_lock)
        {
            _listeners = [.. _listeners, listener];
        }

        return listener;
    }

    public ILogger CreateLogger(string categoryName) => new TapLogger(this, categoryName);

    public void Dispose()
    {
        // Each listener is disposed by the request to which it belongs.
    }

    private bool HasListener(LogLevel level)
    {
        foreach (var listener in _listeners)
        {
            if (level >= listener.Level)
            {
                return true;
            }
        }

        return false;
    }

    private void Publish(LogEntry entry)
    {
        foreach (var listener in _listeners)
        {
            listener.Offer(entry);
        }
    }

    private void Remove(LogListener listener)
    {
        lock (_lock)
        {
            _listeners = [.. _listeners.Where(one => one != listener)];
        }
    }

    private sealed class TapLogger(LogTap tap, string category) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => tap.HasListener(logLevel);

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (ConnectionEnd.IsExpected(exception) || !tap.HasListener(logLevel))
            {
                return;
            }

            var values = state as IReadOnlyList<KeyValuePair<string, object?>> ?? [];
            tap.Publish(new LogEntry(tap.Now, logLevel, category, formatter(state, exception), values, exception));
        }
    }

    private DateTimeOffset Now => time.GetUtcNow();
}
