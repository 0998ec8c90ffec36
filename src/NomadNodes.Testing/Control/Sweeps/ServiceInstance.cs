using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Control;

/// <summary>A service of a sweep between its start and its crash.</summary>
/// <param name="Work">Completes when the service ends or fails.</param>
/// <param name="Host">The host, which can serve requests after its work has ended, or null for a task.</param>
internal sealed record ServiceInstance(Task Work, ServiceHost? Host = null)
{
    private const string NeedsNewHost =
        "The factory of StartService has used a host that was disposed. A crash disposes the host, so each call must build a new one, "
        + "for example with WithWebHostBuilder.";

    /// <summary>Starts a host. If that fails, <see cref="Work"/> has the exception, and the host still needs its cleanup.</summary>
    /// <param name="factory">Builds the host, and may start it.</param>
    /// <param name="built">Receives the host as early as possible.</param>
    /// <param name="stop">A token that cancels the start.</param>
    public static async Task<ServiceInstance> StartAsync(Func<IHost> factory, Action<ServiceHost> built, CancellationToken stop)
    {
        ServiceHost? host = null;
        var caller = Thread.CurrentThread;
        try
        {
            // The factory gets no token, and a crash can come while it starts the host.
            using (stop.Register(() => host?.CancelStart()))
            {
                Keep(new BuiltHosts(Keep).Call(factory));
            }

            ObjectDisposedException.ThrowIf(host!.IsEnded, typeof(IHost));
            await host.StartAsync(stop);
            return new ServiceInstance(host.Join(), host);
        }
        catch (Exception error)
        {
            var isOldHost = error is ObjectDisposedException && host is null or { IsEnded: true };
            return isOldHost
                ? new ServiceInstance(Task.FromException(new InvalidOperationException(NeedsNewHost, error)))
                : new ServiceInstance(host?.FailedWorker ?? Task.FromException(error), host);
        }

        void Keep(IHost next)
        {
            host = ServiceHost.Of(next);
            // WebApplicationFactory runs the entry point on a thread of its own.
            host.Stop.HasEntryPoint |= Thread.CurrentThread != caller && !Thread.CurrentThread.IsThreadPoolThread;
            built(host);
        }
    }

    /// <summary>Stops the service after its token was cancelled. The task completes at its end, and never fails.</summary>
    public async Task StopAsync() => await (Host?.EndAsync() ?? Work).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
