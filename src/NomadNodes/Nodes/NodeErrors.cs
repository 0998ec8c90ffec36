using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The errors of the endpoints of nodes.</summary>
internal static class NodeErrors
{
    public static readonly ApiError NotFound = new(404, "node not found");

    public static readonly ApiError MissingId = new(500, "missing node ID");

    /// <summary>Nomad: a write to a node that does not exist is an internal server error.</summary>
    public static readonly ApiError NotFoundByWrite = new(500, "node not found");

    public static readonly ApiError MissingIdForEligibility = new(500, "missing node ID for setting scheduling eligibility");

    public static readonly ApiError EventNotAllowed = new(500, "node event must not be set");

    public static readonly ApiError EligibleWhileDraining =
        new(500, "can not set node's scheduling eligibility to eligible while it is draining");

    public static ApiError InvalidEligibility(string value) => new(500, $"invalid scheduling eligibility {GoText.Quote(value)}");

    /// <param name="reason">The reason why the text is not a valid UUID or prefix.</param>
    public static ApiError LookupFailed(string reason) => new(500, "node lookup failed: index error: " + reason);

    public static ApiError BadListField(string reason) => new(400, "Failed to parse node list fields: " + reason);
}

/// <summary>
/// The errors that a server returns to the agent of a node. Nomad returns them over RPC, and this server returns them in the control API.
/// </summary>
internal static class NodeAgentErrors
{
    public static readonly ApiError NodeNotFound = new(404, "node not found");

    /// <summary>A silent agent cannot send a heartbeat. A real server does not have this text.</summary>
    public static readonly ApiError NodeSilent = new(409, "The node is silent: its agent sends no heartbeats until {\"Silent\": false}.");

    public static readonly ApiError NodeBooting =
        new(409, "The machine is booting, and its node has not joined. Advance the clock to the JoinsAt of GET /_emulator/node/:id.");

    public static readonly ApiError NodeInAllPool = new(400, "node is not allowed to register in node pool \"all\"");

    public static readonly ApiError SecretMismatch = new(400, "node secret ID does not match. Not registering node.");

    public static ApiError HasJoined(Node node) =>
        new(409, $"The node {node.ID} has already joined. Leave out JoinAfter and ReadyAfter, or use PUT /_emulator/node/:id/reboot.");

    public static ApiError UnknownDriver(Node node, string name) => new(400, node.Drivers is { Count: > 0 } drivers
        ? $"Name: the node's Drivers lack '{name}'. Use one of {string.Join(", ", drivers.Keys.Order(StringComparer.Ordinal))}."
        : "Name: the node has no drivers. Register it with \"Fill\": true, or with Drivers.");

    public static ApiError MayNotUpdateAllocs(string nodeId, string status) =>
        new(400, $"node {nodeId} is not allowed to update allocs while in status {status}");

    public static ApiError InvalidNodePool(string name) =>
        new(400, $"invalid node pool: invalid name \"{name}\", must match regex {NodePoolName.Pattern}");
}
