using System.Globalization;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Settings;
using Serilog;
using Serilog.Extensions.Logging;

namespace NomadNodes.Cli.Logging;

/// <summary>Writes the program's log to standard output through Serilog.</summary>
internal static class SerilogOutput
{
    internal const string LineTemplate = "{UtcTimestamp:yyyy-MM-ddTHH:mm:ss.fffZ} [{Level:u4}] " + EscapingEnricher.MessageAndException;

    /// <summary>Adds Serilog beside the provider for /v1/agent/monitor, whose clients choose their own levels.</summary>
    public static void AddSerilogOutput(this ILoggingBuilder logging, LogSettings settings)
    {
        // Kestrel logs every exception that it receives. A CutOffException is not an error, because a fault rule throws it to close the
        // connection.
        var logger = new LoggerConfiguration()
            .MinimumLevel.Verbose()
            .Filter.ByExcluding(static line => line.Exception is CutOffException);
        logger = settings switch
        {
            { Json: true } => logger.WriteTo.Console(new JsonLogFormatter()),
            { Form: LogForm.Nomad } => logger.Enrich.With<EscapingEnricher>().WriteTo.Console(new NomadLogFormatter()),
            _ => logger.Enrich.With<EscapingEnricher>()
                .WriteTo.Console(outputTemplate: LineTemplate, formatProvider: CultureInfo.InvariantCulture),
        };
        logging.AddSerilog(logger.CreateLogger(), dispose: true).SetLevel<SerilogLoggerProvider>(settings.Level);
    }
}
