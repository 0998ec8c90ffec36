using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Control;

/// <summary>The hosted services of a host. The list is empty until they have been resolved. This type is thread-safe.</summary>
internal sealed class HostedServices(IServiceProvider container)
{
    // The hosted services of these libraries do none of the service's work.
    private static readonly string[] Libraries = ["Microsoft", "OpenTelemetry"];

    private volatile IHostedService[]? _services;

    public IEnumerable<BackgroundService> Workers => _services?.OfType<BackgroundService>() ?? [];

    /// <summary>Gets the workers that have been started. The framework skips one whose <c>StartAsync</c> does nothing, too.</summary>
    public IEnumerable<BackgroundService> StartedWorkers => Workers.Where(worker => worker.ExecuteTask is not null);

    /// <summary>Gets the number of hosted services that the user has added, and that are no workers.</summary>
    public int OtherServices => _services?.Count(IsOtherServiceOfUser) ?? 0;

    /// <summary>Resolves the services, unless that has been done. It throws the exceptions of their constructors.</summary>
    public void Resolve() => _services ??= Find();

    /// <summary>Resolves the services if that is possible, and has not been done.</summary>
    public void TryResolve() => _services ??= TryFind();

    /// <summary>Asks the container again, which creates each transient service anew. Returns null if that fails.</summary>
    public IHostedService[]? TryFind()
    {
        try
        {
            return Find();
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // The host was disposed, or its start reports this.
            return null;
        }
    }

    private static bool IsOtherServiceOfUser(IHostedService service) =>
        service is not BackgroundService && !Libraries.Contains(service.GetType().Namespace?.Split('.')[0]);

    private IHostedService[] Find() => [.. container.GetServices<IHostedService>()];
}
