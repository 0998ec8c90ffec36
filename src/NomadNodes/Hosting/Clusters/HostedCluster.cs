using Microsoft.AspNetCore.Http;

namespace NomadNodes.Hosting;

/// <summary>A cluster with the number of its current requests. It is disposed only after they have ended.</summary>
internal sealed class HostedCluster(Cluster cluster)
{
    private readonly Lock _lock = new();
    private readonly TaskCompletionSource _requestsEnded = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _requests;
    private bool _isClosing;

    public Cluster Cluster => cluster;

    /// <summary>Gets or sets the cluster's separate port, or null if it has none.</summary>
    public ClusterPort? Port { get; set; }

    /// <summary>Returns null if the cluster is closing.</summary>
    public Task? RunOrNull(HttpContext context, RequestDelegate next) => TryEnter() ? RunAsync(context, next) : null;

    /// <summary>Ends all waits, waits for the current requests and disposes the cluster. It can be called only once.</summary>
    /// <param name="time">The source of time for the timeout.</param>
    public async Task CloseAsync(TimeProvider time)
    {
        lock (_lock)
        {
            _isClosing = true;
            if (_requests == 0)
            {
                _requestsEnded.TrySetResult();
            }
        }

        cluster.Lifecycle.EndWaits();
        // Slower requests fail, because the state is then closed.
        await _requestsEnded.Task.WaitAsync(WebServerSetup.StopTimeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        try
        {
            if (Port is { } port)
            {
                await port.DisposeAsync();
            }
        }
        finally
        {
            await cluster.DisposeAsync();
        }
    }

    private async Task RunAsync(HttpContext context, RequestDelegate next)
    {
        context.RequestServices = cluster.Services;
        try
        {
            await next(context);
        }
        finally
        {
            Leave();
        }
    }

    private bool TryEnter()
    {
        lock (_lock)
        {
            if (_isClosing)
            {
                return false;
            }

            _requests++;
            return true;
        }
    }

    private void Leave()
    {
        lock (_lock)
        {
            if (--_requests == 0 && _isClosing)
            {
                _requestsEnded.TrySetResult();
            }
        }
    }
}
