using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Logging;
using NomadNodes.Agent;
using NomadNodes.Http;
using NomadNodes.Settings;

namespace NomadNodes.Hosting;

/// <summary>
/// Configures the log of a server. The library depends only on Microsoft.Extensions.Logging, and a program can use its own provider to
/// write the lines.
/// </summary>
internal static class LogSetup
{
    /// <summary>Creates the log.</summary>
    /// <param name="settings">The settings of the log.</param>
    /// <param name="createOutput">Creates the provider that writes the lines. It is not called if the log is disabled.</param>
    public static ServerLog Create(LogSettings settings, Func<LogSettings, ILoggerProvider> createOutput)
    {
        var tap = new LogTap(TimeProvider.System);
        List<ILoggerProvider> providers = [tap];
        var filters = new LoggerFilterOptions { MinLevel = LogLevel.Trace };
        AddRules(filters, tap, LogLevel.Trace);
        if (settings.Level != LogDetail.Off)
        {
            providers.Add(createOutput(settings));
            AddRules(filters, providers[^1], ToLogLevel(settings.Level));
        }

        return new ServerLog(new LoggerFactory(providers, filters), tap);
    }

    private static void AddRules(LoggerFilterOptions filters, ILoggerProvider provider, LogLevel level)
    {
        var name = provider.GetType().FullName;
        filters.Rules.Add(new LoggerFilterRule(name, null, level, null));
        // The server logs its own line for each request. The messages of ASP.NET Core contain less information.
        filters.Rules.Add(new LoggerFilterRule(name, "Microsoft", LogLevel.Warning, null));
    }

    private static LogLevel ToLogLevel(LogDetail detail) => detail switch
    {
        LogDetail.Trace => LogLevel.Trace,
        LogDetail.Debug => LogLevel.Debug,
        LogDetail.Info => LogLevel.Information,
        LogDetail.Warn => LogLevel.Warning,
        LogDetail.Error => LogLevel.Error,
        _ => LogLevel.None,
    };
}

/// <summary>
/// Formats a log entry as a line of JSON. The members are the same as in Serilog's JsonFormatter, so programs that read the log of the
/// executable can read these lines, too.
/// </summary>
internal static partial class JsonLogLine
{
    // .NET uses this name for the message template.
    private const string TemplateName = "{OriginalFormat}";

    private static readonly JsonSerializerOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Formats an entry.</summary>
    /// <param name="entry">The log entry.</param>
    /// <param name="eventId">The event ID of the entry.</param>
    /// <param name="scopes">The scopes with additional properties, such as the connection ID, or null.</param>
    public static string Of(LogEntry entry, EventId eventId, IExternalScopeProvider? scopes)
    {
        var template = entry.Values.FirstOrDefault(value => value.Key == TemplateName).Value as string ?? entry.Message;
        var renderings = new JsonObject();
        var line = new JsonObject
        {
            ["Timestamp"] = entry.At.ToString("o", CultureInfo.InvariantCulture),
            ["Level"] = NameOf(entry.Level),
            ["MessageTemplate"] = template,
            ["RenderedMessage"] = Render(template, entry.Values, renderings),
        };
        if (entry.Error is not null)
        {
            line["Exception"] = entry.Error.ToString();
        }

        line["Properties"] = PropertiesOf(entry, eventId, scopes);
        if (renderings.Count > 0)
        {
            line["Renderings"] = renderings;
        }

        return line.ToJsonString(Readable);
    }

    private static JsonObject PropertiesOf(LogEntry entry, EventId eventId, IExternalScopeProvider? scopes)
    {
        var properties = new JsonObject();
        AddTo(properties, entry.Values);
        if (eventId != default)
        {
            properties["EventId"] = eventId.Name is null
                ? new JsonObject { ["Id"] = eventId.Id }
                : new JsonObject { ["Id"] = eventId.Id, ["Name"] = eventId.Name };
        }

        properties["SourceContext"] = entry.Category;
        scopes?.ForEachScope(
            static (scope, properties) => AddTo(properties, scope as IEnumerable<KeyValuePair<string, object?>> ?? []),
            properties);
        return properties;
    }

    private static void AddTo(JsonObject properties, IEnumerable<KeyValuePair<string, object?>> values)
    {
        foreach (var (name, value) in values)
        {
            if (name != TemplateName)
            {
                properties[name] = ToNode(value);
            }
        }
    }

    private static string Render(string template, IReadOnlyList<KeyValuePair<string, object?>> values, JsonObject renderings) =>
        Hole.Replace(template, hole =>
        {
            var (name, format) = (hole.Groups["name"].Value, hole.Groups["format"].Value);
            var text = ToText(values.FirstOrDefault(value => value.Key == name).Value, format);
            if (format.Length > 0)
            {
                var ofThisName = renderings[name] ??= new JsonArray();
                ofThisName.AsArray().Add(new JsonObject { ["Format"] = format, ["Rendering"] = text });
            }

            return text;
        });

    private static string ToText(object? value, string format) => value switch
    {
        null => "null",
        string text => $"\"{text.Replace("\"", "\\\"", StringComparison.Ordinal)}\"",
        IFormattable number => number.ToString(format, CultureInfo.InvariantCulture),
        _ => value.ToString() ?? "",
    };

    private static JsonNode? ToNode(object? value) => value switch
    {
        null => null,
        bool flag => flag,
        double number when double.IsFinite(number) => number,
        byte or short or ushort or int or uint or long or ulong or decimal => Convert.ToDecimal(value, CultureInfo.InvariantCulture),
        IFormattable text => text.ToString(null, CultureInfo.InvariantCulture),
        _ => value.ToString(),
    };

    private static string NameOf(LogLevel level) => level switch
    {
        LogLevel.Trace => "Verbose",
        LogLevel.Critical => "Fatal",
        _ => level.ToString(),
    };

    [GeneratedRegex(@"\{(?<name>\w+)(:(?<format>[^}]*))?\}")]
    private static partial Regex Hole { get; }
}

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
            // Kestrel logs every exception that it receives. A CutOffException is not an error, because a fault rule throws it to close the
            // connection.
            if (!IsEnabled(logLevel) || exception is CutOffException)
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
            $"{entry.At.UtcDateTime:yyyy-MM-dd'T'HH:mm:ss.fff'Z'} [{MarkOf(entry.Level)}] {entry.Message}");
        return entry.Error is null ? line : $"{line}{Environment.NewLine}{entry.Error}";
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

/// <summary>The log of a server and all its clusters. It is disposed last.</summary>
/// <param name="Factory">Creates the loggers.</param>
/// <param name="Tap">Copies the log to the clients of /v1/agent/monitor, at the level that each requests.</param>
internal sealed record ServerLog(ILoggerFactory Factory, LogTap Tap) : IDisposable
{
    public void Dispose() => Factory.Dispose();
}
