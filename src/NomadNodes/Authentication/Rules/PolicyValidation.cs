using System.Text.RegularExpressions;
using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Authentication;

/// <summary>Validates policies. Nomad: only the first error is returned.</summary>
internal static partial class PolicyValidation
{
    /// <summary>
    /// Returns the first error, or null. Nomad: blocks with labels are checked first, then unknown and repeated keys, and then the other
    /// blocks.
    /// </summary>
    public static string? Validate(PolicyDocument document) =>
        Validate(document, BlockKind.All.Where(kind => kind.IsLabelled))
        ?? ErrorOfKeys(document)
        ?? Validate(document, BlockKind.All.Where(kind => !kind.IsLabelled));

    /// <summary>
    /// Returns the first error in the paths of variables, or null. It is no part of parsing, because stored policies and seeds with such an
    /// error must keep their other rules.
    /// </summary>
    public static string? ValidateVariablePaths(PolicyDocument document) =>
        (document.Of(BlockKind.Namespace) ?? []).Select(ErrorOfVariablePaths).FirstOrDefault(error => error is not null);

    private static string? Validate(PolicyDocument document, IEnumerable<BlockKind> kinds) =>
        kinds
            .SelectMany(kind => (document.Of(kind) ?? []).Select(block => Validate(kind, block)))
            .FirstOrDefault(error => error is not null);

    private static string? ErrorOfKeys(PolicyDocument document) =>
        document.ExtraKeys.Count == 0 ? null : "Invalid or duplicate policy keys: " + string.Join(", ", document.ExtraKeys);

    private static string? Validate(BlockKind kind, RuleBlock block)
    {
        if (kind.IsLabelled && !IsLabel(kind, block.Name))
        {
            return PolicyErrors.Name(kind, block);
        }
        // Nomad: the policy word is required for blocks without capabilities, and optional for others.
        var isMissing = block.Policy.Length == 0;
        if (isMissing ? !kind.HasCapabilities : !PolicyWords.IsPolicy(kind, block.Policy))
        {
            return PolicyErrors.Policy(kind, block);
        }

        var unknown = block.Capabilities?.Find(capability => !Capabilities.IsKnown(kind, capability));
        return unknown is null ? ErrorOfVariables(block) : PolicyErrors.Capability(kind, block, unknown);
    }

    private static string? ErrorOfVariables(RuleBlock block)
    {
        var unknown = (block.Variables ?? [])
            .SelectMany(path => path.Capabilities ?? [])
            .FirstOrDefault(one => !Capabilities.IsVariables(one));
        return unknown is null ? null : $"Invalid variable capability '{unknown}' in namespace {block.Name}";
    }

    private static string? ErrorOfVariablePaths(RuleBlock block)
    {
        if (block.Variables is [])
        {
            return $"Invalid variable policy: no variable paths in namespace {block.Name}";
        }

        // Nomad: the second text ends with a stray backtick.
        return block.Variables?.Select(path => path.PathSpec).FirstOrDefault(path => path is "" or ['/', ..]) switch
        {
            null => null,
            "" => $"Invalid missing variable path in namespace {block.Name}",
            var path => $"Invalid variable path {GoText.Quote(path)} in namespace {block.Name}: cannot start with a leading '/'`",
        };
    }

    private static bool IsLabel(BlockKind kind, string name) => (kind == BlockKind.NodePool ? PoolLabel() : Label()).IsMatch(name);

    [GeneratedRegex(@"\A[a-zA-Z0-9\-*]{1,128}\z")]
    private static partial Regex Label();

    [GeneratedRegex(@"\A[a-zA-Z0-9\-_*]{1,128}\z")]
    private static partial Regex PoolLabel();
}
