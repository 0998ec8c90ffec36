using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Requests;

/// <summary>
/// Knows whether a response is still on its way to the service under test. A request ends when the operating system has taken its
/// response, which can be megabytes. A congestion control that paces, such as BBR, can hold that data back for longer than a pause, also on
/// loopback. Only Linux is asked. This type is thread-safe.
/// </summary>
internal sealed class SendQueues
{
    // The socket option TCP_INFO, and offsets in its struct tcp_info of linux/tcp.h. The last member came with Linux 5.4.
    private const int TcpInfo = 11;
    private const int LastDataSentOffset = 44;
    private const int NotSentBytesOffset = 144;
    private const int SendWindowOffset = 228;

    // A client on another machine can vanish without closing its connection.
    private static readonly TimeSpan LongestStall = TimeSpan.FromSeconds(5);

    // Nothing signals that a queue is empty.
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(10);

    // A connection can outlive its cluster, and the other way round. So neither keeps the other in memory.
    private readonly ConditionalWeakTable<Socket, object?> _sockets = [];

    /// <summary>Gets the open connections of the service.</summary>
    public IEnumerable<Socket> Sockets => _sockets.Select(entry => entry.Key).Where(socket => !socket.SafeHandle.IsClosed);

    public bool IsAnySending => Sockets.Any(IsSending);

    /// <summary>Observes the connection of a request until it is closed.</summary>
    public void Observe(HttpContext context)
    {
        if (!OperatingSystem.IsLinux() || context.Features.Get<IConnectionSocketFeature>()?.Socket is not { } socket)
        {
            return;
        }

        _sockets.TryAdd(socket, null);
        if (IsLastOfItsConnection(context.Request))
        {
            context.Response.OnCompleted(() => KeepOpenWhileSendingAsync(context, socket));
        }
    }

    private static bool IsLastOfItsConnection(HttpRequest request) =>
        HttpProtocol.IsHttp10(request.Protocol)
        || request.Headers.Connection.ToString().Contains("close", StringComparison.OrdinalIgnoreCase);

    // A closed socket goes on sending, but cannot be asked. Python's urllib has a connection for each request.
    private static async Task KeepOpenWhileSendingAsync(HttpContext context, Socket socket)
    {
        if (context.Response.ContentLength <= BodySender.LengthLimit)
        {
            return;
        }

        // The client can have its response, and connect again, before the next look.
        context.Features.Get<ClientConnection>()?.SetCounted(false);
        // The web server passes the end of the response to the socket on another thread, so an empty queue can be too early.
        var closed = context.Features.GetRequiredFeature<IConnectionLifetimeFeature>().ConnectionClosed;
        do
        {
            await Task.Delay(LookInterval, closed).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        while (!closed.IsCancellationRequested && IsSending(socket));
    }

    private static bool IsSending(Socket socket)
    {
        Span<byte> info = stackalloc byte[SendWindowOffset + sizeof(uint)];
        try
        {
            if (socket.GetRawSocketOption((int)SocketOptionLevel.Tcp, TcpInfo, info) < info.Length)
            {
                return false;
            }
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException)
        {
            return false;
        }

        var hasData = BitConverter.ToUInt32(info[NotSentBytesOffset..]) > 0;
        // A client whose buffer is full does not wait for the network. It may never read the rest, or only after a sleep on the clock.
        var canReceive = BitConverter.ToUInt32(info[SendWindowOffset..]) > 0;
        var stall = TimeSpan.FromMilliseconds(BitConverter.ToUInt32(info[LastDataSentOffset..]));
        return hasData && canReceive && stall < LongestStall;
    }
}
