namespace NomadNodes.Model;

/// <summary>A type of block in policies.</summary>
/// <param name="Key">The name of the block.</param>
/// <param name="GoType">The Go type that appears in error texts.</param>
/// <param name="IsLabelled">Whether the block has a label. Blocks without a label can occur only once.</param>
/// <param name="HasCapabilities">Whether the block can contain a list of capabilities.</param>
internal sealed record BlockKind(string Key, string GoType, bool IsLabelled, bool HasCapabilities)
{
    public static readonly BlockKind Namespace = new("namespace", "NamespacePolicy", true, true);
    public static readonly BlockKind NodePool = new("node_pool", "NodePoolPolicy", true, true);
    public static readonly BlockKind HostVolume = new("host_volume", "HostVolumePolicy", true, true);
    public static readonly BlockKind Agent = new("agent", "AgentPolicy", false, false);
    public static readonly BlockKind Node = new("node", "NodePolicy", false, false);
    public static readonly BlockKind Operator = new("operator", "OperatorPolicy", false, true);
    public static readonly BlockKind Quota = new("quota", "QuotaPolicy", false, false);
    public static readonly BlockKind Plugin = new("plugin", "PluginPolicy", false, false);
    public static readonly BlockKind Sentinel = new("sentinel", "SentinelPolicy", false, true);

    public static IReadOnlyList<BlockKind> All { get; } = [Namespace, NodePool, HostVolume, Agent, Node, Operator, Quota, Plugin, Sentinel];
}
