namespace NomadNodes.Testing.Tests;

public sealed class AllAddressesTests
{
    [Fact]
    public async Task Address_CanBeCalled_IfTheServerListensOnAllAddresses()
    {
        await using var started = await NomadServer.StartAsync(o =>
            o.Adjust = settings => settings with { Http = settings.Http with { Address = "0.0.0.0" } });
        await using var nomad = NomadServer.Connect(started.Address);

        await started.Nodes.AddAsync();

        Assert.Single(await nomad.Nodes.ListAsync());
        Assert.Equal("127.0.0.1", started.DashboardAddress.Host);
    }
}
