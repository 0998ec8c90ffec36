namespace NomadNodes.Testing.Control;

/// <summary>Carries out the crashes that the server begins: it cancels the services, and starts them again after a time.</summary>
internal sealed class CrashWatcher(ServerLink link, SweptServices services)
{
    private const string Path = "/_emulator/sweep/crash";
    private const string Holder = "the crash of a sweep";

    private static readonly TimeSpan Downtime = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(10);

    // A shutdown can retry its requests on the cluster's clock, so the clock waits for it only this long.
    private static readonly TimeSpan LongestHold = TimeSpan.FromSeconds(2);

    /// <summary>Gets whether a crashed service has not ended yet.</summary>
    public bool IsServiceEnding { get; private set; }

    /// <summary>Runs until the token is cancelled.</summary>
    /// <exception cref="InvalidOperationException">A crash has begun, and there is no service.</exception>
    public async Task RunAsync(CancellationToken stop)
    {
        while (true)
        {
            var name = await WaitForCrashAsync(stop);
            if (!services.IsAnyStarted)
            {
                throw new InvalidOperationException("A crash needs a service that the run can start again. Start it with StartService.");
            }

            await CrashAsync(link.Clusters!.GetValueOrDefault(name, link), stop);
        }
    }

    private async Task<string> WaitForCrashAsync(CancellationToken stop)
    {
        while (true)
        {
            try
            {
                if (await link.GetAsync<CrashView>($"{Path}?timeout=30s", stop) is { Crash: true } crash)
                {
                    return crash.Cluster;
                }
            }
            catch (NomadControlException)
            {
                // The test restarts the server.
            }

            await Task.Delay(RetryDelay, stop);
        }
    }

    private async Task CrashAsync(ServerLink cluster, CancellationToken stop)
    {
        Task downtime, ended;
        using (cluster.Clock.Holds.Add(Holder))
        {
            downtime = DelayAsync(cluster, stop);
            IsServiceEnding = true;
            ended = services.CrashAsync();
            await cluster.SendAsync(HttpMethod.Post, Path, null, stop);
            await ended.WaitAsync(LongestHold, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await ended.WaitAsync(stop);
        IsServiceEnding = false;
        using (cluster.Clock.Holds.Add(Holder))
        {
            await cluster.SendAsync(HttpMethod.Delete, Path, null, stop);
        }

        // This continues inside the timer's callback, so the clock stays until the start has its hold.
        await downtime.ConfigureAwait(false);
        services.Restart(cluster);
    }

    // The provider marks the calling method as code of the service, which the loop of this class is not.
    private static async Task DelayAsync(ServerLink cluster, CancellationToken stop) =>
        await Task.Delay(Downtime, cluster.Clock.GetProvider(), stop).ConfigureAwait(false);

    private sealed record CrashView(bool Crash, string Cluster);
}
