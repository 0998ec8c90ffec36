using System.Collections.Concurrent;
using Microsoft.AspNetCore.Connections;

namespace NomadNodes.Http;

/// <summary>
/// The connections at a cluster's port whose TLS handshake has not ended. A handshake can take longer than the pause of a clock run, and
/// its request is not yet visible. This type is thread-safe.
/// </summary>
internal sealed class OpenHandshakes
{
    private readonly ConcurrentDictionary<string, bool> _connections = new();

    public bool IsAnyOpen => !_connections.IsEmpty;

    /// <summary>Runs a new connection, which counts until <see cref="End"/> or until it is closed.</summary>
    public async Task BeginAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        _connections[connection.ConnectionId] = true;
        try
        {
            await next(connection);
        }
        finally
        {
            End(connection);
        }
    }

    public void End(ConnectionContext connection) => _connections.TryRemove(connection.ConnectionId, out _);
}
