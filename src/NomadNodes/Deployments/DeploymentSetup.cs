using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Deployments;

internal static class DeploymentSetup
{
    public static IServiceCollection AddDeployments(this IServiceCollection services) => services
        .AddScoped<DeploymentReadService>()
        .AddScoped<DeploymentWriteService>()
        .AddScoped<DeploymentActions>()
        .AddScoped<DeploymentHealth>();
}
