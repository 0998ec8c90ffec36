using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>The endpoints that export and import the state.</summary>
internal static class StateControl
{
    public static void MapState(this RouteGroupBuilder control)
    {
        control.MapGet("/state", (HttpRequest request, ClusterStates states) => Export(request.Query, states.Export))
            .Describe(() => StateDocs.Export);
        control.MapPut("/state", ImportAsync).Describe(() => StateDocs.Import);
    }

    /// <summary>
    /// Responds with an exported state. Secrets are included only on request, because documents are stored in files and shared with others.
    /// </summary>
    public static IResult Export(IQueryCollection query, Func<bool, StateDocument> export) => query["secrets"].ToString() switch
    {
        ("" or "true" or "false") and var secrets =>
            TypedResults.Json(export(secrets == "true"), ModelJson.Default.StateDocument, "application/json"),
        _ => new ControlError(["secrets: is not true or false."]),
    };

    private static async Task<ControlResult<IndexResponse>> ImportAsync(ControlBody body, ClusterStates states) =>
        StateDocumentReader.Read(body.Bytes, body.Errors) is { } document
            ? new IndexResponse(await states.ImportAsync(document))
            : new ControlError(body.Errors);
}
