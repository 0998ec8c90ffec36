using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Variables;

internal static class VariableSetup
{
    public static IServiceCollection AddVariables(this IServiceCollection services) => services
        .AddScoped<VariableReadService>()
        .AddScoped<VariableWriteService>();
}
