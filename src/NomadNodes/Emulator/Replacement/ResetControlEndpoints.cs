using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The endpoint that resets the cluster to its seed.</summary>
internal static class ResetControlEndpoints
{
    public static void MapReset(this RouteGroupBuilder control) => control.MapPost("/reset", ResetAsync).Describe(() => ResetDocs.Reset);

    private static async Task<ControlResult<IndexResponse>> ResetAsync(
        ControlBody body, ResetSeeds seeds, StateReplacer replacer, ClockLag lag)
    {
        if (ControlBody.ParseObject(body.Bytes, body.Errors, ResetRequest.Rules) is not { } request
            || seeds.ReadSeed(request.Seed, body.Errors) is not { } seed
            || body.Errors.Count > 0)
        {
            return new ControlError(body.Errors);
        }

        var index = await replacer.ResetAsync(request.ToOverrides(), seed, request.ParseWaits());
        lag.Warn(body.Errors);
        return new IndexResponse(index);
    }
}
