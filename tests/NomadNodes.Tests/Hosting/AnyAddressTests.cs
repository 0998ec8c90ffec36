using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using NomadNodes.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Hosting;

/// <summary>A server with the address 0.0.0.0.</summary>
public sealed class AnyAddressTests
{
    [Fact]
    public Task IPv4_IsServed_AndKeepsItsForm() => ServesAsync("127.0.0.1");

    [SystemFact(Needs.IPv6)]
    public Task IPv6_IsServed() => ServesAsync("[::1]");

    /// <summary>Linux refuses this by itself. <see cref="ListeningSocketTests"/> has the server's own check.</summary>
    [Theory]
    [InlineData("0.0.0.0", "127.0.0.1")]
    [InlineData("::", "127.0.0.1")]
    [InlineData("::", "0.0.0.0")]
    public void PortThatIsInUse_IsRefused(string address, string addressOfOther)
    {
        using var other = new TcpListener(IPAddress.Parse(addressOfOther), 0);
        other.Start();
        var endpoint = new IPEndPoint(IPAddress.Parse(address), ((IPEndPoint)other.LocalEndpoint).Port);

        var error = Assert.Throws<SocketException>(() => ListeningSocket.Bind(endpoint));

        Assert.Equal(SocketError.AddressAlreadyInUse, error.SocketErrorCode);
    }

    private static async Task ServesAsync(string host)
    {
        await using var server = await TestServer.StartAsync(
            settings => settings with { Http = settings.Http with { Address = "0.0.0.0" } });
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        client.BaseAddress = new Uri($"http://{host}:{server.Port}");

        var self = await client.GetFromJsonAsync<JsonElement>("/v1/agent/self");
        // By default, the control API accepts only connections of this machine.
        using var created = await client.PostAsync("/_emulator/clusters/other", new StringContent("""{"Port": 0}"""));
        var cluster = (await created.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>()).GetProperty("Address").GetString();

        Assert.Equal("0.0.0.0", server.Address.Host);
        Assert.Equal($"{host}:{server.Port}", self.GetProperty("config").GetProperty("AdvertiseAddrs").GetProperty("HTTP").GetString());
        Assert.StartsWith($"http://{host}:", cluster, StringComparison.Ordinal);
        Assert.Equal("[]", (await client.GetStringAsync($"{cluster}/v1/nodes")).Trim());
    }
}
