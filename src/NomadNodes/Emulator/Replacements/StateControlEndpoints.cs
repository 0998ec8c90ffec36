using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Emulator.Replacements;

/// <summary>The endpoints that export and import the state.</summary>
internal static class StateControlEndpoints
{
    public static void MapState(this RouteGroupBuilder control)
    {
        control.MapGet("/state", (HttpRequest request, StateStore store) => Export(request.Query, store.Current))
            .Describe(() => StateDocs.Export);
        control.MapPut("/state", ImportAsync).Describe(() => StateDocs.Import);
    }

    /// <summary>
    /// Responds with an exported state. Secrets are included only on request, because documents are stored in files and shared with others.
    /// </summary>
    public static IResult Export(IQueryCollection query, Snapshot state) => query["secrets"] switch
    {
        ([] or ["true" or "false"]) and var secrets =>
            TypedResults.Json(ExportedState.ToDocument(state, secrets == "true"), ModelJson.Default.StateDocument, "application/json"),
        [""] => new ControlError(["secrets: has no value. Send secrets=true or secrets=false."]),
        _ => new ControlError(["secrets: is not true or false."]),
    };

    private static async Task<ControlResult<IndexResponse>> ImportAsync(
        ControlBody body, StateStore store, StateReplacer replacer, ClockLag lag, JobLimits limits, ServerSettings settings)
    {
        if (StateDocumentReader.Read(body.Bytes, limits, body.Errors) is not { } document)
        {
            return new ControlError(body.Errors);
        }

        ExportedStateSecrets.WarnOfMissing(document, store.Current, body.Errors);
        IdleDrains.Warn(document, settings, body.Errors);
        var index = await replacer.ImportAsync(document);
        lag.Warn(body.Errors);
        return new IndexResponse(index);
    }
}
