using System.Globalization;
using Microsoft.Extensions.Logging;

namespace NomadNodes.Agent;

/// <summary>Formats the beginning of a log line like a Nomad agent: <c>2026-11-22T01:45:24.937Z [INFO]  nomad: </c>.</summary>
internal static class NomadLogLine
{
    // The log categories of this project begin with this text, followed by the folder.
    private const string OwnPrefix = "NomadNodes.";

    /// <summary>Writes the beginning of a line.</summary>
    /// <param name="output">The output.</param>
    /// <param name="at">The time of the line.</param>
    /// <param name="level">The log level.</param>
    /// <param name="category">The log category, or null or an empty string if there is none.</param>
    public static void WriteHead(TextWriter output, DateTimeOffset at, LogLevel level, string? category)
    {
        output.Write(at.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture));
        output.Write(MarkOf(level));
        if (string.IsNullOrEmpty(category))
        {
            return;
        }

        output.Write(PartOf(category));
        output.Write(": ");
    }

    /// <summary>Gets the name of the component that a log category belongs to.</summary>
    public static string PartOf(string category)
    {
        if (!category.StartsWith(OwnPrefix, StringComparison.Ordinal))
        {
            return category;
        }

        // Each type in the folder Hosting is a separate component.
        var names = category[OwnPrefix.Length..].Split('.');
        return (names is ["Hosting", var type, ..] ? type : names[0]).ToLowerInvariant();
    }

    /// <summary>Gets Nomad's name for a log level.</summary>
    public static string NameOf(LogLevel level) => level switch
    {
        LogLevel.Trace => "trace",
        LogLevel.Debug => "debug",
        LogLevel.Information => "info",
        LogLevel.Warning => "warn",
        _ => "error",
    };

    private static string MarkOf(LogLevel level) => level switch
    {
        LogLevel.Trace => " [TRACE] ",
        LogLevel.Debug => " [DEBUG] ",
        LogLevel.Information => " [INFO]  ",
        LogLevel.Warning => " [WARN]  ",
        _ => " [ERROR] ",
    };
}
