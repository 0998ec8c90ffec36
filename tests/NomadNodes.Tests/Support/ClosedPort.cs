using System.Net;
using System.Net.Sockets;

namespace NomadNodes.Tests.Support;

/// <summary>A port that refuses connections, and that no other test can get for a server.</summary>
internal sealed class ClosedPort : IDisposable
{
    private readonly TcpListener _peer = new(IPAddress.Loopback, 0);
    private readonly TcpClient _holder = new(new IPEndPoint(IPAddress.Loopback, 0));

    // macOS does not respond at all for a socket that is only bound, so this one is connected.
    public ClosedPort()
    {
        _peer.Start();
        _holder.Connect((IPEndPoint)_peer.LocalEndpoint);
    }

    public Uri Address => new($"http://{_holder.Client.LocalEndPoint}");

    public void Dispose()
    {
        _holder.Dispose();
        _peer.Dispose();
    }
}
