using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.ServiceDiscovery;

internal static class ServiceDiscoverySetup
{
    public static IServiceCollection AddServiceDiscovery(this IServiceCollection services) => services
        .AddScoped<ServiceDiscoveryReadService>()
        .AddScoped<ServiceDiscoveryWriteService>();
}
