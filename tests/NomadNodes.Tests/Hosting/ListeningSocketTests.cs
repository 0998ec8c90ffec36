using System.Net;
using System.Net.Sockets;
using NomadNodes.Http;

namespace NomadNodes.Tests.Hosting;

/// <summary>The check of a port, in a model of macOS: a bind fails only at the very address that another program has.</summary>
public sealed class ListeningSocketTests
{
    private const int Port = 4646;

    private readonly List<IPEndPoint> _bound = [];
    private readonly List<Socket> _sockets = [];

    [Theory]
    [InlineData("0.0.0.0", "127.0.0.1")]
    [InlineData("::", "127.0.0.1")]
    [InlineData("::", "0.0.0.0")]
    [InlineData("::", "::1")]
    public void PortOfAnotherProgram_IsRefused(string address, string addressOfOther)
    {
        var (endpoint, other) = (new IPEndPoint(IPAddress.Parse(address), Port), new IPEndPoint(IPAddress.Parse(addressOfOther), Port));

        var error = Assert.Throws<SocketException>(() => Bind(endpoint, other.Equals));

        Assert.Equal(SocketError.AddressAlreadyInUse, error.SocketErrorCode);
    }

    [Fact]
    public void OtherAddressesOfTheMachine_AreNotChecked()
    {
        using var socket = Bind(new IPEndPoint(IPAddress.IPv6Any, Port), _ => false);

        Assert.Equal([IPAddress.Any, IPAddress.Loopback, IPAddress.IPv6Loopback, IPAddress.IPv6Any], _bound.Select(one => one.Address));
    }

    [Theory]
    [InlineData("127.0.0.1", "0.0.0.0")]
    [InlineData("0.0.0.0", "::1")]
    public void PortAtAnAddressThatIsNotServed_DoesNotMatter(string address, string addressOfOther)
    {
        var (endpoint, other) = (new IPEndPoint(IPAddress.Parse(address), Port), new IPEndPoint(IPAddress.Parse(addressOfOther), Port));

        using var socket = Bind(endpoint, other.Equals);

        Assert.Equal(endpoint, _bound[^1]);
    }

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("::")]
    public void FreePort_IsChosenForIPv4_AndAgainIfAnotherProgramHasIt(string addressOfOther)
    {
        int? portOfOther = null;

        using var socket = Bind(
            new IPEndPoint(IPAddress.IPv6Any, 0),
            one => one.Address.Equals(IPAddress.Parse(addressOfOther)) && one.Port == (portOfOther ??= one.Port));

        Assert.Equal(new IPEndPoint(IPAddress.Any, 0), _bound[0]);
        Assert.Equal(IPAddress.IPv6Any, _bound[^1].Address);
        Assert.DoesNotContain(_bound[^1].Port, new[] { 0, portOfOther!.Value });
        Assert.Equal([socket], _sockets.Where(one => !one.SafeHandle.IsClosed));
    }

    [Fact]
    public void SearchForAFreePort_Ends() =>
        Assert.Throws<SocketException>(() => Bind(new IPEndPoint(IPAddress.Any, 0), one => one.Port != 0));

    /// <summary>Kestrel tries all addresses of both families, and after another error than a used port, those of IPv4.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(Port)]
    public void MachineWithoutIPv6_GetsThePortForIPv4(int port)
    {
        const SocketError Missing = SocketError.AddressFamilyNotSupported;
        static bool IsIPv6(IPEndPoint one) => one.AddressFamily is AddressFamily.InterNetworkV6;

        var error = Assert.Throws<SocketException>(() => Bind(new IPEndPoint(IPAddress.IPv6Any, port), IsIPv6, Missing));
        using var socket = Bind(new IPEndPoint(IPAddress.Any, port), IsIPv6, Missing);

        Assert.Equal((Missing, IPAddress.Any), (error.SocketErrorCode, _bound[^1].Address));
    }

    private Socket Bind(IPEndPoint endpoint, Func<IPEndPoint, bool> fails, SocketError error = SocketError.AddressAlreadyInUse) =>
        ListeningSocket.Bind(endpoint, requested =>
        {
            if (fails((IPEndPoint)requested))
            {
                throw new SocketException((int)error);
            }

            // The model needs only a socket with a port, so no test takes a fixed one.
            var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
            _bound.Add((IPEndPoint)requested);
            _sockets.Add(socket);
            return socket;
        });
}
