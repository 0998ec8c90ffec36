using NomadNodes.Model;
using Serilog.Core;
using Serilog.Events;

namespace NomadNodes.Cli.Logging;

/// <summary>Escapes line ends and control characters for the text forms of the log, which print values and exceptions unchanged.</summary>
internal sealed class EscapingEnricher : ILogEventEnricher
{
    /// <summary>The end of an output template: the message, and the exception on separate lines.</summary>
    public const string MessageAndException = "{Message:lj}{NewLine}{" + ExceptionProperty + "}";

    // An enricher cannot replace the exception itself.
    private const string ExceptionProperty = "EscapedException";

    public void Enrich(LogEvent logEvent, ILogEventPropertyFactory propertyFactory)
    {
        foreach (var (name, value) in logEvent.Properties.ToList())
        {
            if (value is ScalarValue { Value: string text })
            {
                Set(logEvent, name, PrintableText.Escape(text));
            }
        }

        if (logEvent.Exception is { } error)
        {
            Set(logEvent, ExceptionProperty, PrintableText.Of(error) + Environment.NewLine);
        }
    }

    private static void Set(LogEvent logEvent, string name, string text) =>
        logEvent.AddOrUpdateProperty(new LogEventProperty(name, new ScalarValue(text)));
}
