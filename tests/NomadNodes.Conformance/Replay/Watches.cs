using NomadNodes.Emulator.Steps;
using NomadNodes.Hosting;
using NomadNodes.State;

namespace NomadNodes.Conformance.Replay;

/// <summary>The blocking queries of a scenario, by their labels.</summary>
/// <param name="cluster">The cluster of a server in this process, or null.</param>
internal sealed class Watches(Cluster? cluster)
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(1);

    private readonly Dictionary<string, Watch> _watches = [];

    public Watch this[string label]
    {
        get => _watches[label];
        set => _watches[label] = value;
    }

    /// <summary>
    /// Waits until each query blocks in the server or has its response. On a busy machine, the next step could overtake either.
    /// </summary>
    public async Task SettleAsync(CancellationToken stop)
    {
        if (cluster is null)
        {
            return;
        }

        await cluster.Get<BlockedReaders>().WaitForWokenReadersAsync(stop);
        while (!AreAllAmong(cluster.Get<WaitDetector>().CountWaiting()))
        {
            await Task.Delay(Poll, stop);
        }
    }

    private bool AreAllAmong(WaitingRequests waiting)
    {
        var open = _watches.Values.Where(watch => !watch.HasResponse).ToList();
        var streams = open.Count(watch => watch.Path.StartsWith("/v1/event/stream", StringComparison.Ordinal));
        return waiting.Streams >= streams && waiting.Queries >= open.Count - streams;
    }
}
