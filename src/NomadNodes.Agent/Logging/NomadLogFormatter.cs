using System.Globalization;
using NomadNodes.Agent;
using Serilog.Core;
using Serilog.Events;
using Serilog.Formatting;
using Serilog.Formatting.Display;

namespace NomadNodes.Cli.Logging;

/// <summary>
/// Formats log lines like a Nomad agent: <c>    2026-11-22T01:45:24.937Z [INFO]  nomad: cluster leadership acquired</c>. The logger needs
/// the <see cref="EscapingEnricher"/>.
/// </summary>
internal sealed class NomadLogFormatter : ITextFormatter
{
    private static readonly MessageTemplateTextFormatter Rest = new(EscapingEnricher.MessageAndException, CultureInfo.InvariantCulture);

    public void Format(LogEvent logEvent, TextWriter output)
    {
        output.Write("    ");
        NomadLogLine.WriteHead(output, logEvent.Timestamp, ToLogLevel(logEvent.Level), SourceOf(logEvent));
        // Serilog and stack traces have the line ends of the system.
        using var rest = new StringWriter(CultureInfo.InvariantCulture);
        Rest.Format(logEvent, rest);
        output.Write(rest.ToString().ReplaceLineEndings("\n"));
    }

    private static string? SourceOf(LogEvent logEvent) =>
        logEvent.Properties.TryGetValue(Constants.SourceContextPropertyName, out var source) && source is ScalarValue { Value: string name }
            ? name
            : null;

    private static LogLevel ToLogLevel(LogEventLevel level) => level switch
    {
        LogEventLevel.Verbose => LogLevel.Trace,
        LogEventLevel.Debug => LogLevel.Debug,
        LogEventLevel.Information => LogLevel.Information,
        LogEventLevel.Warning => LogLevel.Warning,
        _ => LogLevel.Error,
    };
}
