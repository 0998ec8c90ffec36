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
    /// <para>
    /// While the host starts, a manual clock follows real time in steps of five seconds. So a start that waits for the clock ends, and a
    /// slow one moves the clock only by its own length. The host also gets the guard of <see cref="NomadServer.RefuseInheritedAddress"/>.
    /// </para>
    /// <para>
    /// You can call this method before or after <c>AddHttpClient</c>. Without that call, a request for the factory throws an exception,
    /// also if the factory is optional for the service. If the service registers a <see cref="TimeProvider"/> with <c>AddSingleton</c>,
    /// call this method afterwards, because the last registration wins.
    /// </para>
    /// </remarks>
    /// <param name="services">The services of the host.</param>
    /// <param name="nomad">The server.</param>
    public static IServiceCollection AddNomadClock(this IServiceCollection services, NomadServer nomad) =>
        AddClock(services, nomad, startsWhenBuilt: false);

    /// <summary>
    /// Does the same as <see cref="AddNomadClock"/> for a host that the service's entry point builds and then runs. Its code between
    /// <c>Build</c> and <c>Run</c> counts as a part of the start. <c>WithNomad</c> calls this method.
    /// </summary>
    /// <param name="services">The services of the host.</param>
    /// <param name="nomad">The server.</param>
    public static IServiceCollection AddNomadClockToEntryPoint(this IServiceCollection services, NomadServer nomad) =>
        AddClock(services, nomad, startsWhenBuilt: true);

    private static IServiceCollection AddClock(IServiceCollection services, NomadServer nomad, bool startsWhenBuilt)
    {
        ArgumentNullException.ThrowIfNull(services);
        ArgumentNullException.ThrowIfNull(nomad);
        var time = nomad.Clock.Provider;
        ClockedClientFactory.AddTo(services, nomad.Address, time);
        ClockedHost.AddTo(services, nomad.Link, startsWhenBuilt);
        return services.AddSingleton(time);
    }
}
