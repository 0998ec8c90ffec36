using System.Globalization;
using Microsoft.Extensions.Logging;
using NomadNodes.Agent;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Hosting;

/// <summary>
/// A logger provider that passes each entry to a delegate as a line without a newline. The formats are the same as in the log of the
/// executable.
/// </summary>
/// <param name="settings">The format of the lines.</param>
/// <param name="write">Receives each line. It is not called concurrently.</param>
internal sealed class LineLoggerProvider(LogSettings settings, Action<string> write) : ILoggerProvider, ISupportExternalScope
{
    private readonly Lock _oneAtATime = new();
    private IExternalScopeProvider? _scopes;

    public ILogger CreateLogger(string categoryName) => new LineLogger(this, categoryName);

    public void SetScopeProvider(IExternalScopeProvider scopeProvider) => _scopes = scopeProvider;

    public void Dispose()
    {
        // There is nothing to dispose, because lines are not buffered, and the delegate belongs to the caller.
    }

    private void Write(LogEntry entry, EventId eventId)
    {
        var line = settings switch
        {
            { Json: true } => JsonLogLine.Of(entry, eventId, _scopes),
            { Form: LogForm.Nomad } => $"    {entry.ToText()}",
            _ => PlainLogLine.Of(entry),
        };
        lock (_oneAtATime)
        {
            write(line.TrimEnd('\r', '\n'));
        }
    }

    private sealed class LineLogger(LineLoggerProvider provider, string category) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => provider._scopes?.Push(state);

        public bool IsEnabled(LogLevel logLevel) => logLevel != LogLevel.None;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (!IsEnabled(logLevel) || ConnectionEnd.IsExpected(exception))
            {
                return;
            }

            var values = state as IReadOnlyList<KeyValuePair<string, object?>> ?? [];
            provider.Write(
                new LogEntry(TimeProvider.System.GetUtcNow(), logLevel, category, formatter(state, exception), values, exception),
                eventId);
        }
    }
}

/// <summary>Formats a log entry as a line of text: <c>2026-11-22T01:45:24.937Z [INFO] cluster leadership acquired</c>.</summary>
internal static class PlainLogLine
{
    public static string Of(LogEntry entry)
    {
        var line = string.Create(
            CultureInfo.InvariantCulture,
            $"{entry.At.UtcDateTime:yyyy-MM-dd'T'HH:mm:ss.fff'Z'} [{MarkOf(entry.Level)}] {PrintableText.Escape(entry.Message)}");
        return entry.Error is null ? line : $"{line}{Environment.NewLine}{PrintableText.Of(entry.Error)}";
    }

    private static string MarkOf(LogLevel level) => level switch
    {
        LogLevel.Trace => "VERB",
        LogLevel.Debug => "DBUG",
        LogLevel.Information => "INFO",
        LogLevel.Warning => "WARN",
        LogLevel.Error => "EROR",
        _ => "FATL",
    };
}
