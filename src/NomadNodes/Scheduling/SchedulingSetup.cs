using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Scheduling;

internal static class SchedulingSetup
{
    public static IServiceCollection AddScheduling(this IServiceCollection services) => services
        .AddScoped<NodeEvaluations>()
        .AddScoped<EvaluationWriteService>();
}
