using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Http;

internal static class HttpSetup
{
    public static IServiceCollection AddNomadHttp(this IServiceCollection services) => services
        .AddGoRouting()
        .AddScoped<RegionRule>()
        .AddScoped<Access>()
        .AddScoped<RequestCounters>()
        .AddScoped<ResponseHeaders>()
        .AddScoped<RequestLog>()
        .AddScoped<ExceptionHandling>();
}
