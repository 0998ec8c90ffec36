using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Testing.Control;

namespace NomadNodes.Testing;

/// <summary>Extends <see cref="IServiceCollection"/> for a host that a test builds.</summary>
public static class ServiceCollectionExtensions
{
    /// <summary>
    /// Gives the service <see cref="Handles.ClockHandle.Provider"/> as its time provider. The <see cref="HttpClient.Timeout"/> of a client
    /// from <see cref="IHttpClientFactory"/> then also follows that clock, for each blocking query that can outlast it: the timeout is
    /// shorter than <c>wait</c> + <c>wait</c>/16. For all other requests, it measures only real time.
    /// </summary>
    /// <remarks>
    /// You can call this method before or after <c>AddHttpClient</c>. Without that call, a request for the factory throws an exception.
    /// If the service registers a <see cref="TimeProvider"/> with <c>AddSingleton</c>, call this method afterwards, because the last
    /// registration wins.
    /// </remarks>
    /// <param name="services">The services of the host.</param>
    /// <param name="nomad">The server.</param>
    public static IServiceCollection AddNomadClock(this IServiceCollection services, NomadServer nomad)
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(nomad);
        var time = nomad.Clock.Provider;
        ClockedClientFactory.AddTo(services, nomad.Address, time);
        return services.AddSingleton(time);
    }
}
