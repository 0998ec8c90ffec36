using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Evaluations;

internal static class EvaluationSetup
{
    public static IServiceCollection AddEvaluations(this IServiceCollection services) => services
        .AddScoped<EvaluationReadService>()
        .AddScoped<EvaluationDeletes>();
}
