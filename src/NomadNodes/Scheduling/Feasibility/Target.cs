using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Resolves the operand of a constraint, an affinity or a spread, which is a literal or refers to a value of the node.</summary>
internal static class Target
{
    private const string Attribute = "${attr.";
    private const string Meta = "${meta.";

    /// <summary>Returns null if the node does not have the value. Nomad: a text that does not begin with <c>${</c> is a literal.</summary>
    internal static string? Resolve(string target, Node node)
    {
        if (!target.StartsWith("${", StringComparison.Ordinal))
        {
            return target;
        }

        if (!target.EndsWith('}'))
        {
            return null;
        }

        if (target.StartsWith(Attribute, StringComparison.Ordinal))
        {
            return node.Attributes?.GetValueOrDefault(target[Attribute.Length..^1]);
        }

        if (target.StartsWith(Meta, StringComparison.Ordinal))
        {
            return node.Meta?.GetValueOrDefault(target[Meta.Length..^1]);
        }

        return target switch
        {
            "${node.unique.id}" => node.ID,
            "${node.unique.name}" => node.Name,
            "${node.datacenter}" => node.Datacenter,
            "${node.class}" => node.NodeClass,
            "${node.pool}" => node.NodePool,
            _ => null,
        };
    }

    /// <summary>Gets whether the value can differ between nodes of the same computed class.</summary>
    internal static bool IsUnique(string target) =>
        target.StartsWith("${node.unique.", StringComparison.Ordinal)
        || target.StartsWith("${attr.unique.", StringComparison.Ordinal)
        || target.StartsWith("${meta.unique.", StringComparison.Ordinal);
}
