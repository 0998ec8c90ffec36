namespace NomadNodes.Testing.Control;

/// <summary>Lets time pass for a service that is a host.</summary>
internal static class HostRun
{
    // A stop that may take longer is meant to, so the timeout of the run holds.
    private static readonly TimeSpan LongestStop = TimeSpan.FromSeconds(90);

    // The task of a service ends a moment after its host.
    private static readonly TimeSpan LongestEnd = TimeSpan.FromSeconds(2);

    /// <param name="link">The connection to the server.</param>
    /// <param name="host">The host.</param>
    /// <param name="work">The result of <see cref="ServiceHost.Join"/>.</param>
    /// <param name="goal">The goal of the run.</param>
    /// <param name="cancellationToken">A token that cancels the run.</param>
    /// <exception cref="NomadAssertionException">A worker or the stop has failed.</exception>
    public static async Task RunAsync(ServerLink link, ServiceHost host, Task work, RunGoal goal, CancellationToken cancellationToken)
    {
        link.Hosts.AddToRun(host);
        try
        {
            await SupervisedRun.RunAsync(link, work, goal with { Host = host }, cancellationIsFailure: true, cancellationToken);
        }
        finally
        {
            await host.EndRunAsync();
        }

        // A worker can fail after the last step, and before the framework is in charge again.
        if (host.FailedWorker is { } worker)
        {
            await SupervisedRun.ThrowFailureAsync(link, worker, cancellationToken);
        }

        // A host can outlive its workers, and fail in a later stop.
        if (host.StopFailure is { } failure)
        {
            throw await ServiceFailure.ReportAsync(link, failure, cancellationToken);
        }
    }

    /// <summary>
    /// Makes a run that ends with its service. A host abandons a worker after its <c>ShutdownTimeout</c> in real time, and the limits of
    /// the run can come sooner. So a run that times out while a host stops waits for that stop.
    /// </summary>
    /// <param name="hosts">The hosts that can belong to the service.</param>
    /// <param name="service">The running work of the service.</param>
    /// <param name="run">Makes the run.</param>
    /// <param name="cancellationToken">A token that cancels the wait.</param>
    public static async Task OutlastStopsAsync(
        IEnumerable<ServiceHost> hosts, Task service, Func<Task> run, CancellationToken cancellationToken)
    {
        try
        {
            await run();
        }
        catch (NomadTimeoutException) when (hosts.Any(StopsSoon))
        {
            Task stops = Task.WhenAll(hosts.Where(StopsSoon).Select(host => host.Stop.Over));
            await stops.WaitAsync(LongestStop, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await service.WaitAsync(LongestEnd, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
            if (!service.IsCompleted)
            {
                throw;
            }

            // This run only reports the result of the service.
            await run();
        }
    }

    private static bool StopsSoon(ServiceHost host) => host is { IsStopping: true, IsEnded: false } && host.Stop.Limit <= LongestStop;
}
