using NomadNodes.Model;

namespace NomadNodes.Authentication;

/// <summary>
/// Replaces the words of a policy with the capabilities that they stand for. Nomad: the listed capabilities come first, then those of the
/// policy word, and then those that others imply. Duplicates are kept.
/// </summary>
internal static class PolicyExpansion
{
    public static void Expand(PolicyDocument document)
    {
        foreach (var kind in BlockKind.All.Where(kind => kind.HasCapabilities))
        {
            foreach (var block in document.Of(kind) ?? [])
            {
                Expand(kind, block);
            }
        }
    }

    private static void Expand(BlockKind kind, RuleBlock block)
    {
        var ofWord = PolicyWords.CapabilitiesOf(kind, block.Policy);
        if (ofWord.Count > 0)
        {
            block.Capabilities = [.. block.Capabilities ?? [], .. ofWord];
        }

        if (kind != BlockKind.Namespace)
        {
            return;
        }

        if (block.Capabilities is { } given)
        {
            block.Capabilities = [.. given, .. given.SelectMany(PolicyWords.ImpliedBy)];
        }

        foreach (var path in block.Variables ?? [])
        {
            Expand(path);
        }
    }

    private static void Expand(VariablePath path)
    {
        if (path.Capabilities is not { } given)
        {
            return;
        }

        if (given.Contains(PolicyWords.Deny))
        {
            path.Capabilities = [PolicyWords.Deny];
        }
        else if (given.Contains(PolicyWords.Read) && !given.Contains(PolicyWords.List))
        {
            path.Capabilities = [.. given, PolicyWords.List];
        }
    }
}
