using Microsoft.Extensions.Logging;

namespace NomadNodes.Testing.Control;

/// <summary>
/// The warnings and errors that a host has logged, with their counts. A service that catches an exception and tries again shows its bug
/// only there. This type is thread-safe.
/// </summary>
internal sealed class HostLog : ILoggerProvider
{
    private const int MaxKept = 50;
    private const int MaxShown = 5;
    private const int LongestText = 300;

    private readonly Lock _lock = new();
    private readonly OrderedDictionary<string, Entry> _entries = [];
    private volatile bool _isClosed;

    /// <summary>Writes the most frequent entries, errors first. The text is empty if there are none.</summary>
    public static string Describe(params IEnumerable<HostLog> logs)
    {
        var entries = logs.SelectMany(log => log.Read())
            .GroupBy(entry => entry.Key, entry => entry.Value, (_, same) => same.First() with { Count = same.Sum(entry => entry.Count) })
            .OrderByDescending(entry => entry.Level)
            .ThenByDescending(entry => entry.Count)
            .ToList();
        // Each statement gets a line before one gets a second, so that a statement with many different texts hides no other.
        var shown = entries.GroupBy(entry => entry.Statement)
            .SelectMany(texts => texts.Index())
            .OrderBy(text => text.Index)
            .Take(MaxShown)
            .Select(text => text.Item);
        string[] more = entries.Count > MaxShown ? ["and others"] : [];
        var lines = entries.Intersect(shown).Select(entry => entry.Count == 1 ? entry.Text : $"{entry.Count} times: {entry.Text}");
        return entries.Count == 0 ? "" : string.Join($"{Environment.NewLine}  ", ["The service has logged:", .. lines, .. more]);
    }

    public ILogger CreateLogger(string categoryName) => new Logger(this, categoryName);

    public void Clear()
    {
        lock (_lock)
        {
            _entries.Clear();
        }
    }

    /// <summary>Ignores further entries, and keeps the earlier ones.</summary>
    public void Dispose() => _isClosed = true;

    private static string OneLine(string text)
    {
        var start = string.Concat(text.Take(LongestText).Select(character => char.IsControl(character) ? ' ' : character));
        return text.Length > LongestText ? $"{start}…" : start;
    }

    private List<KeyValuePair<string, Entry>> Read()
    {
        lock (_lock)
        {
            return [.. _entries];
        }
    }

    private void Add(LogLevel level, string category, string template, string message, Exception? error)
    {
        var statement = $"{level} {category} {OneLine(template)} {error?.GetType()} {error?.TargetSite}";
        var key = $"{statement}\n{OneLine(message)}\n{OneLine(error?.Message ?? "")}";
        lock (_lock)
        {
            if (_entries.TryGetValue(key, out var known))
            {
                _entries[key] = known with { Count = known.Count + 1 };
                return;
            }

            if (_entries.Count == MaxKept)
            {
                // The statement with the most texts loses its rarest one.
                var texts = _entries.Values.CountBy(entry => entry.Statement).ToDictionary();
                _entries.Remove(_entries.MinBy(entry => (-texts[entry.Value.Statement], entry.Value.Level, entry.Value.Count)).Key);
            }

            var cause = error is null ? "" : $" ({ExceptionText.TypeAndPlace(error)}: {OneLine(error.Message)})";
            _entries[key] = new Entry(level, statement, $"{level} of {OneLine(category)}: {OneLine(message)}{cause}", Count: 1);
        }
    }

    private sealed record Entry(LogLevel Level, string Statement, string Text, long Count);

    private sealed class Logger(HostLog log, string category) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel is >= LogLevel.Warning and < LogLevel.None && !log._isClosed;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                var message = formatter(state, exception);
                var values = state as IEnumerable<KeyValuePair<string, object?>>;
                var template = values?.FirstOrDefault(value => value.Key == "{OriginalFormat}").Value as string;
                log.Add(logLevel, category, template ?? message, message, exception);
            }
        }
    }
}
