using NomadNodes.Errors;

namespace NomadNodes.Agent;

/// <summary>The errors of the endpoints for the log and the host of an agent.</summary>
internal static class MonitorErrors
{
    public static readonly ApiError TwoTargets = new(400, "Cannot target node and server simultaneously");

    public static ApiError UnknownLevel(string level) => new(400, "Unknown log level: " + level);

    /// <param name="reason">The reason why the value is not a valid boolean.</param>
    public static ApiError BadLogJson(string reason) => new(400, "Unknown option for log json: " + reason);

    /// <param name="reason">The reason why the value is not a valid boolean.</param>
    public static ApiError BadPlain(string reason) => new(400, "Unknown option for plain: " + reason);

    /// <param name="reason">The reason why the value is not a valid boolean.</param>
    public static ApiError BadLocation(string reason) => new(400, "Unknown option for log_include_location: " + reason);

    public static ApiError UnknownServer(string id) => new(400, ServerErrors.UnknownServer(id).Text);
}
