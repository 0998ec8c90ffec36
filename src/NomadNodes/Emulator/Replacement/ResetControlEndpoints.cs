using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The endpoint that resets the cluster to its seed.</summary>
internal static class ResetControlEndpoints
{
    public static void MapReset(this RouteGroupBuilder control) => control.MapPost("/reset", ResetAsync).Describe(() => ResetDocs.Reset);

    private static async Task<ControlResult<IndexResponse>> ResetAsync(ControlBody body, ResetSeeds seeds, StateReplacer replacer) =>
        ControlBody.ParseObject(body.Bytes, body.Errors, ResetRequest.Rules) is { } request
            && seeds.ReadSeed(request.Seed, body.Errors) is { } seed
            && body.Errors.Count == 0
            ? new IndexResponse(await replacer.ResetAsync(request.ToOverrides(), seed, request.ParseWaits()))
            : new ControlError(body.Errors);
}
