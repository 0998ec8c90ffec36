using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Nodes;

internal static class NodeSetup
{
    public static IServiceCollection AddNodes(this IServiceCollection services) => services
        .AddScoped<NodeReadService>()
        .AddScoped<NodeWriteService>()
        .AddScoped<NodeAgentStates>()
        .AddScoped<NodeStatusWriteService>()
        .AddScoped<Machines>()
        .AddScoped<NodeRegistrar>()
        .AddScoped<NodeAgents>()
        .AddScoped<NodeDrivers>()
        .AddScoped<NodeClientFinder>()
        .AddScoped<MachineFacts>()
        .AddScoped<NodeLoad>()
        .AddScoped<HostStats>()
        .AddScoped<AllocationStats>()
        .AddScoped<NodeMetadata>()
        .AddScoped<NodeTokens>()
        .AddScoped<SigningKey>();
}
