using System.Net;

namespace NomadNodes.Http;

/// <summary>Counts the connections of each client address to one port. This type is thread-safe.</summary>
/// <param name="limit">Http:Limits:MaxConnectionsPerClient.</param>
internal sealed class ClientConnections(long limit)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<IPAddress, long> _open = [];

    public long Limit => limit;

    /// <summary>Counts a new connection, unless it exceeds the limit.</summary>
    public ClientConnection Accept(IPAddress client)
    {
        lock (_lock)
        {
            var connection = new ClientConnection(this, client, isExcess: _open.GetValueOrDefault(client) >= limit);
            connection.SetCounted(!connection.IsExcess);
            return connection;
        }
    }

    public void Add(IPAddress client, int change)
    {
        lock (_lock)
        {
            if ((_open[client] = _open.GetValueOrDefault(client) + change) == 0)
            {
                _open.Remove(client);
            }
        }
    }
}

/// <summary>The feature of a connection to a port that limits the connections of each client.</summary>
internal sealed class ClientConnection(ClientConnections all, IPAddress client, bool isExcess)
{
    private bool _isCounted;

    /// <summary>Gets whether the client had reached its limit when it opened the connection.</summary>
    public bool IsExcess => isExcess;

    public long Limit => all.Limit;

    /// <summary>Sets whether the connection counts. The calls for one connection are never concurrent.</summary>
    public void SetCounted(bool isCounted)
    {
        if (isCounted != _isCounted)
        {
            _isCounted = isCounted;
            all.Add(client, isCounted ? 1 : -1);
        }
    }
}
