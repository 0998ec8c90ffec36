using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NomadNodes.Agent;
using NomadNodes.Settings;

namespace NomadNodes.Hosting;

/// <summary>
/// Configures the log of a server. The library depends only on Microsoft.Extensions.Logging, and a program can use its own provider to
/// write the lines.
/// </summary>
internal static class LogSetup
{
    /// <summary>Adds the provider that copies the log to the clients of /v1/agent/monitor, at the level that each requests.</summary>
    public static void AddNomadLog(this ILoggingBuilder logging, LogSettings settings)
    {
        var tap = new LogTap(TimeProvider.System);
        logging.Services.AddSingleton(tap);
        // Only JSON lines show scopes. Kestrel opens one for each connection, and every continuation would have to restore it.
        logging.Services.Configure<LoggerFilterOptions>(filters => filters.CaptureScopes = settings.Json);
        logging.AddProvider(tap).SetLevel<LogTap>(LogDetail.Trace);
    }

    /// <summary>Passes the lines of the log to a delegate.</summary>
    public static void AddLines(this ILoggingBuilder logging, LogSettings settings, Action<string> write) =>
        logging.AddProvider(new LineLoggerProvider(settings, write)).SetLevel<LineLoggerProvider>(settings.Level);

    /// <summary>Sets the level of a provider for the server's lines, and keeps most lines of ASP.NET Core from it.</summary>
    public static void SetLevel<TProvider>(this ILoggingBuilder logging, LogDetail detail)
        where TProvider : ILoggerProvider => logging
        .AddFilter<TProvider>(category: null, ToLogLevel(detail))
        .AddFilter<TProvider>("Microsoft", detail is LogDetail.Off ? LogLevel.None : LogLevel.Warning)
        // RequestLog has the line of each request. With this category, ASP.NET Core would add the path, which can contain secrets.
        .AddFilter<TProvider>("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None)
        // The caller reports a failed start.
        .AddFilter<TProvider>("Microsoft.Extensions.Hosting", LogLevel.None);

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
