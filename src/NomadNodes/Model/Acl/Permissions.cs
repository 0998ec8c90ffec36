namespace NomadNodes.Model;

/// <summary>The compiled permissions of a caller. They are immutable. A check needs one lookup.</summary>
internal sealed class Permissions
{
    private const ulong NoCapabilities = 0;

    private readonly bool _isManagement;

    private Permissions(bool isManagement) => _isManagement = isManagement;

    public Permissions()
    {
    }

    /// <summary>Gets the permissions of a management token, which allow everything.</summary>
    public static Permissions Management { get; } = new(isManagement: true);

    public static Permissions None { get; } = new();

    /// <summary>Gets the permissions of a node's secret. Nomad: it can read nodes and agents.</summary>
    public static Permissions OfNode { get; } = new() { Node = AccessLevel.Read, Agent = AccessLevel.Read };

    public AccessLevel Agent { get; init; }

    public AccessLevel Node { get; init; }

    public AccessLevel Operator { get; init; }

    public AccessLevel Quota { get; init; }

    public AccessLevel Plugin { get; init; }

    public Grant OperatorGrant { get; init; } = new();

    public Grant SentinelGrant { get; init; } = new();

    public LabelledRules<Grant> Namespaces { get; init; } = LabelledRules<Grant>.None;

    public LabelledRules<Grant> NodePools { get; init; } = LabelledRules<Grant>.None;

    public LabelledRules<Grant> HostVolumes { get; init; } = LabelledRules<Grant>.None;

    public VariableGrants Variables { get; init; } = new([]);

    public bool IsManagement => _isManagement;

    public bool Allow(in Permission permission) => _isManagement || permission.Kind switch
    {
        PermissionKind.AnyCaller => true,
        PermissionKind.NodeRead => Reads(Node),
        PermissionKind.NodeWrite => Node is AccessLevel.Write,
        PermissionKind.AgentRead => Reads(Agent),
        PermissionKind.AgentWrite => Agent is AccessLevel.Write,
        PermissionKind.OperatorRead => Reads(Operator),
        PermissionKind.OperatorWrite => Operator is AccessLevel.Write,
        PermissionKind.QuotaRead => Reads(Quota),
        PermissionKind.QuotaWrite => Quota is AccessLevel.Write,
        // Nomad: a policy can contain "write" for plugins, but it grants nothing.
        PermissionKind.PluginList => Plugin is AccessLevel.List or AccessLevel.Read,
        PermissionKind.PluginRead => Plugin is AccessLevel.Read,
        PermissionKind.Operator => OperatorGrant.Has(permission.Bits),
        PermissionKind.Sentinel => SentinelGrant.Has(permission.Bits),
        _ => AllowByLabel(permission),
    };

    private static bool Reads(AccessLevel level) => level is AccessLevel.Read or AccessLevel.Write;

    private bool AllowByLabel(in Permission permission) => permission.Kind switch
    {
        PermissionKind.Namespace when permission.Name == Permission.AllNamespaces => HasAny(Namespaces, permission.Bits),
        PermissionKind.Namespace => Namespaces.Find(permission.Name)?.Has(permission.Bits) == true,
        PermissionKind.OneInNamespace when permission.Name == Permission.AllNamespaces => HasAnyOneOf(Namespaces, permission.Bits),
        PermissionKind.OneInNamespace => Namespaces.Find(permission.Name)?.HasOneOf(permission.Bits) == true,
        PermissionKind.AnyOfNamespace when permission.Name == Permission.AllNamespaces =>
            Namespaces.Any(static grant => grant.Capabilities != NoCapabilities),
        PermissionKind.AnyOfNamespace => Namespaces.Find(permission.Name) is { Capabilities: not NoCapabilities },
        PermissionKind.NodePool => NodePools.Find(permission.Name)?.Has(permission.Bits) == true,
        PermissionKind.SomeNodePool => NodePools.Any(static grant => !grant.IsDenied),
        PermissionKind.HostVolume => HostVolumes.Find(permission.Name)?.Has(permission.Bits) == true,
        PermissionKind.Variable => Variables.Find(permission.Name, permission.Path)?.Has(permission.Bits) == true,
        PermissionKind.AnyVariable when permission.Name == Permission.AllNamespaces => Variables.NamespaceLabels.Count > 0,
        PermissionKind.AnyVariable => Variables.NamespaceLabels.Contains(permission.Name),
        _ => false,
    };

    private static bool HasAny(LabelledRules<Grant> rules, ulong bits) => rules.Any(grant => grant.Has(bits));

    private static bool HasAnyOneOf(LabelledRules<Grant> rules, ulong bits) => rules.Any(grant => grant.HasOneOf(bits));
}

/// <summary>
/// The access that policies grant to cluster-wide objects. Nomad: if several policies apply, the highest of these values is used.
/// </summary>
internal enum AccessLevel
{
    None,
    List,
    Read,
    Write,
    Deny,
}

/// <summary>The capabilities that one label grants over all policies. Nomad: "deny" in any policy removes all other capabilities.</summary>
internal sealed class Grant
{
    private const ulong Deny = 1ul << 63;

    /// <summary>Gets the bits of the capabilities. It is 0 if the access is denied.</summary>
    public ulong Capabilities { get; private set; }

    public bool IsDenied { get; private set; }

    public bool Has(ulong capability) => (Capabilities & capability) == capability;

    public bool HasOneOf(ulong capabilities) => (Capabilities & capabilities) != 0;

    public void Add(ulong capabilities)
    {
        IsDenied |= (capabilities & Deny) != 0;
        Capabilities = IsDenied ? 0 : Capabilities | capabilities;
    }
}
