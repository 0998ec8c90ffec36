using System.Globalization;
using NomadNodes.Http;
using NomadNodes.Settings;
using Serilog;
using Serilog.Events;
using Serilog.Extensions.Logging;

namespace NomadNodes.Cli.Logging;

/// <summary>Writes the program's log to standard output through Serilog.</summary>
internal static class SerilogOutput
{
    internal const string LineTemplate = "{UtcTimestamp:yyyy-MM-ddTHH:mm:ss.fffZ} [{Level:u4}] " + EscapingEnricher.MessageAndException;

    /// <summary>Creates a provider with a separate logger, because all servers of a process share Serilog's static logger.</summary>
    public static ILoggerProvider Create(LogSettings settings)
    {
        // Kestrel logs every exception that it receives. A CutOffException is not an error, because a fault rule throws it to close the
        // connection.
        var logger = new LoggerConfiguration()
            .MinimumLevel.Is(ToEventLevel(settings.Level))
            .Filter.ByExcluding(static line => line.Exception is CutOffException);
        logger = settings switch
        {
            { Json: true } => logger.WriteTo.Console(new JsonLogFormatter()),
            { Form: LogForm.Nomad } => logger.Enrich.With<EscapingEnricher>().WriteTo.Console(new NomadLogFormatter()),
            _ => logger.Enrich.With<EscapingEnricher>()
                .WriteTo.Console(outputTemplate: LineTemplate, formatProvider: CultureInfo.InvariantCulture),
        };
        return new SerilogLoggerProvider(logger.CreateLogger(), dispose: true);
    }

    private static LogEventLevel ToEventLevel(LogDetail detail) => detail switch
    {
        LogDetail.Trace => LogEventLevel.Verbose,
        LogDetail.Debug => LogEventLevel.Debug,
        LogDetail.Info => LogEventLevel.Information,
        LogDetail.Warn => LogEventLevel.Warning,
        _ => LogEventLevel.Error,
    };
}
