using System.Net;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Finds the client for which a request is meant.</summary>
internal sealed class NodeClientFinder(StateStore store, NodeAgentStates agents, MachineFacts machines, ServerSettings settings)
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

        // Nomad: a node is found by its ID in capitals, but its connection is not.
        return node.ID == id && agents.Of(known).HasPath(node) ? node : ClientErrors.NoPath;
    }

    /// <summary>Finds an allocation whose client has received the request, or whose client the server can connect to.</summary>
    /// <param name="id">The ID as the caller sent it.</param>
    /// <param name="receiver">The node whose agent has received the request, or null.</param>
    public Outcome<Allocation> FindAllocation(string id, Node? receiver)
    {
        if (!UuidKey.TryParse(id, out var key, out var reason))
        {
            return ClientErrors.AllocationLookupFailed(reason);
        }

        if (key is not { } known || store.Current.Allocs.Find(known)?.Record is not { } alloc)
        {
            return ClientErrors.UnknownAllocation(id);
        }

        if (alloc.NodeID == receiver?.ID)
        {
            return alloc;
        }

        return Find(alloc.NodeID, 404).Succeeded(out _, out var error) ? alloc : error;
    }

    /// <summary>
    /// Finds the node at whose generated address a request has arrived. A script on a machine asks the agent of this machine, and names no
    /// node. The node can be purged. Returns null if the request is for the server's own agent.
    /// </summary>
    public Node? NodeAt(IPAddress? local)
    {
        if (AddressOfMachine(local) is not { } address)
        {
            return null;
        }

        var host = $"{address}:";
        var localClient = LocalClientId;
        // A machine that is gone can leave its address to a later one.
        return Tables.RecordsOf(store.Current.Nodes)
            .Concat(agents.AbsentNodes)
            .Where(node => node.HTTPAddr.StartsWith(host, StringComparison.Ordinal) && node.ID != localClient)
            .MaxBy(node => (agents.Of(UuidKey.Of(node.ID)).IsRunning, node.CreateIndex));
    }

    /// <summary>Gets the ID of <see cref="NodeAt"/>, or of a node that had the address until its removal.</summary>
    public UuidKey? MachineAt(IPAddress? local)
    {
        if (AddressOfMachine(local) is not { } address)
        {
            return null;
        }

        return NodeAt(address) is { } node ? UuidKey.Of(node.ID) : machines.RemovedFrom(address.ToString());
    }

    /// <summary>Gets whether a machine cannot respond, because it is off or boots.</summary>
    public bool IsOff(UuidKey machine) => !agents.Of(machine).IsRunning || agents.HasEnded(machine);

    private IPAddress? AddressOfMachine(IPAddress? local)
    {
        var address = local is { IsIPv4MappedToIPv6: true } ? local.MapToIPv4() : local;
        return address is not null && LoopbackAddress.Contains(address) && !IsOfServer(address) ? address : null;
    }

    private bool IsOfServer(IPAddress address) => IPAddress.TryParse(settings.Http.Address, out var own) && own.Equals(address);
}
