using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Allocations;
using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Allocations;

/// <summary>The endpoint that creates allocations without the scheduler.</summary>
internal static class PlacementControlEndpoints
{
    public static void MapPlacements(this RouteGroupBuilder control) =>
        control.MapPut("/allocations", PlaceAsync).Describe(() => PlacementDocs.Place);

    private static async Task<ControlResult<PlacementResponse>> PlaceAsync(
        ControlBody body, DirectPlacementWriteService placements, RegionRule region)
    {
        if (AllocationsRequest.Parse(body.Bytes, region.Own, body.Errors) is not { } request)
        {
            return new ControlError(body.Errors);
        }

        var placed = await placements.PlaceAsync(request.Allocations, request.Place);
        return placed.Errors.Count > 0
            ? new ControlError(placed.Errors)
            : new PlacementResponse(placed.Index, placed.Allocations.Select(alloc => new PlacedAllocation(alloc.ID, alloc.Name)));
    }
}

internal sealed record PlacementResponse(ulong Index, IEnumerable<PlacedAllocation> Allocations);

internal sealed record PlacedAllocation(string ID, string Name);
