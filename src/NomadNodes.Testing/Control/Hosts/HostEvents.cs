using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace NomadNodes.Testing.Control;

/// <summary>
/// The events that a host shows only in its log. They are missing if another logger factory, such as that of Serilog, replaces the
/// framework's. This type is thread-safe.
/// </summary>
/// <param name="filters">The options of the logger factory, or null.</param>
internal sealed class HostEvents(LoggerFilterOptions? filters) : ILoggerProvider, ILogger
{
    private const string Category = "Microsoft.Extensions.Hosting.Internal.Host";

    private volatile bool _hasSeenTheStart;
    private volatile bool _hasSeenAFailedWorker;
    private int _stops;

    /// <summary>Gets the number of calls of the host's <c>StopAsync</c>.</summary>
    public int Stops => Volatile.Read(ref _stops);

    public bool HasSeenAFailedWorker => _hasSeenAFailedWorker;

    /// <summary>Gets whether the log shows that the host has found no failure of a worker since its start.</summary>
    public bool ClearsTheWorkers => _hasSeenTheStart && !_hasSeenAFailedWorker;

    public ILogger CreateLogger(string categoryName)
    {
        if (categoryName != Category)
        {
            return NullLogger.Instance;
        }

        // The factory holds its lock during this call, so no other thread reads the rules.
        filters?.Rules.Add(new LoggerFilterRule(typeof(HostEvents).FullName, Category, LogLevel.Debug, filter: null));
        return this;
    }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        switch (eventId.Name)
        {
            case "Starting":
                _hasSeenTheStart = true;
                break;
            case "Stopping":
                Interlocked.Increment(ref _stops);
                break;
            case "BackgroundServiceFaulted":
                _hasSeenAFailedWorker = true;
                break;
        }
    }

    public void Dispose()
    {
    }
}
