extern alias Web;

using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Testing.Control;
using NomadNodes.Testing.Tests.Hosts;

namespace NomadNodes.Testing.Tests;

/// <summary>A service does not reach a Nomad at its default address. Connect with that port affects all tests, so they run alone.</summary>
[Collection(nameof(InheritedAddressTests))]
public sealed class DefaultAddressTests : IAsyncLifetime
{
    private const string DefaultAddress = "http://127.0.0.1:4646";
    private const string ServerOfExec = "NOMAD_EMULATOR_ADDR";

    private readonly string? _inherited = Environment.GetEnvironmentVariable(ServerOfExec);

    // It stands in for the developer's agent, so that nothing is sent to the real port.
    private NomadServer _agent = null!;

    public async ValueTask InitializeAsync()
    {
        Environment.SetEnvironmentVariable(ServerOfExec, null);
        _agent = await NomadServer.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        Environment.SetEnvironmentVariable(ServerOfExec, _inherited);
        await _agent.DisposeAsync();
    }

    [Theory]
    [InlineData(DefaultAddress, true)]
    [InlineData("http://localhost:4646", true)]
    [InlineData("http://[::1]:4646", true)]
    [InlineData("http://127.1.0.1:4646", true)]
    [InlineData("http://127.0.0.1:4647", false)]
    [InlineData("http://nomad.example:4646", false)]
    public async Task WithNomad_RefusesTheDefaultPortOnLoopback(string address, bool isRefused)
    {
        var nomad = await NomadServer.StartAsync();
        await using (var service = new WebApplicationFactory<Web::Program>().WithNomad(nomad).WithWebHostBuilder(host =>
            host.ConfigureServices(services => services.AddSingleton(HostKit.WorkIn(Place.Start, _ => TryReadAsync(address))))))
        {
            _ = service.Services;
        }

        var error = await Record.ExceptionAsync(() => nomad.DisposeAsync().AsTask());

        Assert.Equal(isRefused, error?.Message.Contains("UseSetting(\"Nomad:Address\"", StringComparison.Ordinal) is true);
        Assert.Equal(isRefused ? 0 : 1, (await _agent.Requests.ListAsync(new RequestFilter { Path = "/v1/nodes" })).Count);
    }

    [Theory]
    [InlineData(Place.Start)]
    [InlineData(Place.Stop)]
    [InlineData(Place.Disposal)]
    public async Task AddNomadClock_GuardsItsHost_ButNotTheTest(Place place)
    {
        var nomad = await NomadServer.StartAsync();
        using (var host = HostKit.Build(services => services.AddNomadClock(nomad), _ => HostKit.WorkIn(place, _ => TryReadAsync())))
        {
            await host.StartAsync();
            await TryReadAsync();
            await host.StopAsync();
        }

        await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.DisposeAsync().AsTask());
        await _agent.Requests.ShouldHaveAsync("GET", "/v1/nodes", count: 1);
    }

    [Fact]
    public async Task PortOfAServerOfTheTest_IsNotRefused()
    {
        await using var shared = NomadServer.Connect(new Uri(DefaultAddress));
        await using var nomad = await NomadServer.StartAsync();

        nomad.RefuseInheritedAddress();
        await TryReadAsync("http://127.1.0.1:4646");

        await _agent.Requests.ShouldHaveAsync("GET", "/v1/nodes", count: 1);
    }

    [Fact]
    public async Task DefaultClusterOfASharedServer_IsRefused()
    {
        Environment.SetEnvironmentVariable(ServerOfExec, DefaultAddress);
        var nomad = await NomadServer.StartAsync();

        nomad.RefuseInheritedAddress();
        await TryReadAsync();

        await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.DisposeAsync().AsTask());
        await _agent.Requests.ShouldHaveAsync("GET", "/v1/nodes", count: 0);
    }

    [Theory]
    [InlineData(DefaultAddress, null, true)]
    [InlineData(DefaultAddress, "own", false)]
    [InlineData("http://own.localhost:4646", null, false)]
    public async Task AdditionalCluster_GetsOnlyTheRequestsThatNameIt(string address, string? header, bool isRefused)
    {
        using var shared = AddressGuard.For(new LinkTarget(new Uri(DefaultAddress)));
        using var guard = AddressGuard.For(new LinkTarget(new Uri(DefaultAddress), Cluster: "own"));

        guard.Enter();
        await TryReadAsync(address, header);

        Assert.Equal(isRefused, guard.Refusal is not null);
    }

    /// <summary>Goes on after a refusal, as a service that catches all exceptions does.</summary>
    private async Task TryReadAsync(string address = DefaultAddress, string? cluster = null)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false, ConnectCallback = ConnectToAgentAsync });
        if (cluster is not null)
        {
            http.DefaultRequestHeaders.Add("X-Emulator-Cluster", cluster);
        }

        await Record.ExceptionAsync(() => http.GetStringAsync($"{address}/v1/nodes"));
    }

    private async ValueTask<Stream> ConnectToAgentAsync(SocketsHttpConnectionContext context, CancellationToken stop)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPAddress.Loopback, _agent.Address.Port, stop);
        return new NetworkStream(socket, ownsSocket: true);
    }
}
