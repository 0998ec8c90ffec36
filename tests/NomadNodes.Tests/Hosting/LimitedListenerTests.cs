using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using NomadNodes.Hosting;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Hosting;

public sealed class LimitedListenerTests
{
    private readonly ConnectionCount _count = new();

    [Theory]
    [InlineData(100, 2, "ulimit -n")]
    [InlineData(2, 100, "Http:Limits:MaxConnections")]
    public async Task SurplusConnections_AreClosed_BeforeTheNextIsAccepted(long limitOfPort, long limitOfProcess, string advice)
    {
        _count.Possible = limitOfProcess;
        using var log = new ListLogger();
        using var logs = new LoggerFactory([log]);
        var factory = new LimitedListenerFactory(Options.Create(new SocketTransportOptions()), limitOfPort, logs)
        {
            Process = _count,
        };
        await using var listener = await factory.BindAsync(new IPEndPoint(IPAddress.Loopback, 0));
        var port = ((IPEndPoint)listener.EndPoint).Port;
        using var first = await ConnectAsync(port);
        using var second = await ConnectAsync(port);
        await using var kept = (await listener.AcceptAsync())!;
        var left = (await listener.AcceptAsync())!;
        using var surplus = await ConnectAsync(port);
        var next = listener.AcceptAsync().AsTask();
        var closed = surplus.GetStream().ReadExactlyAsync(new byte[1]).AsTask();

        // The server has closed the connection without passing it on.
        Assert.Same(closed, await Task.WhenAny(closed, next));
        await Assert.ThrowsAnyAsync<IOException>(() => closed);
        Assert.False(next.IsCompleted);
        Assert.Contains(advice, Assert.Single(log.Warnings), StringComparison.Ordinal);

        await left.DisposeAsync();
        // The client can see the end of the surplus connection before the listener has counted it.
        await Timeouts.WaitUntilAsync(() => _count.Open == 1);
        using var last = await ConnectAsync(port);
        await using var accepted = await next;
        Assert.NotNull(accepted);
        Assert.Equal(2, _count.Open);
    }

    private static async Task<TcpClient> ConnectAsync(int port)
    {
        var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, port);
        return client;
    }
}
