using System.Net;
using System.Net.Sockets;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;

namespace AspireHostingTests;

public sealed class EndpointPortTests
{
    [Fact]
    public async Task Server_ListensOnThePortOfItsEndpoint()
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.DrainService_AppHost>(patience.Token);
        builder.Resources.Clear();
        builder.Configuration["DcpPublisher:RandomizePorts"] = "false";
        string[] names = ["setting", "parameter", "port", "target"];
        var ports = names.ToDictionary(name => name, _ => FindPort());
        builder.AddNomadNodes("setting", configure: o => o.Adjust = s => s with { Http = s.Http with { Port = ports["setting"] } });
        builder.AddNomadNodes("parameter", ports["parameter"]);
        builder.AddNomadNodes("port", port: 1).WithEndpoint("http", endpoint => endpoint.Port = ports["port"]);
        builder.AddNomadNodes("target").WithEndpoint("http", endpoint => endpoint.TargetPort = ports["target"]);
        await using var app = await builder.BuildAsync(patience.Token);

        await app.StartAsync(patience.Token);

        foreach (var resource in builder.Resources.OfType<NomadNodesResource>())
        {
            var server = await resource.GetServerAsync(patience.Token);
            Assert.Equal(ports[resource.Name], server.Address.Port);
            Assert.Equal(server.Address, app.GetEndpoint(resource.Name));
        }
    }

    /// <summary>Closes one connection to a free port. For a minute, Linux then gives it to no process that asks for a free one.</summary>
    private static int FindPort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var address = (IPEndPoint)listener.LocalEndpoint;
        using var client = new TcpClient();
        client.Connect(address);
        listener.AcceptTcpClient().Dispose();
        return address.Port;
    }
}
