using System.Globalization;
using NomadNodes.Model;
using Serilog.Events;
using Serilog.Formatting;
using Serilog.Formatting.Json;

namespace NomadNodes.Cli.Logging;

/// <summary>Formats log lines like <see cref="JsonFormatter"/>, and also escapes the control characters that JSON allows.</summary>
internal sealed class JsonLogFormatter : ITextFormatter
{
    private static readonly JsonFormatter Json = new(closingDelimiter: "", renderMessage: true);

    public void Format(LogEvent logEvent, TextWriter output)
    {
        using var line = new StringWriter(CultureInfo.InvariantCulture);
        Json.Format(logEvent, line);
        output.WriteLine(PrintableText.Escape(line.ToString()));
    }
}
