using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The endpoint that sets the size of the fleet.</summary>
internal static class FleetControlEndpoints
{
    public static void MapFleet(this RouteGroupBuilder control) =>
        control.MapPost("/nodes/scale", ScaleAsync).Describe(() => FleetDocs.Scale);

    private static async Task<ControlResult<FleetChange>> ScaleAsync(ControlBody<ScaleRequest> body, Fleet fleet) =>
        (await fleet.ScaleAsync(body.Value.Plan)).ToResult(change => change);
}
