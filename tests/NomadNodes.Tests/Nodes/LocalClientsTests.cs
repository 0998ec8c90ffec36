using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Nodes;

public sealed class LocalClientsTests
{
    [Fact]
    public void Id_FollowsFromTheServers()
    {
        Assert.Equal(LocalClients.IdOf("a"), LocalClients.IdOf("a"));
        Assert.NotEqual(LocalClients.IdOf("a"), LocalClients.IdOf("b"));
    }

    [Fact]
    public async Task Address_IsTheAdvertisedOne_IfTheServerListensOnAllAddresses()
    {
        await using var server = await TestServer.StartAsync(settings => settings with
        {
            Http = settings.Http with { Address = "0.0.0.0" },
            Client = new() { Enabled = true },
            Clock = new() { Mode = ClockMode.Manual },
        });

        var node = await server.ReadNodeAsync(LocalClients.IdOf(server.App.ServerId).ToString());

        var advertised = (await server.SendOkAsync("GET", "/v1/agent/self")).GetProperty("config").GetProperty("AdvertiseAddrs");
        Assert.Equal($"127.0.0.1:{server.Port}", node.GetProperty("HTTPAddr").GetString());
        Assert.Equal($"127.0.0.1:{server.Port}", advertised.GetProperty("HTTP").GetString());
    }
}
