using System.Diagnostics.CodeAnalysis;
using NomadNodes.Hcl;
using NomadNodes.Model;

namespace NomadNodes.Cli.Nomad;

/// <summary>
/// Fills a <see cref="ConfigTree"/> from the HCL of one file. It looks only for what <see cref="ConfigSchema"/> names, so the schema limits
/// the depth of its calls, and the file does not.
/// </summary>
internal sealed class ConfigReader
{
    private string? _durationError;
    private string? _keyError;

    private ConfigReader()
    {
    }

    /// <summary>
    /// Reads a file. Nomad: of several mistakes, it reports a wrong type before a wrong duration, and that before an unexpected key.
    /// </summary>
    /// <param name="file">The name of the file in error texts.</param>
    public static bool TryRead(HclObject root, string file, out ConfigTree tree, [NotNullWhen(false)] out string? error)
    {
        var reader = new ConfigReader();
        tree = new ConfigTree();
        try
        {
            reader.ReadBlock(root.Items, ConfigSchema.Root, ConfigPath.Root, tree);
            error = reader._durationError ?? reader._keyError;
        }
        catch (ConfigTypeException exception)
        {
            error = $"failed to decode HCL file {file}: {exception.Message}";
        }

        return error is null;
    }

    private void ReadBlock(IReadOnlyList<HclItem> items, ConfigBlock block, ConfigPath path, ConfigTree tree)
    {
        var itemsByName = items.ToLookup(item => item.Keys[0].Value, StringComparer.OrdinalIgnoreCase);
        foreach (var key in block.Keys.Where(key => itemsByName.Contains(key.Name)))
        {
            foreach (var value in ValuesOf(itemsByName[key.Name]))
            {
                ReadValue(value, key, path.Append(key), tree);
            }
        }

        if (_keyError is null && UnexpectedKeys.Of(items, block) is [_, ..] unexpected)
        {
            _keyError = $"{path.InsideOut} unexpected keys {string.Join(", ", unexpected)}".TrimStart();
        }
    }

    private void ReadValue(HclNode value, ConfigKey key, ConfigPath path, ConfigTree tree)
    {
        switch (key.Kind)
        {
            case ConfigKind.Block:
                ReadBlock(ConfigTypes.ToBlock(value, path), key.Block!, path, tree.BranchOf(key.Name));
                break;
            case ConfigKind.Labelled:
                ReadLabelled(ConfigTypes.ToLabelledBlocks(value), key.Block!, path, tree.BranchOf(key.Name));
                break;
            case ConfigKind.Map:
                ReadMap(ConfigTypes.ToMap(value, path), path, tree.BranchOf(key.Name));
                break;
            default:
                var leaf = ConfigTypes.ToLeaf(value, key, path);
                if (key.Kind is ConfigKind.Duration && leaf.Text.Length > 0 && !GoDuration.TryParse(leaf.Text, out _, out _))
                {
                    _durationError ??= $"{path.Dotted} can't parse time duration {leaf.Text}";
                }

                tree.Put(key.Name, leaf);
                break;
        }
    }

    private void ReadLabelled(IReadOnlyList<HclItem> items, ConfigBlock block, ConfigPath path, ConfigTree tree)
    {
        foreach (var item in items)
        {
            // Nomad: in host_volume { path = "/a" }, the name "path" is both the label and a key of the block.
            var content = ValueOf(item) is HclObject body ? body.Items : [item];
            ReadBlock(content, block, path, tree.BranchOf(item.Keys[0].Value));
        }
    }

    private static void ReadMap(IReadOnlyList<HclItem> items, ConfigPath path, ConfigTree tree)
    {
        foreach (var item in items)
        {
            var name = item.Keys[0].Value;
            tree.Put(name, new ConfigLeaf(ConfigTypes.ToText(ValueOf(item), $"{path.FromRoot}.{name}"), IsZero: false));
        }
    }

    /// <summary>
    /// Gets the values of the items with one name. Nomad: all items with labels form one block, which items without labels override.
    /// </summary>
    private static List<HclNode> ValuesOf(IEnumerable<HclItem> items)
    {
        var values = items.Where(item => item.Keys.Count == 1).Select(item => item.Value).ToList();
        var labelled = items.Where(item => item.Keys.Count > 1).Select(WithoutName).ToList();
        if (labelled.Count > 0)
        {
            values.Insert(0, new HclObject(labelled[0].Position, labelled));
        }

        return values;
    }

    /// <summary>Gets the value of an item's name. A label opens a block: <c>a "b" { }</c> is <c>a { b { } }</c>.</summary>
    private static HclNode ValueOf(HclItem item) =>
        item.Keys.Count == 1 ? item.Value : new HclObject(item.Keys[1].Position, [WithoutName(item)]);

    private static HclItem WithoutName(HclItem item) => item with { Keys = [.. item.Keys.Skip(1)] };
}
