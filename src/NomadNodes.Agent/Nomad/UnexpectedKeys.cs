using NomadNodes.Hcl;

namespace NomadNodes.Cli.Nomad;

/// <summary>Finds the names and labels in a block that its schema has no place for.</summary>
internal static class UnexpectedKeys
{
    private static readonly StringComparer AnyCase = StringComparer.OrdinalIgnoreCase;

    /// <summary>Gets them sorted, in the spelling of the file, and as often as they are one too many.</summary>
    public static List<string> Of(IReadOnlyList<HclItem> items, ConfigBlock block)
    {
        if (block.IgnoresUnknownKeys)
        {
            return [];
        }

        // Nomad: it does not matter whether a word is a name or a label. A key that the block uses allows its word once, or always.
        var used = items.Select(item => block.FindOrNull(item.Keys[0].Value)).OfType<ConfigKey>().ToList();
        var allowedOnce = used.Select(key => key.Name).ToHashSet(AnyCase);
        var allowedAlways = used.Where(key => key.MayRepeat).Select(key => key.Name).Concat(block.IgnoredKeys).ToHashSet(AnyCase);
        var unexpected = new List<string>();
        foreach (var word in items.SelectMany(item => WordsOf(item, block)))
        {
            if (!allowedAlways.Contains(word) && !allowedOnce.Remove(word))
            {
                unexpected.Add(word);
            }
        }

        unexpected.Sort(StringComparer.Ordinal);
        return unexpected;
    }

    /// <summary>Gets the name of an item, and its labels unless the schema asks for them.</summary>
    private static IEnumerable<string> WordsOf(HclItem item, ConfigBlock block)
    {
        var name = item.Keys[0].Value;
        return block.FindOrNull(name) is { Kind: ConfigKind.Labelled } ? [name] : item.Keys.Select(key => key.Value);
    }
}
