using System.Globalization;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;

namespace NomadNodes.Emulator.Seeding;

/// <summary>
/// The IDs and names of the nodes in a fleet. The nodes are numbered from 1. The ID depends only on the number, and the name ends with it.
/// Together, they identify the nodes of the fleet in every state, even after a restart.
/// </summary>
internal static class FleetNames
{
    public const string DefaultPrefix = "fleet";

    public static UuidKey IdOf(int number) => HashedId.Of(string.Create(CultureInfo.InvariantCulture, $"nomadnodes fleet {number}"));

    public static string NameOf(string prefix, int number) => string.Create(CultureInfo.InvariantCulture, $"{prefix}-{number:00000}");

    /// <summary>Creates a node from the template of its fleet.</summary>
    public static Node Create(int number, Node template, Func<Guid> newId, ServerSettings settings)
    {
        var node = template with
        {
            ID = IdOf(number).ToString(),
            SecretID = newId().ToString(),
            Name = NameOf(template.Name.Length == 0 ? DefaultPrefix : template.Name, number),
            Datacenter = template.Datacenter.Length == 0 ? RequestedNode.DefaultDatacenter : template.Datacenter,
            Status = template.Status.Length == 0 ? NodeStatus.Ready : template.Status,
        };
        return NodeFiller.Fill(node, settings, LoopbackAddress.OfNumber(number));
    }

    /// <summary>Returns 0 if the node does not belong to the fleet.</summary>
    public static int NumberOf(UuidKey id, Node node)
    {
        var digits = node.Name.AsSpan(node.Name.LastIndexOf('-') + 1);
        return int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0 && IdOf(number) == id
            ? number
            : 0;
    }
}
