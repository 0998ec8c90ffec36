using System.Text;

namespace NomadNodes.Testing.Control;

/// <summary>Exports and imports the state of a cluster as a document.</summary>
internal static class StateDocuments
{
    public static async Task<ulong> ImportAsync(this ServerLink link, string document, CancellationToken cancellationToken)
    {
        var response = await link.ExchangeAsync(HttpMethod.Put, "/_emulator/state", Encoding.UTF8.GetBytes(document), cancellationToken);
        return response.Checked().Read<IndexResponse>().Index;
    }

    public static async Task<string> ExportAsync(
        this ServerLink link, string path, bool withSecrets, CancellationToken cancellationToken) =>
        (await link.SendAsync(
            HttpMethod.Get, LinkPath.WithQuery(path, ("secrets", withSecrets ? "true" : null)), null, cancellationToken)).Text;
}
