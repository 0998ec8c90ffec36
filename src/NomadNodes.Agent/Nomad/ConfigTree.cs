using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using NomadNodes.Model;

namespace NomadNodes.Cli.Nomad;

/// <summary>
/// The values of a configuration, in nested blocks with the names of <see cref="ConfigSchema"/>. If a value occurs twice, the later one is
/// used. Nomad: values are merged one by one, and zero values count as missing. A file can therefore not disable what an earlier file or
/// <c>-dev</c> has enabled.
/// </summary>
internal sealed class ConfigTree
{
    private readonly Dictionary<string, ConfigLeaf> _leaves = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ConfigTree> _branches = new(StringComparer.Ordinal);

    /// <summary>Gets the values of this block, including zero values.</summary>
    public IReadOnlyDictionary<string, ConfigLeaf> Leaves => _leaves;

    /// <summary>Gets the blocks inside this block, by name or label.</summary>
    public IReadOnlyDictionary<string, ConfigTree> Branches => _branches;

    /// <summary>Adds the values of a later file or flag.</summary>
    public void Merge(ConfigTree later)
    {
        foreach (var (name, leaf) in later._leaves)
        {
            Put(name, leaf);
        }

        foreach (var (name, branch) in later._branches)
        {
            BranchOf(name).Merge(branch);
        }
    }

    public void Set(string value, params ReadOnlySpan<string> path)
    {
        var tree = this;
        foreach (var name in path[..^1])
        {
            tree = tree.BranchOf(name);
        }

        tree.Put(path[^1], new ConfigLeaf(value, value.Length == 0));
    }

    public void Put(string name, ConfigLeaf leaf)
    {
        if (!leaf.IsZero || !_leaves.ContainsKey(name))
        {
            _leaves[name] = leaf;
        }
    }

    /// <summary>Gets the block with a name or label. It is created if it does not exist.</summary>
    public ConfigTree BranchOf(string name) => _branches.TryGetValue(name, out var branch) ? branch : _branches[name] = new ConfigTree();

    /// <summary>Gets a value, or null if it is missing.</summary>
    public string? Text(params ReadOnlySpan<string> path) =>
        TryFind(path[..^1], out var tree) && tree._leaves.TryGetValue(path[^1], out var leaf) && !leaf.IsZero ? leaf.Text : null;

    /// <summary>Gets a boolean. Nomad: 1 and t also stand for true.</summary>
    public bool IsOn(params ReadOnlySpan<string> path) => GoBool.TryParse(Text(path) ?? "", out var isOn, out _) && isOn;

    /// <summary>Gets a number, or null if it is missing.</summary>
    public long? NumberOrNull(params ReadOnlySpan<string> path) =>
        Text(path) is { } text ? long.Parse(text, CultureInfo.InvariantCulture) : null;

    /// <summary>Returns false if no part of the block has a value.</summary>
    public bool TryFind(ReadOnlySpan<string> path, [NotNullWhen(true)] out ConfigTree? tree)
    {
        tree = this;
        foreach (var name in path)
        {
            if (!tree._branches.TryGetValue(name, out tree))
            {
                return false;
            }
        }

        return true;
    }
}

/// <summary>A value in a configuration.</summary>
/// <param name="Text">
/// The text of the value: decimal for a number, <c>true</c> or <c>false</c> for a boolean, and separated by commas for a list.
/// </param>
/// <param name="IsZero">Nomad: false, 0 and the empty text count as missing and do not replace an earlier value.</param>
internal sealed record ConfigLeaf(string Text, bool IsZero)
{
    /// <summary>Gets the elements of a list, or null for other values.</summary>
    public IReadOnlyList<string>? Items { get; init; }
}
