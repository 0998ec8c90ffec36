using System.Text.RegularExpressions;
using NomadNodes.Filtering;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Rehearsals;

/// <summary>Finds a filter that can select other nodes in a copy than in its original, because the export has redacted metadata.</summary>
internal static partial class RedactedMetadata
{
    /// <summary>Returns null if the filter reads no redacted value.</summary>
    /// <param name="filter">A valid filter.</param>
    /// <param name="nodes">All nodes of the cluster.</param>
    public static string? ErrorOf(string filter, IEnumerable<Node> nodes)
    {
        var expression = Filter.Parse(RawText.Bytes(filter));
        // The computed class is a hash of the metadata.
        var readsClass = expression.Compares(nameof(Node.ComputedClass));
        var keys = nodes
            .SelectMany(node => node.Meta?.AsEnumerable() ?? [])
            .Where(entry => Replacement().IsMatch(entry.Value))
            .Select(entry => entry.Key)
            .Distinct()
            .Where(key => expression.Compares(nameof(Node.Meta), key) || (readsClass && ComputedClass.DependsOn(key)))
            .Order(StringComparer.Ordinal)
            .ToList();
        return keys.Count == 0
            ? null
            : $"reads redacted metadata ({string.Join(", ", keys.Select(key => $"'{key}'"))}), so it can select other nodes than in the "
                + "real cluster. Export the cluster with --keep-values, or select the nodes by other fields.";
    }

    // An export replaces a whole value, or a part such as the password of a URL.
    [GeneratedRegex(@"\b" + SecretNames.Redacted + @"\b")]
    private static partial Regex Replacement();
}
