using NomadNodes.Model;

namespace NomadNodes.Authentication;

/// <summary>The blocks of a policy in their original order.</summary>
/// <param name="Raw">The text of the policy.</param>
internal sealed record PolicyDocument(string Raw)
{
    private readonly Dictionary<BlockKind, List<RuleBlock>> _blocks = [];

    public bool IsEmpty => _blocks.Count == 0;

    /// <summary>Gets the top-level keys that are unknown or occur too often.</summary>
    public IReadOnlyList<string> ExtraKeys { get; init; } = [];

    /// <summary>Gets the blocks of a type, or null if there are none.</summary>
    public IReadOnlyList<RuleBlock>? Of(BlockKind kind) => _blocks.GetValueOrDefault(kind);

    /// <summary>Gets the block of a type that can occur only once, or null.</summary>
    public RuleBlock? OneOf(BlockKind kind) => Of(kind)?[0];

    public void Add(BlockKind kind, RuleBlock block)
    {
        if (!_blocks.TryGetValue(kind, out var blocks))
        {
            _blocks.Add(kind, blocks = []);
        }

        blocks.Add(block);
    }
}

/// <summary>A block of a policy. After <see cref="PolicyExpansion"/>, it contains all capabilities that its words stand for.</summary>
internal sealed class RuleBlock
{
    /// <summary>Gets or sets the label. It is empty for types of blocks without a label.</summary>
    public string Name { get; set; } = "";

    /// <summary>Gets or sets the policy word. It can be empty if there are capabilities.</summary>
    public string Policy { get; set; } = "";

    /// <summary>Gets or sets the listed capabilities, or null.</summary>
    public List<string>? Capabilities { get; set; }

    /// <summary>Gets or sets the rules for variables of a namespace, or null.</summary>
    public List<VariablePath>? Variables { get; set; }
}

/// <summary>A rule for the variables below a path.</summary>
internal sealed class VariablePath
{
    /// <summary>Gets or sets the path, which can contain wildcards.</summary>
    public string PathSpec { get; set; } = "";

    public List<string>? Capabilities { get; set; }
}
