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
