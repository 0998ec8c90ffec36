using System.Text.Json;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator.Seeding;

/// <summary>The rules for sizes that need the document of a node, because its record has 0 for a missing value too.</summary>
internal static class DocumentSizes
{
    /// <summary>Gets whether <see cref="Complete"/> can change the node or warn about it.</summary>
    public static bool NeedsDocument(Node node, bool fill) => node.NodeResources is { } resources
        && ((!ReferenceEquals(resources.Cpu, NodeCpuResources.Empty) && DiffersFromProcessors(resources)) || (fill && HasZero(resources)));

    /// <summary>
    /// Leaves out the sizes of a filled node that have no value, so that they are generated. Cores without a speed get the typical one.
    /// CpuShares that have no effect get a warning.
    /// </summary>
    /// <param name="place">The position of the node in warnings, such as <c>Nodes[3].</c>, with the dot.</param>
    public static Node Complete(Node node, JsonElement element, bool fill, string place, DocumentErrors errors)
    {
        if (!NeedsDocument(node, fill))
        {
            return node;
        }

        var resources = node.NodeResources!;
        var hasShares = HasSize(element, nameof(NodeResources.Cpu), nameof(NodeCpuResources.CpuShares), nameof(Resources.CPU));
        if (hasShares && DiffersFromProcessors(resources))
        {
            errors.Warn(
                "CpuShares differ from Processors",
                () => $"{place}NodeResources.Cpu.CpuShares: is {resources.Cpu.CpuShares}, but the total of Processors counts, which is "
                    + $"{CpuTopology.Cpu(resources).CpuShares}. To resize the node, leave out NodeResources.Processors.");
        }

        if (!fill)
        {
            return node;
        }

        var hasMemory = HasSize(element, nameof(NodeResources.Memory), nameof(NodeMemoryResources.MemoryMB), nameof(Resources.MemoryMB));
        var hasDisk = HasSize(element, nameof(NodeResources.Disk), nameof(NodeDiskResources.DiskMB), nameof(Resources.DiskMB));
        return node with
        {
            NodeResources = resources with
            {
                Cpu = hasShares ? resources.Cpu : CpuWithoutShares(resources),
                Memory = hasMemory ? resources.Memory : NodeMemoryResources.Empty,
                Disk = hasDisk ? resources.Disk : NodeDiskResources.Empty,
            },
        };
    }

    /// <param name="fills">Whether each node is filled. There must be a node and a value for each element of the list.</param>
    public static Node[] CompleteAll(IReadOnlyList<Node> nodes, JsonElement list, IReadOnlyList<bool> fills, DocumentErrors errors) =>
        [.. list.EnumerateArray().Select((element, i) => Complete(nodes[i], element, fills[i], $"Nodes[{i}].", errors))];

    /// <summary>Lets the total of Processors count in a node that is stored without a registration, which would do that.</summary>
    public static Node WithTotalOfProcessors(Node node) => node.NodeResources is { } resources && DiffersFromProcessors(resources)
        ? node with { NodeResources = resources with { Cpu = CpuTopology.Cpu(resources) } }
        : node;

    private static bool DiffersFromProcessors(NodeResources resources) => CpuTopology.Cpu(resources).CpuShares != resources.Cpu.CpuShares;

    private static bool HasZero(NodeResources resources) =>
        (resources.Cpu.CpuShares == 0 && !ReferenceEquals(resources.Cpu, NodeCpuResources.Empty))
        || (resources.Memory.MemoryMB == 0 && !ReferenceEquals(resources.Memory, NodeMemoryResources.Empty))
        || (resources.Disk.DiskMB == 0 && !ReferenceEquals(resources.Disk, NodeDiskResources.Empty));

    private static NodeCpuResources CpuWithoutShares(NodeResources resources) =>
        resources.Processors.Topology is { Cores.Count: > 0 } ? resources.Cpu
        : MachineSize.CoresOf(resources.Cpu) is { } cores ? resources.Cpu with { CpuShares = (long)cores * MachineSize.TypicalMHzPerCore }
        : NodeCpuResources.Empty;

    /// <param name="legacyName">The name of the size in Resources, which count for a node without NodeResources.</param>
    private static bool HasSize(JsonElement node, string part, string name, string legacyName)
    {
        var size = Member(node, nameof(Node.NodeResources)) is { ValueKind: JsonValueKind.Object } resources
            ? Member(Member(resources, part), name)
            : Member(Member(node, nameof(Node.Resources)), legacyName);
        return size.ValueKind is not (JsonValueKind.Undefined or JsonValueKind.Null);
    }

    private static JsonElement Member(JsonElement owner, string name) =>
        owner.ValueKind == JsonValueKind.Object ? CheckedJson.FindMember(owner, name) ?? default : default;
}
