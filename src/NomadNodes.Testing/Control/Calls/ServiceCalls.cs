namespace NomadNodes.Testing.Control;

/// <summary>The calls of the service to other servers than its cluster, such as a cloud or a database. This type is thread-safe.</summary>
internal sealed class ServiceCalls
{
    private readonly Lock _lock = new();
    private readonly OrderedDictionary<string, CalledServer> _servers = [];
    private readonly Dictionary<Guid, CalledServer> _open = [];
    private IReadOnlyCollection<string> _knownToWait = [];
    private volatile int _changes;

    /// <summary>Gets a number that changes when a call begins or ends, unless the clock has stopped waiting for its server.</summary>
    public int Changes => _changes;

    /// <summary>Gets whether a call is in progress for which the clock waits.</summary>
    public bool KeepTheClock
    {
        get
        {
            lock (_lock)
            {
                return _servers.Values.Any(server => server.KeepsTheClock);
            }
        }
    }

    /// <summary>Gets the names of the servers that <see cref="CalledServer.HasOnlyWaited"/>.</summary>
    public IReadOnlyCollection<string> ServersThatOnlyWait
    {
        get
        {
            lock (_lock)
            {
                return [.. _servers.Where(server => server.Value.HasOnlyWaited).Select(server => server.Key)];
            }
        }
    }

    /// <summary>Gives up at once on the servers of an earlier run's <see cref="ServersThatOnlyWait"/>, if the service calls them.</summary>
    public void DoNotWaitFor(IReadOnlyCollection<string> servers)
    {
        lock (_lock)
        {
            _knownToWait = servers;
        }
    }

    /// <summary>Notes the begin of a call, unless one with this ID is in progress.</summary>
    public void Begin(Guid id, string server)
    {
        lock (_lock)
        {
            var called = Find(server);
            if (_open.TryAdd(id, called))
            {
                Count(called, 1);
            }
        }
    }

    /// <summary>Notes the end of the call with this ID, if there is one.</summary>
    public void End(Guid id)
    {
        lock (_lock)
        {
            if (_open.Remove(id, out var called))
            {
                Count(called, -1);
            }
        }
    }

    /// <summary>Notes that calls without an ID have begun, or with a negative number that they have ended.</summary>
    public void Count(string server, int change)
    {
        lock (_lock)
        {
            // A flow can become that of the service in the middle of a call, so an end can lack its begin.
            if (change > 0 || _servers.GetValueOrDefault(server) is { HasOpenCalls: true })
            {
                Count(Find(server), change);
            }
        }
    }

    /// <inheritdoc cref="CalledServer.Charge"/>
    public TimeSpan Charge(TimeSpan elapsed, TimeSpan idle)
    {
        lock (_lock)
        {
            return _servers.Count == 0 ? TimeSpan.Zero : _servers.Values.Max(server => server.Charge(elapsed, idle));
        }
    }

    /// <inheritdoc cref="CalledServer.EndRow"/>
    public void EndRows() => ForEachServer(server => server.EndRow());

    /// <inheritdoc cref="CalledServer.BeginNextTest"/>
    public void BeginNextTest()
    {
        lock (_lock)
        {
            // An opening that has failed never ends.
            _servers.Remove(NpgsqlCalls.Openings);
        }

        ForEachServer(server => server.BeginNextTest());
    }

    /// <summary>Gets a line for each server for which the clock has stopped waiting.</summary>
    public IReadOnlyList<string> DescribeReachedLimits()
    {
        lock (_lock)
        {
            var givenUp = _servers.Where(server => server.Value.ReachedLimit is not null);
            return [.. givenUp.Select(server => Describe(server.Key, server.Value))];
        }

        static string Describe(string name, CalledServer server) =>
            $"The clock has stopped waiting for {name}, whose calls have kept it for {server.ReachedLimit}. "
            + "If some of them are work and not a long poll, put those into Clock.Hold().";
    }

    private CalledServer Find(string name)
    {
        if (!_servers.TryGetValue(name, out var server))
        {
            server = _servers[name] = _knownToWait.Contains(name) ? CalledServer.ThatOnlyWaits() : new CalledServer();
        }

        return server;
    }

    private void Count(CalledServer server, int change)
    {
        server.Count(change);
        if (server.ReachedLimit is null)
        {
            _changes++;
        }
    }

    private void ForEachServer(Action<CalledServer> change)
    {
        lock (_lock)
        {
            foreach (var server in _servers.Values)
            {
                change(server);
            }
        }
    }
}
