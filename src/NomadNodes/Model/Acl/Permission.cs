namespace NomadNodes.Model;

/// <summary>
/// The permission that a request requires, such as <c>Permission.NodeRead</c> or <c>Permission.Namespace(ns,
/// NamespaceCapability.ReadJob)</c>. It needs no allocation.
/// </summary>
/// <param name="Kind">The type of object.</param>
/// <param name="Name">The name of the namespace, node pool or other object. It is empty for cluster-wide objects.</param>
/// <param name="Bits">The bits of the required capabilities.</param>
/// <param name="Path">The path of a variable.</param>
internal readonly record struct Permission(PermissionKind Kind, string Name = "", ulong Bits = 0, string Path = "")
{
    /// <summary>The name that stands for all namespaces in a request.</summary>
    public const string AllNamespaces = "*";

    public static readonly Permission Management = new(PermissionKind.Management);
    public static readonly Permission NodeRead = new(PermissionKind.NodeRead);
    public static readonly Permission NodeWrite = new(PermissionKind.NodeWrite);
    public static readonly Permission AgentRead = new(PermissionKind.AgentRead);
    public static readonly Permission AgentWrite = new(PermissionKind.AgentWrite);
    public static readonly Permission OperatorRead = new(PermissionKind.OperatorRead);
    public static readonly Permission OperatorWrite = new(PermissionKind.OperatorWrite);
    public static readonly Permission QuotaRead = new(PermissionKind.QuotaRead);
    public static readonly Permission QuotaWrite = new(PermissionKind.QuotaWrite);
    public static readonly Permission PluginList = new(PermissionKind.PluginList);
    public static readonly Permission PluginRead = new(PermissionKind.PluginRead);

    /// <summary>Allows all callers, with a valid token or without a token.</summary>
    public static readonly Permission AnyCaller = new(PermissionKind.AnyCaller);

    /// <summary>
    /// Requires a capability in a namespace. With the name <c>*</c>, the capability in any namespace is enough, and the endpoint must
    /// filter its response by namespace.
    /// </summary>
    public static Permission Namespace(string name, NamespaceCapability capability) =>
        new(PermissionKind.Namespace, name, (ulong)capability);

    /// <summary>Requires one of several capabilities in a namespace.</summary>
    public static Permission OneInNamespace(string name, NamespaceCapability capabilities) =>
        new(PermissionKind.OneInNamespace, name, (ulong)capabilities);

    /// <summary>Requires any capability in a namespace, which is enough to see that the namespace exists.</summary>
    public static Permission AnyOfNamespace(string name) => new(PermissionKind.AnyOfNamespace, name);

    public static Permission NodePool(string name, NodePoolCapability capability) => new(PermissionKind.NodePool, name, (ulong)capability);

    /// <summary>Requires a rule for any node pool that does not deny the access, even if it grants nothing.</summary>
    public static readonly Permission SomeNodePool = new(PermissionKind.SomeNodePool);

    public static Permission HostVolume(string name, HostVolumeCapability capability) =>
        new(PermissionKind.HostVolume, name, (ulong)capability);

    public static Permission Operator(OperatorCapability capability) => new(PermissionKind.Operator, "", (ulong)capability);

    public static Permission Sentinel(SentinelCapability capability) => new(PermissionKind.Sentinel, "", (ulong)capability);

    public static Permission Variable(string namespaceName, string path, VariableCapability capability) =>
        new(PermissionKind.Variable, namespaceName, (ulong)capability, path);

    /// <summary>Requires a rule for variables in a rule with exactly this namespace.</summary>
    public static Permission AnyVariable(string namespaceName) => new(PermissionKind.AnyVariable, namespaceName);
}

/// <summary>The type of object that a <see cref="Permission"/> refers to.</summary>
internal enum PermissionKind : byte
{
    Management,
    AnyCaller,
    NodeRead,
    NodeWrite,
    AgentRead,
    AgentWrite,
    OperatorRead,
    OperatorWrite,
    QuotaRead,
    QuotaWrite,
    PluginList,
    PluginRead,
    Namespace,
    OneInNamespace,
    AnyOfNamespace,
    NodePool,
    SomeNodePool,
    HostVolume,
    Operator,
    Sentinel,
    Variable,
    AnyVariable,
}
