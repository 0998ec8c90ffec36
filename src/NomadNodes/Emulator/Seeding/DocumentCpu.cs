using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator;

/// <summary>The rules for CpuShares that need the document of a node, because its record has 0 for a missing value too.</summary>
internal static class DocumentCpu
{
    /// <summary>Gets whether <see cref="Complete"/> can change the node or warn about it.</summary>
    public static bool NeedsDocument(Node node, bool fill) => node.NodeResources is { } resources
        && !ReferenceEquals(resources.Cpu, NodeCpuResources.Empty)
        && (DiffersFromProcessors(resources) || (fill && CoresWithoutSpeed(resources) is not null));

    /// <summary>Gives a filled node with only cores their typical speed, and warns of CpuShares that have no effect.</summary>
    /// <param name="place">The position of the node in warnings, such as <c>Nodes[3].</c>, with the dot.</param>
    public static Node Complete(Node node, JsonElement element, bool fill, string place, DocumentErrors errors)
    {
        if (!NeedsDocument(node, fill))
        {
            return node;
        }

        var (resources, hasShares) = (node.NodeResources!, HasShares(element));
        if (hasShares && DiffersFromProcessors(resources))
        {
            errors.Warn(
                "CpuShares differ from Processors",
                () => $"{place}NodeResources.Cpu.CpuShares: is {resources.Cpu.CpuShares}, but the total of Processors counts, which is "
                    + $"{CpuTopology.Cpu(resources).CpuShares}. To resize the node, leave out NodeResources.Processors.");
        }

        return !hasShares && CoresWithoutSpeed(resources) * MachineSize.TypicalMHzPerCore is { } mhz
            ? node with { NodeResources = resources with { Cpu = resources.Cpu with { CpuShares = mhz } } }
            : node;
    }

    /// <param name="fills">Whether each node is filled. There must be a node and a value for each element of the list.</param>
    public static Node[] CompleteAll(IReadOnlyList<Node> nodes, JsonElement list, IReadOnlyList<bool> fills, DocumentErrors errors) =>
        [.. list.EnumerateArray().Select((element, i) => Complete(nodes[i], element, fills[i], $"Nodes[{i}].", errors))];

    /// <summary>Lets the total of Processors count in a node that is stored without a registration, which would do that.</summary>
    public static Node WithTotalOfProcessors(Node node) => node.NodeResources is { } resources && DiffersFromProcessors(resources)
        ? node with { NodeResources = resources with { Cpu = CpuTopology.Cpu(resources) } }
        : node;

    private static bool DiffersFromProcessors(NodeResources resources) => CpuTopology.Cpu(resources).CpuShares != resources.Cpu.CpuShares;

    private static long? CoresWithoutSpeed(NodeResources resources) =>
        resources is { Cpu.CpuShares: 0, Processors.Topology: not { Cores.Count: > 0 } } ? MachineSize.CoresOf(resources.Cpu) : null;

    private static bool HasShares(JsonElement node) =>
        Member(Member(Member(node, nameof(Node.NodeResources)), nameof(NodeResources.Cpu)), nameof(NodeCpuResources.CpuShares)).ValueKind
            is not (JsonValueKind.Undefined or JsonValueKind.Null);

    private static JsonElement Member(JsonElement owner, string name) =>
        owner.ValueKind == JsonValueKind.Object ? CheckedJson.FindMember(owner, name) ?? default : default;
}
