using Microsoft.Extensions.DependencyInjection;
using NomadNodes.State;

namespace NomadNodes.Agent;

internal static class AgentSetup
{
    public static IServiceCollection AddAgent(this IServiceCollection services) => services
        .AddScoped<CurrentCondition>()
        .AddScoped<ServerSet>()
        .AddScoped<AgentSelf>()
        .AddScoped<AgentSchedulers>()
        .AddScoped<AgentTargets>()
        .AddScoped<OperatorConfigurations>()
        .AddScoped<Searches>()
        .AddScoped<MetricReader>();
}
