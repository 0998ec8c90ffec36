using System.Net.Sockets;

namespace NomadNodes.Http;

/// <summary>Recognizes the exceptions that Kestrel logs with a stack trace, although they are no errors of the server.</summary>
internal static class ConnectionEnd
{
    /// <summary>Gets whether a fault rule has closed the connection, or the client has not responded to the keep-alive probes.</summary>
    public static bool IsExpected(Exception? exception) => exception is CutOffException or SocketException
    {
        // The code depends on the system, and on what a router has reported in the meantime.
        SocketErrorCode: SocketError.TimedOut or SocketError.NetworkReset or SocketError.HostUnreachable or SocketError.HostDown
            or SocketError.NetworkUnreachable,
    };
}
