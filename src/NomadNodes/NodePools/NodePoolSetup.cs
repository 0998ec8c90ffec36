using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.NodePools;

internal static class NodePoolSetup
{
    public static IServiceCollection AddNodePools(this IServiceCollection services) => services
        .AddScoped<NodePoolReadService>()
        .AddScoped<NodePoolWriteService>();
}
