using System.Net.Sockets;

namespace NomadNodes.Http;

/// <summary>
/// Nomad: TCP keep-alive probes keep a silent connection open behind a firewall, and end the connections of a client that has vanished.
/// </summary>
internal static class KeepAliveProbes
{
    private const int IntervalSeconds = 15;

    // Nomad: a connection ends after 150 seconds without a sign of its client.
    private const int UnansweredProbes = 9;

    /// <summary>Turns the probes on for the connections of a listener, which inherit its options.</summary>
    public static void TurnOn(Socket listener)
    {
        TrySet(listener, SocketOptionLevel.Socket, SocketOptionName.KeepAlive, 1);
        TrySet(listener, SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, IntervalSeconds);
        TrySet(listener, SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, IntervalSeconds);
        TrySet(listener, SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, UnansweredProbes);
    }

    private static void TrySet(Socket listener, SocketOptionLevel level, SocketOptionName name, int value)
    {
        try
        {
            listener.SetSocketOption(level, name, value);
        }
        catch (SocketException)
        {
            // Some sandboxes and emulators lack an option, and the server works without it.
        }
    }
}
