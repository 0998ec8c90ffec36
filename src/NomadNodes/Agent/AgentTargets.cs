using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Nodes;

namespace NomadNodes.Agent;

/// <summary>
/// Validates the node or server that a request should be forwarded to. All agents run in this process, so forwarding has no other effect.
/// </summary>
internal sealed class AgentTargets(AgentSelf self, NodeClientFinder nodes)
{
    private const string Leader = "leader";

    /// <summary>Returns null if the agent exists.</summary>
    /// <param name="nodeId">The ID of the node, or an empty string.</param>
    /// <param name="serverId">The ID or name of the server, <c>leader</c>, or an empty string for the agent itself.</param>
    public ApiError? Validate(string nodeId, string serverId)
    {
        if (nodeId.Length > 0)
        {
            return nodes.Find(nodeId, 400).Succeeded(out _, out var error) ? null : error;
        }

        return serverId.Length == 0 || serverId == Leader || serverId == self.MemberName || serverId == self.Id
            ? null
            : MonitorErrors.UnknownServer(serverId);
    }

    /// <summary>Returns null unless the agent is a client that does not know the token.</summary>
    public ApiError? ValidateToken(EndpointRequest request, string nodeId, string serverId)
    {
        var isClient = nodeId.Length > 0 || (serverId.Length == 0 && request.Receiver(nodes) is not null);
        return isClient && !request.RequireAclToken(out var error) ? error : null;
    }
}
