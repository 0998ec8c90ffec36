using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace NomadNodes.Testing.Control;

/// <summary>Joins the background services of a host into the one task that a run takes.</summary>
internal static class HostedWorkers
{
    /// <summary>Returns a task that fails with the first service that fails, and otherwise ends with the last one.</summary>
    /// <param name="host">The host.</param>
    /// <param name="needsOne">Whether a host without a background service is an error.</param>
    /// <exception cref="ArgumentException">The host has not been started, or lacks a background service.</exception>
    public static Task Join(IHost host, bool needsOne = false)
    {
        ArgumentNullException.ThrowIfNull(host);
        var lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();
        var services = host.Services.GetServices<IHostedService>().OfType<BackgroundService>().ToList();
        if (services.Find(service => service.ExecuteTask is null) is { } idle)
        {
            var name = idle.GetType().Name;
            throw new ArgumentException($"{name} has not been started. Add it with AddHostedService, and await StartAsync.", nameof(host));
        }

        if (needsOne && services.Count == 0)
        {
            throw new ArgumentException("The host has no BackgroundService. Use RunUntilAsync or RunForAsync.", nameof(host));
        }

        return JoinAsync([.. services.Select(service => service.ExecuteTask!)], lifetime.ApplicationStopping);
    }

    private static async Task JoinAsync(Task[] workers, CancellationToken stopping)
    {
        // The stop of the host cancels the services that still run. Any earlier cancellation, such as a timeout, is a failure.
        Task[] stopped = [];
        using var registration = stopping.Register(() => stopped = Array.FindAll(workers, worker => !worker.IsCompleted));
        await foreach (var worker in Task.WhenEach(workers).ConfigureAwait(false))
        {
            if (!(worker.IsCanceled && stopped.Contains(worker)))
            {
                await worker;
            }
        }
    }
}
