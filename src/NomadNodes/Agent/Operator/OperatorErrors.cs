using NomadNodes.Errors;
using NomadNodes.Filtering;

namespace NomadNodes.Agent;

/// <summary>The errors of the endpoints for operators.</summary>
internal static class OperatorErrors
{
    /// <summary>Nomad: for these endpoints, the method is part of the route, so a wrong method returns 404.</summary>
    public static readonly ApiError WrongMethod = new(404, "Invalid method");

    public static readonly ApiError PeerWithoutId = new(400, "Must specify the peer's ID to remove");

    public static readonly ApiError PeerByAddress =
        new(400, "Removing a peer by address is not supported in the current raft protocol version");

    /// <param name="report">The health of the servers as JSON. Nomad: it is sent as plain text.</param>
    public static ApiError Unhealthy(string report) => new(429, report) { IsRecord = true };

    public static ApiError SchedulerUnreadable(ApiError error) => new(400, "Error parsing scheduler config: " + error.Text);

    public static ApiError AutopilotUnreadable(ApiError error) => new(400, "Error parsing autopilot config: " + error.Text);

    public static ApiError BadAlgorithm(string algorithm) => new(400, "invalid scheduler algorithm: " + algorithm);

    /// <param name="reason">The text of Go's number parser.</param>
    public static ApiError BadCas(string reason) => new(400, "Error parsing cas value: " + reason);

    public static ApiError NoPeer(string id) => new(500, $"id {GoText.Quote(id)} was not found in the Raft configuration");
}
