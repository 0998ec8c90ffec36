using NomadNodes.Hcl;
using NomadNodes.Model;

namespace NomadNodes.Cli.Nomad;

/// <summary>
/// Decodes a configuration file like HCL's own decoder: names are not case-sensitive, and values are converted to the right type if
/// possible. Nomad: an error in a value is reported before an unknown key.
/// </summary>
internal sealed class ConfigDecoder
{
    /// <summary>HCL's error text for the first value that is not valid.</summary>
    private string? _error;

    private string? _wrongDuration;
    private string? _unknownKeys;

    /// <summary>Decodes a file.</summary>
    /// <param name="root">The parsed file.</param>
    /// <param name="file">The name of the file for the error text.</param>
    /// <param name="error">Nomad's error text for the file, or null if it is valid.</param>
    public static ConfigTree Decode(HclObject root, string file, out string? error)
    {
        var decoder = new ConfigDecoder();
        var tree = new ConfigTree();
        decoder.DecodeBlock(ConfigSchema.Root, "root", [], root.Items, tree);
        error = decoder._error is { } wrong ? $"failed to decode HCL file {file}: {wrong}" : decoder._wrongDuration ?? decoder._unknownKeys;
        return tree;
    }

    /// <summary>Decodes a block.</summary>
    /// <param name="block">The schema of the block.</param>
    /// <param name="name">The name of the block in HCL's error texts.</param>
    /// <param name="path">The names of the surrounding blocks and of the block itself.</param>
    /// <param name="items">The items of the block.</param>
    /// <param name="into">Receives the values.</param>
    private void DecodeBlock(ConfigBlock block, string name, string[] path, IReadOnlyList<HclItem> items, ConfigTree into)
    {
        var extra = items.SelectMany(item => item.Keys).Select(key => key.Value).ToList();
        foreach (var key in block.Keys)
        {
            var named = HclItems.Named(items, key.Name);
            if (named.Count == 0)
            {
                continue;
            }

            Remove(extra, key, named);
            var (labelled, plain) = (named.Where(item => item.Keys.Count > 0).ToList(), named.Where(item => item.Keys.Count == 0));
            if (labelled.Count > 0)
            {
                Decode(key, $"{name}.{key.Name}", path, new HclObject(labelled[0].Position, labelled), into);
            }

            foreach (var item in plain)
            {
                Decode(key, $"{name}.{key.Name}", path, item.Value, into);
            }
        }

        extra.RemoveAll(key => block.IgnoredKeys.Contains(key, StringComparer.OrdinalIgnoreCase));
        if (extra.Count > 0 && !block.IgnoresUnknownKeys)
        {
            // Nomad: the text contains the name of the block before the names of the surrounding blocks.
            var place = path.Length > 0 ? string.Join('.', Enumerable.Reverse(path)) + " " : "";
            _unknownKeys ??= $"{place}unexpected keys {string.Join(", ", extra.Order(StringComparer.Ordinal))}";
        }
    }

    /// <summary>HCL: each key of the schema matches one key in the text, so a second one with the same name is unexpected.</summary>
    private static void Remove(List<string> extra, ConfigKey key, IReadOnlyList<HclItem> named)
    {
        var isName = new Predicate<string>(text => text.Equals(key.Name, StringComparison.OrdinalIgnoreCase));
        if (!key.MayRepeat)
        {
            extra.RemoveAt(extra.FindIndex(isName));
            return;
        }

        extra.RemoveAll(isName);
        if (key.Kind is ConfigKind.Labelled)
        {
            foreach (var label in named.SelectMany(item => item.Keys))
            {
                extra.Remove(label.Value);
            }
        }
    }

    private void Decode(ConfigKey key, string name, string[] path, HclNode value, ConfigTree into)
    {
        switch (key.Kind)
        {
            case ConfigKind.Block when value is HclObject block:
                DecodeBlock(key.Block!, name, [.. path, key.Name], block.Items, into.BranchOf(key.Name));
                break;
            case ConfigKind.Block:
                Fail(value, $"{name}: not an object type for struct ({value.GoType})");
                break;
            case ConfigKind.Labelled when value is HclObject blocks:
                DecodeLabelled(key, name, path, blocks.Items, into.BranchOf(key.Name));
                break;
            case ConfigKind.Map when value is HclObject map:
                DecodeMap(name, map.Items, into.BranchOf(key.Name));
                break;
            case ConfigKind.Map:
                Fail(value, $"{name}: not an object type for map ({value.GoType})");
                break;
            case ConfigKind.Texts when value is HclList list:
                var texts = list.Items.Select((item, i) => ConfigValue.Text(item, $"{name}[{i}]", ref _error)).ToList();
                into.Put(key.Name, new ConfigLeaf(string.Join(',', texts), texts.Count == 0) { Items = texts });
                break;
            case ConfigKind.Texts or ConfigKind.Labelled:
                Fail(value, $"unknown slice type: {ConfigValue.GoTypeOf(value)}");
                break;
            case ConfigKind.Any:
                break;
            default:
                into.Put(key.Name, DecodeLeaf(key, name, path, value));
                break;
        }
    }

    private ConfigLeaf DecodeLeaf(ConfigKey key, string name, string[] path, HclNode value)
    {
        var text = key.Kind switch
        {
            ConfigKind.Switch => ConfigValue.Switch(value, name, ref _error),
            ConfigKind.Number => ConfigValue.Number(value, name, ref _error),
            ConfigKind.Fraction => ConfigValue.Fraction(value, name, ref _error),
            _ => ConfigValue.Text(value, name, ref _error),
        };
        if (key.Kind is ConfigKind.Duration && text.Length > 0 && !GoDuration.TryParse(text, out _, out _))
        {
            _wrongDuration ??= $"{string.Join('.', [.. path, key.Name])} can't parse time duration {text}";
        }

        return new ConfigLeaf(text, !key.TakesZero && text is "" or "false" or "0");
    }

    /// <summary>
    /// HCL: a second label is a block inside the block. Without a label, each item between the braces is a separate block.
    /// </summary>
    private void DecodeLabelled(ConfigKey key, string name, string[] path, IReadOnlyList<HclItem> items, ConfigTree into)
    {
        foreach (var item in items)
        {
            var inner = item switch
            {
                { Keys.Count: > 1 } => new List<HclItem> { new([.. item.Keys.Skip(1)], item.Value) },
                { Value: HclObject block } => block.Items,
                _ => new List<HclItem> { item },
            };
            DecodeBlock(key.Block!, $"{name}[0]", [.. path, key.Name], inner, into.BranchOf(item.Keys[0].Value));
        }
    }

    private void DecodeMap(string name, IReadOnlyList<HclItem> items, ConfigTree into)
    {
        foreach (var item in items)
        {
            var key = item.Keys[0].Value;
            var value = item.Keys.Count == 1 ? item.Value : new HclObject(item.Position, [new HclItem([.. item.Keys.Skip(1)], item.Value)]);
            // Values of a map are not merged. The last one replaces the others.
            into.Put(key, new ConfigLeaf(ConfigValue.Text(value, $"{name}.{key}", ref _error), IsZero: false));
        }
    }

    private void Fail(HclNode node, string what) => _error ??= $"At {ConfigValue.PositionOf(node)}: {what}";
}
