namespace NomadNodes.State;

/// <summary>The start and the stop of a cluster.</summary>
internal sealed class ClusterLifetime : IStatefulService, IDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly TimeProvider _clock;

    /// <param name="clock">The cluster's clock.</param>
    public ClusterLifetime([ClusterTime] TimeProvider clock) =>
        (_clock, StartedAt, Stopping) = (clock, clock.GetUtcNow(), _stopping.Token);

    /// <summary>Gets the time of the start on the cluster's clock. It is never in the future, also after the clock was set back.</summary>
    public DateTimeOffset StartedAt { get; private set; }

    /// <summary>Gets a token that is cancelled when the cluster is stopping. It ends all waits in real time.</summary>
    public CancellationToken Stopping { get; }

    public void OnReplaced(Replacement replacement)
    {
        var now = _clock.GetUtcNow();
        StartedAt = replacement.Kind is ReplacementKind.Restart || now < StartedAt ? now : StartedAt;
    }

    public void Stop() => _stopping.Cancel();

    public void Dispose() => _stopping.Dispose();
}
