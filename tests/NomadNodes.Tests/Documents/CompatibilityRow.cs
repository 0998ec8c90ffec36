namespace NomadNodes.Tests.Documents;

/// <summary>An endpoint in docs/compatibility.md.</summary>
/// <param name="Methods">The HTTP methods, in capitals.</param>
/// <param name="Path">With <c>:id</c> where the ID goes.</param>
/// <param name="Parameters">The query parameters, apart from those of all endpoints.</param>
/// <param name="Status"><c>yes</c>, <c>partly</c> or <c>no</c>, and a note after a colon.</param>
internal sealed record CompatibilityRow(IReadOnlyList<string> Methods, string Path, IReadOnlyList<string> Parameters, string Status)
{
    internal static IReadOnlyList<CompatibilityRow> All { get; } = [..
        ManualTable.RowsOf("compatibility.md", "| Method | Path | Parameters | Status |")
            .Select(cells => new CompatibilityRow(cells[0].Split(", "), cells[1], ParametersOf(cells[2]), cells[3]))];

    /// <summary>As in <c>GET /v1/nodes</c>, one for each method.</summary>
    internal IEnumerable<string> Endpoints => Methods.Select(method => $"{method} {Path}");

    private static string[] ParametersOf(string cell) => cell
        .Replace("paging", "per_page, next_token, reverse", StringComparison.Ordinal)
        .Replace("`", "", StringComparison.Ordinal)
        .Split(", ", StringSplitOptions.RemoveEmptyEntries);
}
