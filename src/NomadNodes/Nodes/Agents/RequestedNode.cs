using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>Completes a node that a caller has described only in part.</summary>
internal static class RequestedNode
{
    public const string DefaultDatacenter = "dc1";

    /// <param name="write">
    /// The write, which contains the secrets of existing nodes. An existing node keeps its secret if the request has none.
    /// </param>
    /// <param name="requested">The requested node. ID, Name, Datacenter and SecretID can be empty.</param>
    /// <param name="newId">The source of new IDs.</param>
    /// <param name="fill">Whether missing drivers, resources and attributes are generated, too.</param>
    /// <param name="settings">The settings of the cluster, which a filled node follows.</param>
    public static Node Complete(WriteTransaction write, Node requested, Func<Guid> newId, bool fill, ServerSettings settings)
    {
        var id = requested.ID.Length == 0 ? newId().ToString("D") : requested.ID;
        var node = requested with
        {
            ID = id,
            SecretID = requested.SecretID.Length > 0
                ? requested.SecretID
                : write.Nodes.Find(UuidKey.Of(id))?.SecretID ?? newId().ToString("D"),
            Name = requested.Name.Length == 0 ? $"node-{id[..8]}" : requested.Name,
            Datacenter = requested.Datacenter.Length == 0 ? DefaultDatacenter : requested.Datacenter,
        };
        return fill ? NodeFiller.Fill(node, settings) : node;
    }

    /// <summary>
    /// Gets the positions of nodes in the order in which they must register to keep their order of age. Autoscalers select nodes by it.
    /// Nodes without a CreateIndex are the newest ones, and keep their order.
    /// </summary>
    public static int[] OldestFirst(IReadOnlyList<Node> nodes)
    {
        int[] positions = [.. Enumerable.Range(0, nodes.Count)];
        return nodes.Any(node => node.CreateIndex > 0)
            ? [.. positions.OrderBy(at => nodes[at].CreateIndex == 0).ThenBy(at => nodes[at].CreateIndex)]
            : positions;
    }
}
