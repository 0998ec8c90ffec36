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
    /// <summary>Creates the log.</summary>
    /// <param name="settings">The settings of the log.</param>
    /// <param name="createOutput">Creates the provider that writes the lines. It is not called if the log is disabled.</param>
    public static ServerLog Create(LogSettings settings, Func<LogSettings, ILoggerProvider> createOutput)
    {
        var tap = new LogTap(TimeProvider.System);
        List<ILoggerProvider> providers = [tap];
        // Only JSON lines show scopes. Kestrel opens one for each connection, and every continuation would have to restore it.
        var filters = new LoggerFilterOptions { MinLevel = LogLevel.Trace, CaptureScopes = settings.Json };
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

/// <summary>The log of a server and all its clusters. It is disposed last.</summary>
/// <param name="Factory">Creates the loggers.</param>
/// <param name="Tap">Copies the log to the clients of /v1/agent/monitor, at the level that each requests.</param>
internal sealed record ServerLog(ILoggerFactory Factory, LogTap Tap) : IDisposable
{
    public void Dispose() => Factory.Dispose();
}
