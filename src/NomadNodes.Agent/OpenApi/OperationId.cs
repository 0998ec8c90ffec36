namespace NomadNodes.Cli.OpenApi;

/// <summary>
/// The name of an operation, which generated clients give their method. It follows from method and path alone, so that it stays when a
/// description changes.
/// </summary>
internal static class OperationId
{
    /// <returns>
    /// <c>getNodes</c> for GET /v1/nodes, <c>putNodeDrain</c> for PUT /v1/node/{id}/drain, <c>getNodeById</c> for GET /v1/node/{id}.
    /// </returns>
    public static string Of(string method, string path)
    {
        var segments = path.Split('/', StringSplitOptions.RemoveEmptyEntries).Where(segment => segment != "v1").ToArray();
        var names = segments.Where(segment => !segment.StartsWith('{')).Select(Pascal);
        return method.ToLowerInvariant() + string.Concat(names)
            + (segments[^1].StartsWith('{') ? "By" + Pascal(segments[^1].Trim('{', '}', '*')) : "");
    }

    private static string Pascal(string segment) =>
        string.Concat(
            segment.Split('-', '_', '.').Where(word => word.Length > 0).Select(word => char.ToUpperInvariant(word[0]) + word[1..]));
}
