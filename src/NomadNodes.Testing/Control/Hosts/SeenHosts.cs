using System.Collections.Concurrent;

namespace NomadNodes.Testing.Control;

/// <summary>The hosts that have run on a cluster's clock. They can outlive a test. This type is thread-safe.</summary>
internal sealed class SeenHosts
{
    private readonly ConcurrentDictionary<HostLog, bool> _logs = [];
    private readonly ConcurrentQueue<StartPace> _paces = [];

    /// <summary>Gets the host of the latest clock run that had one, since the last reset.</summary>
    public ServiceHost? Last { get; private set; }

    public void Add(ServiceHost host)
    {
        _logs.TryAdd(host.Log, true);
        Last = host;
    }

    public void StopAtNextTest(StartPace pace) => _paces.Enqueue(pace);

    /// <summary>Clears the logs of all hosts, because a host also logs during a test that does not run it on the clock.</summary>
    public void BeginNextTest()
    {
        Last = null;
        foreach (var log in _logs.Keys)
        {
            log.Clear();
        }

        while (_paces.TryDequeue(out var pace))
        {
            pace.Stop();
        }
    }
}
