using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Agent;

internal static class AgentSetup
{
    public static IServiceCollection AddAgent(this IServiceCollection services) => services
        .AddScoped<AgentSelf>()
        .AddScoped<AgentSchedulers>()
        .AddScoped<AgentTargets>()
        .AddScoped<OperatorConfigurations>()
        .AddScoped<Searches>()
        .AddScoped<MetricReader>();
}
