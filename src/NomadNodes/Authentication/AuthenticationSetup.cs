using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Authentication;

internal static class AuthenticationSetup
{
    public static IServiceCollection AddCallers(this IServiceCollection services) => services
        .AddScoped<Callers>();
}
