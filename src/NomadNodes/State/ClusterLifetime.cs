namespace NomadNodes.State;

/// <summary>The start and the stop of a cluster.</summary>
internal sealed class ClusterLifetime : IDisposable
{
    private readonly CancellationTokenSource _stopping = new();

    /// <param name="clock">The cluster's clock.</param>
    public ClusterLifetime([ClusterTime] TimeProvider clock) => (StartedAt, Stopping) = (clock.GetUtcNow(), _stopping.Token);

    /// <summary>Gets the time of the start on the cluster's clock.</summary>
    public DateTimeOffset StartedAt { get; }

    /// <summary>Gets a token that is cancelled when the cluster is stopping. It ends all waits in real time.</summary>
    public CancellationToken Stopping { get; }

    public void Stop() => _stopping.Cancel();

    public void Dispose() => _stopping.Dispose();
}
