using System.Text.Json.Serialization;

namespace NomadNodes.Model;

[NomadRecord("structs.NodeReservedResources")]
internal sealed partial record NodeReservedResources
{
    public NodeReservedCpuResources Cpu { get; init => field = value ?? NodeReservedCpuResources.Empty; } = NodeReservedCpuResources.Empty;

    [GoType("structs.NodeReservedMemoryResources")]
    public NodeMemoryResources Memory { get; init => field = value ?? NodeMemoryResources.Empty; } = NodeMemoryResources.Empty;

    [GoType("structs.NodeReservedDiskResources")]
    public NodeDiskResources Disk { get; init => field = value ?? NodeDiskResources.Empty; } = NodeDiskResources.Empty;

    public NodeReservedNetworkResources Networks { get; init => field = value ?? NodeReservedNetworkResources.Empty; } =
        NodeReservedNetworkResources.Empty;

    /// <summary>Gets whether the agent sent only the older form, Reserved. It is stored for versions that then show null.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    internal bool IsDerived { get; init; }
}

[NomadRecord("structs.NodeReservedCpuResources")]
internal sealed partial record NodeReservedCpuResources
{
    /// <summary>The value is in MHz.</summary>
    [GoType("int64")] public long CpuShares { get; init; }

    public IReadOnlyList<ushort>? ReservedCpuCores { get; init; }

    internal static NodeReservedCpuResources Empty { get; } = new();
}

[NomadRecord("structs.NodeReservedNetworkResources")]
internal sealed partial record NodeReservedNetworkResources
{
    /// <summary>Gets ports and port ranges, such as <c>22,80,1000-2000</c>.</summary>
    public string ReservedHostPorts { get; init => field = value ?? ""; } = "";

    internal static NodeReservedNetworkResources Empty { get; } = new();
}
