using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Authentication;

/// <summary>The errors of policy validation. Nomad: most texts contain the block as Go prints it.</summary>
internal static class PolicyErrors
{
    public static string Name(BlockKind kind, RuleBlock block) => kind == BlockKind.NodePool
        ? $"Invalid node pool name '{block.Name}'"
        : $"Invalid {Spoken(kind)} name: {StructText(kind, block)}";

    public static string Policy(BlockKind kind, RuleBlock block) => kind == BlockKind.NodePool
        ? $"Invalid node pool policy '{block.Policy}' for '{block.Name}'"
        : $"Invalid {Spoken(kind)} policy: {StructText(kind, block)}";

    public static string Capability(BlockKind kind, RuleBlock block, string capability)
    {
        var said = $"Invalid {Spoken(kind)} capability '{capability}'";
        if (kind == BlockKind.NodePool)
        {
            return $"{said} for '{block.Name}'";
        }

        return kind.IsLabelled ? $"{said}: {StructText(kind, block)}" : said;
    }

    private static string Spoken(BlockKind kind) => kind.Key.Replace('_', ' ');

    private static string StructText(BlockKind kind, RuleBlock block)
    {
        var members = new List<string>();
        if (kind.IsLabelled)
        {
            members.Add("Name:" + GoText.Quote(block.Name));
        }

        members.Add("Policy:" + GoText.Quote(block.Policy));
        if (kind.HasCapabilities)
        {
            members.Add("Capabilities:" + StructText(block.Capabilities));
        }
        // Go prints the memory address of the struct, which is different each time, so any address is correct.
        if (kind == BlockKind.Namespace)
        {
            members.Add($"Variables:(*acl.VariablesPolicy)({(block.Variables is null ? "nil" : "0xc000010000")})");
        }

        return $"&acl.{kind.GoType}{{{string.Join(", ", members)}}}";
    }

    private static string StructText(List<string>? texts) =>
        texts is null ? "[]string(nil)" : $"[]string{{{string.Join(", ", texts.Select(text => GoText.Quote(text)))}}}";
}
