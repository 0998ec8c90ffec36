using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Events;

internal static class EventSetup
{
    public static IServiceCollection AddEvents(this IServiceCollection services) => services
        .AddScoped<EventStreams>();
}
