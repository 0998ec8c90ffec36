using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Control;

/// <summary>A service of a sweep between its start and its crash.</summary>
/// <param name="Work">Completes when the service ends or fails.</param>
/// <param name="StopAsync">Stops the service after its token was cancelled. Its task completes at the end, and never fails.</param>
internal sealed record ServiceInstance(Task Work, Func<Task> StopAsync)
{
    /// <summary>Gets whether the service is a host, which can serve requests after its work has ended.</summary>
    public bool IsHost { get; private init; }

    /// <param name="work">The work of a service that its token ends.</param>
    public static ServiceInstance Of(Task work) => new(work, () => SuppressAsync(() => work));

    public static async Task<ServiceInstance> StartAsync(IHost host, CancellationToken stop)
    {
        try
        {
            if (!host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStarted.IsCancellationRequested)
            {
                await host.StartAsync(stop);
            }

            var workers = host.Services.GetServices<IHostedService>().OfType<BackgroundService>().ToList();
            return new ServiceInstance(HostedWorkers.Join(host), () => StopHostAsync(host, workers)) { IsHost = true };
        }
        catch
        {
            await StopHostAsync(host, []);
            throw;
        }
    }

    private static async Task StopHostAsync(IHost host, List<BackgroundService> workers)
    {
        // A host stops its workers one after the other, but a crash ends all at once.
        await Task.WhenAll(workers.Select(worker => SuppressAsync(() => worker.StopAsync(CancellationToken.None))));
        await SuppressAsync(() => host.StopAsync());
        await SuppressAsync(async () =>
        {
            if (host is IAsyncDisposable disposable)
            {
                await disposable.DisposeAsync();
                return;
            }

            host.Dispose();
        });
    }

    // What a service throws while it is ended is no finding. The test may also have disposed its host.
    private static async Task SuppressAsync(Func<Task> action)
    {
        await CallAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        async Task CallAsync() => await action();
    }
}
