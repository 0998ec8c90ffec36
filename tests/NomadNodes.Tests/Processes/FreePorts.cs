using System.Net;
using System.Net.Sockets;

namespace NomadNodes.Tests.Processes;

/// <summary>
/// Finds ports for configurations that must name them. They are below those that systems assign for port 0, and each is returned once, so
/// no other test takes one before its process listens.
/// </summary>
internal static class FreePorts
{
    private const int First = 10_000;
    private const int PerProcess = 1_000;

    // Test runs on the same machine usually begin at different ports.
    private static int _last = First + (Environment.ProcessId % 20 * PerProcess);

    internal static int[] Take(int count) =>
        [.. Enumerable.Range(0, PerProcess).Select(_ => Interlocked.Increment(ref _last)).Where(IsFree).Take(count)];

    private static bool IsFree(int port)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
