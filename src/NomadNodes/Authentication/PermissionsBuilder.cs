using NomadNodes.Model;

namespace NomadNodes.Authentication;

/// <summary>
/// Compiles policies to permissions. Nomad: rules with the same label in different policies are combined into one rule with all
/// capabilities.
/// </summary>
internal sealed class PermissionsBuilder
{
    private readonly Dictionary<BlockKind, Dictionary<string, Grant>> _grants = [];
    private readonly Dictionary<(string Namespace, string Path), Grant> _variables = [];
    private readonly Dictionary<BlockKind, AccessLevel> _levels = [];

    public static Permissions Build(IEnumerable<PolicyDocument> policies)
    {
        var builder = new PermissionsBuilder();
        foreach (var policy in policies)
        {
            builder.Add(policy);
        }

        return builder.Build();
    }

    private void Add(PolicyDocument policy)
    {
        foreach (var kind in BlockKind.All)
        {
            foreach (var block in policy.Of(kind) ?? [])
            {
                Add(kind, block);
            }
        }
    }

    private void Add(BlockKind kind, RuleBlock block)
    {
        if (kind.HasCapabilities)
        {
            GrantOf(GrantsOf(kind), block.Name).Add(Capabilities.BitsOf(kind, block.Capabilities));
        }

        if (!kind.IsLabelled && LevelOf(block.Policy) is var level && level > _levels.GetValueOrDefault(kind))
        {
            _levels[kind] = level;
        }

        foreach (var path in block.Variables ?? [])
        {
            // Nomad: unlike in other blocks, "deny" does not remove what another rule with the same labels grants.
            var granted = Capabilities.BitsOfVariables(path.Capabilities) & ~(ulong)VariableCapability.Deny;
            GrantOf(_variables, (block.Name, path.PathSpec)).Add(granted);
        }
    }

    private Permissions Build()
    {
        return new Permissions
        {
            Agent = _levels.GetValueOrDefault(BlockKind.Agent),
            Node = _levels.GetValueOrDefault(BlockKind.Node),
            Operator = _levels.GetValueOrDefault(BlockKind.Operator),
            Quota = _levels.GetValueOrDefault(BlockKind.Quota),
            Plugin = _levels.GetValueOrDefault(BlockKind.Plugin),
            OperatorGrant = GrantOf(GrantsOf(BlockKind.Operator), ""),
            SentinelGrant = GrantOf(GrantsOf(BlockKind.Sentinel), ""),
            Namespaces = new(GrantsOf(BlockKind.Namespace)),
            NodePools = new(GrantsOf(BlockKind.NodePool)),
            HostVolumes = new(GrantsOf(BlockKind.HostVolume)),
            Variables = new(_variables),
        };
    }

    // Nomad: "scale" has an effect only for namespaces.
    private static AccessLevel LevelOf(string word) => word switch
    {
        PolicyWords.List => AccessLevel.List,
        PolicyWords.Read => AccessLevel.Read,
        PolicyWords.Write => AccessLevel.Write,
        PolicyWords.Deny => AccessLevel.Deny,
        _ => AccessLevel.None,
    };

    private static Grant GrantOf<TLabel>(Dictionary<TLabel, Grant> grants, TLabel label)
        where TLabel : notnull
    {
        if (!grants.TryGetValue(label, out var grant))
        {
            grants.Add(label, grant = new Grant());
        }

        return grant;
    }

    private Dictionary<string, Grant> GrantsOf(BlockKind kind)
    {
        if (!_grants.TryGetValue(kind, out var grants))
        {
            _grants.Add(kind, grants = new(StringComparer.Ordinal));
        }

        return grants;
    }
}
