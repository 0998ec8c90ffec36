using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Namespaces;

internal static class NamespaceSetup
{
    public static IServiceCollection AddNamespaces(this IServiceCollection services) => services
        .AddScoped<NamespaceReadService>()
        .AddScoped<NamespaceWriteService>();
}
