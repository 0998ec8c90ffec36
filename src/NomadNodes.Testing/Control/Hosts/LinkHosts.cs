using System.Collections.Concurrent;

namespace NomadNodes.Testing.Control;

/// <summary>The hosts that have started or run on a cluster's clock. They can outlive a test. This type is thread-safe.</summary>
internal sealed class LinkHosts(ServerLink link)
{
    // The value is the host's log, if it has had a clock run.
    private readonly ConcurrentDictionary<KnownHost, HostLog?> _hosts = [];
    private readonly ConcurrentQueue<StartPace> _paces = [];

    /// <summary>Gets the host of the latest clock run that had one, since the last reset.</summary>
    public ServiceHost? Last { get; private set; }

    /// <summary>Gets the starts for which a clock run may still have to wait.</summary>
    public IEnumerable<NewHost> Starts => _hosts.Keys.Select(host => host.GetOrAddStart(link)).Where(start => !start.IsOver);

    /// <summary>Begins to follow a host, unless it is known. So a run waits for each host only once.</summary>
    public void Add(KnownHost host)
    {
        foreach (var disposed in _hosts.Keys.Where(known => known.IsDisposed))
        {
            _hosts.TryRemove(disposed, out _);
        }

        // None of the workers of a disposed host will begin.
        if (!host.IsDisposed)
        {
            host.GetOrAddStart(link);
            _hosts.TryAdd(host, null);
        }
    }

    public void AddToRun(ServiceHost host)
    {
        Add(host.Known);
        _hosts.TryUpdate(host.Known, host.Log, comparisonValue: null);
        Last = host;
    }

    /// <summary>Gets whether the service listens at an address. A request to it can wait for the clock.</summary>
    public bool IsService(Endpoint endpoint) => endpoint.IsLoopback && _hosts.Keys.Any(host => host.PortsOfService.Contains(endpoint.Port));

    public void StopAtNextTest(StartPace pace) => _paces.Enqueue(pace);

    /// <summary>Clears the logs of all hosts, because a host also logs during a test that does not run it on the clock.</summary>
    public void BeginNextTest()
    {
        Last = null;
        foreach (var log in _hosts.Values)
        {
            log?.Clear();
        }

        while (_paces.TryDequeue(out var pace))
        {
            pace.Stop();
        }
    }
}
