using Microsoft.Extensions.Logging;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Agent;

/// <summary>A request to stream the log.</summary>
/// <param name="Level">The minimum level of the lines.</param>
/// <param name="IsJson">Whether each line is a JSON object.</param>
/// <param name="IsPlain">Whether the lines are sent as plain text and not in frames.</param>
/// <param name="NodeId">The ID of the node whose agent should respond, or an empty string.</param>
/// <param name="ServerId">The ID of the server that should respond, or an empty string for the agent itself.</param>
internal sealed record MonitorRequest(LogLevel Level, bool IsJson, bool IsPlain, string NodeId, string ServerId)
{
    public static Outcome<MonitorRequest> Bind(in GoQuery query)
    {
        var level = query.Get("log_level");
        if (!TryLevel(level.Length == 0 ? "info" : level, out var least))
        {
            return MonitorErrors.UnknownLevel(level);
        }

        if (!TryBool(query.Get("log_json"), out var isJson, out var reason))
        {
            return MonitorErrors.BadLogJson(reason);
        }

        if (!TryBool(query.Get("plain"), out var isPlain, out reason))
        {
            return MonitorErrors.BadPlain(reason);
        }

        if (!TryBool(query.Get("log_include_location"), out _, out reason))
        {
            return MonitorErrors.BadLocation(reason);
        }

        var (node, server) = (query.Get("node_id"), query.Get("server_id"));
        return node.Length > 0 && server.Length > 0 ? MonitorErrors.TwoTargets : new MonitorRequest(least, isJson, isPlain, node, server);
    }

    private static bool TryBool(string text, out bool value, out string reason)
    {
        reason = "";
        value = false;
        if (text.Length == 0 || GoBool.TryParse(text, out value, out var error))
        {
            return true;
        }

        reason = error;
        return false;
    }

    private static bool TryLevel(string text, out LogLevel level)
    {
        level = text.Trim().ToLowerInvariant() switch
        {
            "trace" => LogLevel.Trace,
            "debug" => LogLevel.Debug,
            "info" => LogLevel.Information,
            "warn" => LogLevel.Warning,
            "error" => LogLevel.Error,
            _ => LogLevel.None,
        };
        return level is not LogLevel.None;
    }
}
