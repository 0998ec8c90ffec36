using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Allocations;

internal static class AllocationSetup
{
    public static IServiceCollection AddAllocations(this IServiceCollection services) => services
        .AddScoped<AllocationReadService>()
        .AddScoped<AllocationStops>()
        .AddScoped<ClientWriteService>()
        .AddScoped<DirectPlacementWriteService>();
}
