using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

/// <summary>An endpoint in docs/compatibility.md or docs/node-api.md.</summary>
/// <param name="Methods">The HTTP methods, in capitals.</param>
/// <param name="Path">With <c>:id</c> where the ID goes.</param>
/// <param name="Parameters">The query parameters, apart from those of all endpoints. Null if only the API document has them.</param>
/// <param name="Status"><c>yes</c>, <c>partly</c> or <c>no</c>.</param>
internal sealed record CompatibilityRow(IReadOnlyList<string> Methods, string Path, IReadOnlyList<string>? Parameters, string Status)
{
    internal static IReadOnlyList<CompatibilityRow> All { get; } = [.. OfNodesAndPools(), .. Others()];

    /// <summary>As in <c>GET /v1/nodes</c>, one for each method.</summary>
    internal IEnumerable<string> Endpoints => Methods.Select(method => $"{method} {Path}");

    private static IEnumerable<CompatibilityRow> OfNodesAndPools() =>
        from cells in ManualTable.RowsOf("node-api.md", "| Method | Path | Parameters | Purpose |")
        let path = cells[1].Replace(":name", ":id", StringComparison.Ordinal)
        select new CompatibilityRow(cells[0].Split(", "), path, ParametersOf(cells[2]), "yes");

    private static IEnumerable<CompatibilityRow> Others() =>
        from line in CodeBlock.AllOf("docs/compatibility.md").Single(block => block.Section == "Other endpoints").Lines
        let words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        let path = Array.FindIndex(words, word => word.StartsWith('/'))
        select new CompatibilityRow(words[..path], words[path], null, words.ElementAtOrDefault(path + 1) ?? "yes");

    private static string[] ParametersOf(string cell) => cell
        .Replace("paging", "per_page, next_token, reverse", StringComparison.Ordinal)
        .Replace("`", "", StringComparison.Ordinal)
        .Split(", ", StringSplitOptions.RemoveEmptyEntries);
}
