namespace NomadNodes.Http;

/// <summary>
/// Limits how many requests of one connection a socket thread handles in a row. A client that always has its next request ready would
/// otherwise keep the thread for itself. Each break wakes another thread, so turns become longer while there is no other connection.
/// </summary>
internal static class SocketTurn
{
    private const uint Shortest = 32;
    private const uint Longest = 256;

    [ThreadStatic]
    private static object? _connection;

    [ThreadStatic]
    private static uint _requests;

    /// <summary>Counts a request. Returns false if it must leave the current thread.</summary>
    internal static bool Continues(object connection)
    {
        var requests = _requests = _connection == connection ? _requests + 1 : 1;
        _connection = connection;
        return requests < Shortest || (!uint.IsPow2(requests) && requests % Longest != 0);
    }
}
