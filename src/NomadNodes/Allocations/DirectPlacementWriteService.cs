using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Allocations;

/// <summary>Creates allocations without the scheduler, which considers them at the next evaluation of their job.</summary>
internal sealed class DirectPlacementWriteService(StateStore store, Func<Guid> newId, SimulationSettings settings)
{
    /// <summary>Creates either all allocations or none.</summary>
    /// <param name="requests">The requests. Without any, nothing is written.</param>
    /// <param name="place">The name of the list in error messages. It is empty for a single request.</param>
    public Task<PlacedAllocations> PlaceAsync(IReadOnlyList<RequestedAllocation> requests, string place) => store.WriteAsync(write =>
    {
        if (requests.Count == 0)
        {
            return new PlacedAllocations(write.Index, [], []);
        }

        List<string> errors =
            [.. RequestedAllocationRules.Validate(requests, ExistingRecords.Of(write), place), .. ValidateJob(write, requests, place)];
        return errors.Count > 0
            ? new PlacedAllocations(0, [], errors)
            : new PlacedAllocations(write.Index + 1, new DirectPlacement(write, newId, settings.MaxKillTimeout).Place(requests), []);
    });

    private static IEnumerable<string> ValidateJob(WriteTransaction write, IReadOnlyList<RequestedAllocation> requests, string place)
    {
        for (var i = 0; i < requests.Count; i++)
        {
            if (requests[i].Job is not { } job)
            {
                continue;
            }

            foreach (var error in JobRegistrationRules.ValidateStructure(write, job))
            {
                yield return (place.Length == 0 ? "" : $"{place}[{i}].") + $"Job: {error}";
            }
        }
    }
}

/// <param name="Index">The index of the write, or 0 if there are errors.</param>
/// <param name="Allocations">The stored allocations in the order of the requests.</param>
/// <param name="Errors">The validation errors. If there are any, there are no allocations.</param>
internal sealed record PlacedAllocations(ulong Index, IReadOnlyList<Allocation> Allocations, IReadOnlyList<string> Errors);
