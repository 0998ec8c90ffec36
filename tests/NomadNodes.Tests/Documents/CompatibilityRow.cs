using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Documents;

/// <summary>An endpoint in docs/compatibility.md or docs/node-api.md.</summary>
/// <param name="Methods">The HTTP methods, in capitals.</param>
/// <param name="Path">With <c>:id</c> where the ID goes.</param>
/// <param name="Parameters">The query parameters, apart from those of all endpoints. Null if only the API document has them.</param>
/// <param name="Status"><c>yes</c>, <c>partly</c> or <c>no</c>, and a note after a colon.</param>
internal sealed record CompatibilityRow(IReadOnlyList<string> Methods, string Path, IReadOnlyList<string>? Parameters, string Status)
{
    private const string Page = "compatibility.md";

    internal static IReadOnlyList<CompatibilityRow> All { get; } = [.. OfNodesAndPools(), .. WithNotes(), .. WithoutNotes()];

    /// <summary>As in <c>GET /v1/nodes</c>, one for each method.</summary>
    internal IEnumerable<string> Endpoints => Methods.Select(method => $"{method} {Path}");

    private static IEnumerable<CompatibilityRow> OfNodesAndPools() =>
        from cells in ManualTable.RowsOf("node-api.md", "| Method | Path | Parameters | Purpose |")
        let path = cells[1].Replace(":name", ":id", StringComparison.Ordinal)
        select new CompatibilityRow(cells[0].Split(", "), path, ParametersOf(cells[2]), "yes");

    private static IEnumerable<CompatibilityRow> WithNotes() =>
        from cells in ManualTable.RowsOf(Page, "| Method | Paths | Status |")
        from path in cells[1].Split(", ")
        select new CompatibilityRow(cells[0].Split(", "), path, null, cells[2]);

    private static IEnumerable<CompatibilityRow> WithoutNotes() => CodeBlock.AllOf($"docs/{Page}")
        .Single(block => block.Section == "Other endpoints as on a real server")
        .Lines
        .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .Select(words => new CompatibilityRow(words[..^1], words[^1], null, "yes"));

    private static string[] ParametersOf(string cell) => cell
        .Replace("paging", "per_page, next_token, reverse", StringComparison.Ordinal)
        .Replace("`", "", StringComparison.Ordinal)
        .Split(", ", StringSplitOptions.RemoveEmptyEntries);
}
