using NomadNodes.Filtering;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>Finds a filter that can select other nodes in a copy than in its original, because the export has redacted metadata.</summary>
internal static class RedactedMetadata
{
    /// <summary>Returns null if the filter reads no redacted value.</summary>
    /// <param name="filter">A valid filter.</param>
    /// <param name="nodes">All nodes of the cluster.</param>
    public static string? ErrorOf(string filter, IReadOnlyList<Node> nodes)
    {
        var expression = Filter.Parse(RawText.Bytes(filter));
        // The computed class is a hash of the metadata and the attributes.
        var readsClass = expression.Compares(nameof(Node.ComputedClass));
        var keys = ReadKeys(nameof(Node.Meta), node => node.Meta)
            .Union(ReadKeys(nameof(Node.Attributes), node => node.Attributes).Where(CloudMetadata.Includes))
            .Order(StringComparer.Ordinal)
            .ToList();
        return keys.Count == 0
            ? null
            : $"reads redacted metadata ({string.Join(", ", keys.Select(key => $"'{key}'"))}), so it can select other nodes than in the "
                + $"real cluster. Export the cluster with --keep {string.Join(',', keys)}, or select the nodes by other fields.";

        IEnumerable<string> ReadKeys(string field, Func<Node, IReadOnlyDictionary<string, string>?> valuesOf) => nodes
            .SelectMany(node => valuesOf(node)?.AsEnumerable() ?? [])
            .Where(entry => entry.Value == SecretNames.Redacted)
            .Select(entry => entry.Key)
            .Distinct()
            .Where(key => expression.Compares(field, key) || (readsClass && ComputedClass.DependsOn(key)));
    }
}
