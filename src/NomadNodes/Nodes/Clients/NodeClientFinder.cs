using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Finds the clients that the server can connect to.</summary>
internal sealed class NodeClientFinder(StateStore store, NodeAgentStates agents, ServerSettings settings)
{
    /// <summary>
    /// Gets the ID of the local client, to which requests without a node refer. It is empty if the agent has no local client.
    /// </summary>
    public string LocalClientId => settings.Client.Enabled ? LocalClients.IdOf(store.Current.Identity.ServerId).ToString() : "";

    /// <summary>Finds a node whose client the server can connect to.</summary>
    /// <param name="id">The ID as the caller sent it.</param>
    /// <param name="unknown">The status code for a node that does not exist.</param>
    public Outcome<Node> Find(string id, int unknown)
    {
        if (!UuidKey.TryParse(id, out var key, out var reason))
        {
            return NodeErrors.LookupFailed(reason);
        }

        if (key is not { } known || store.Current.Nodes.Find(known)?.Record is not { } node)
        {
            return ClientErrors.UnknownNode(unknown, id);
        }

        return agents.Of(known).HasPath(node) ? node : ClientErrors.NoPath;
    }

    /// <summary>Finds an allocation whose client the server can connect to.</summary>
    public Outcome<Allocation> FindAllocation(string id)
    {
        if (!UuidKey.TryParse(id, out var key, out var reason))
        {
            return ClientErrors.AllocationLookupFailed(reason);
        }

        if (key is not { } known || store.Current.Allocs.Find(known)?.Record is not { } alloc)
        {
            return ClientErrors.UnknownAllocation(id);
        }

        return Find(alloc.NodeID, 404).Succeeded(out _, out var error) ? alloc : error;
    }
}
