using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Http;
using NomadNodes.State;

namespace NomadNodes.Emulator.Replacements;

/// <summary>The endpoint that resets the cluster to its seed.</summary>
internal static class ResetControlEndpoints
{
    public static void MapReset(this RouteGroupBuilder control) => control.MapPost("/reset", ResetAsync).Describe(() => ResetDocs.Reset);

    private static async Task<ControlResult<IndexResponse>> ResetAsync(
        ResetBody body, ResetSeeds seeds, StateReplacer replacer, StateStore store, ClockLag lag)
    {
        var request = body.Request;
        if (seeds.ReadFor(request, body.Errors) is not { } seed || body.Errors.Count > 0)
        {
            return new ControlError(body.Errors);
        }

        var index = await replacer.ResetAsync(
            request.ToOverrides(), seed, request.ParseWaits(), request.BootstrapSecret, isSent: request.Document is not null);
        KeptToken.WarnIfUnused(store.Current, request.BootstrapSecret, body.Errors);
        lag.Warn(body.Errors);
        return new IndexResponse(index);
    }
}
