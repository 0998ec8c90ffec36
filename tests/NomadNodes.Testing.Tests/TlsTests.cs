extern alias Web;

using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;
using NomadNodes.Tests.Http;

namespace NomadNodes.Testing.Tests;

/// <summary>A server that the library starts with TLS needs no environment variable.</summary>
public sealed class TlsTests(TestPki pki) : IClassFixture<TestPki>, IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("nomadnodes-tls-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("server", null)]
    [InlineData("server middle", "root")]
    [InlineData("plain", "sibling")]
    [InlineData("expired", "middle")]
    public async Task HandlesAndClients_Work_WithEveryServerCertificate(string own, string? caFile)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.UseTls(pki.Settings(own, caFile)).Acl = true);
        await using var other = await nomad.Clusters.CreateAsync("other");
        using var http = other.CreateClient();

        await other.Nodes.AddAsync(n => n.Named("web-1"));

        Assert.Equal(Uri.UriSchemeHttps, nomad.Address.Scheme);
        Assert.StartsWith("https://", other.EnvironmentVariables["NOMAD_ADDR"], StringComparison.Ordinal);
        Assert.Contains("web-1", await http.GetStringAsync("/v1/nodes"), StringComparison.Ordinal);
        Assert.Empty(await nomad.Nodes.ListAsync());
    }

    [Fact]
    public async Task Restart_Works_AlsoWithANewCertificate()
    {
        var (certificate, key) = (Path.Combine(_folder.FullName, "server.pem"), Path.Combine(_folder.FullName, "server.key"));
        File.Copy(pki.File("server"), certificate);
        File.Copy(pki.KeyFile("server"), key);
        var tls = pki.Settings("server", "middle") with { CertFile = certificate, KeyFile = key };
        await using var nomad = await NomadServer.StartAsync(o => o.UseTls(tls).DataDirectory = Path.Combine(_folder.FullName, "data"));
        using var http = nomad.CreateClient();
        await nomad.Nodes.AddAsync(n => n.Named("web-1"));

        File.Copy(pki.File("plain"), certificate, overwrite: true);
        File.Copy(pki.KeyFile("plain"), key, overwrite: true);
        await nomad.RestartAsync();

        Assert.Contains("web-1", await http.GetStringAsync("/v1/nodes"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Client_VerifiesOtherServers()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.UseTls(pki.Settings("server")));
        await using var other = await NomadServer.StartAsync(o => o.UseTls(pki.Settings("server")));
        using var http = nomad.CreateClient();

        var error = await Assert.ThrowsAsync<HttpRequestException>(() => http.GetAsync(new Uri(other.Address, "/v1/nodes")));

        Assert.IsType<AuthenticationException>(error.InnerException);
    }

    [Fact]
    public async Task WithNomad_RunsAServiceThatHasAClientCertificate()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.UseTls(pki.Settings("server", "middle")).Clock = ClockMode.Manual);
        var node = await nomad.Nodes.AddAsync();
        await using var service = new WebApplicationFactory<Web::Program>()
            .WithNomad(nomad, useClock: true)
            .WithWebHostBuilder(host => host.ConfigureTestServices(services =>
                services.ConfigureHttpClientDefaults(client => client.ConfigurePrimaryHttpMessageHandler(CreateHandler))));
        using var client = service.CreateClient();

        using var response = await client.PutAsync($"/maintenance/{node.ID}", null);
        await nomad.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        Assert.Equal("complete", (await nomad.Nodes.GetAsync(node.ID)).LastDrain?.Status);
    }

    [Fact]
    public async Task SharedClock_WaitsForASlowHandshake()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.UseTls(pki.Settings("server", "middle")).Clock = ClockMode.Manual);
        var time = nomad.Clock.Provider;
        var handler = CreateHandler();
        handler.ConnectCallback = async (context, cancellationToken) =>
        {
            var connection = new TcpClient(context.DnsEndPoint.Host, context.DnsEndPoint.Port);
            // The time of several pauses.
            await Task.Delay(TimeSpan.FromMilliseconds(300), cancellationToken);
            return connection.GetStream();
        };
        using var http = new HttpClient(handler) { BaseAddress = nomad.Address };
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(2), time);

        await nomad.Clock.RunAsync(TickAsync());

        Assert.False(timeout.IsCancellationRequested);

        async Task TickAsync()
        {
            await Task.Delay(TimeSpan.FromMinutes(1), time);
            await http.GetStringAsync("/v1/nodes", timeout.Token);
        }
    }

    [Fact]
    public async Task Sweep_PassesAServiceThatRetries_AndFindsOneThatDoesNot()
    {
        await SweepAsync((http, time) => SweepKit.AddPoolAsync(http, time, CancellationToken.None));
        var error = await Assert.ThrowsAsync<NomadAssertionException>(() =>
            SweepAsync((http, _) => http.PutAsJsonAsync("/v1/node/pools", new { Name = "web" })));

        Assert.Contains(SweepKit.Write, error.Message, StringComparison.Ordinal);

        Task SweepAsync(Func<HttpClient, TimeProvider, Task> service) => NomadSweep.RunAsync(
            async run =>
            {
                using var http = new HttpClient(CreateHandler()) { BaseAddress = run.Nomad.Address };
                await run.Nomad.Clock.RunAsync(service(http, run.Nomad.Clock.Provider));
                Assert.Contains(await run.Nomad.Pools.ListAsync(), pool => pool.Name == "web");
            },
            o => o.Server.UseTls(pki.Settings("server", "middle")));
    }

    /// <summary>Creates the handler of a service, which has its own certificate and verifies that of the server.</summary>
    private SocketsHttpHandler CreateHandler()
    {
        var trust = TrustAnchors.CreateOfflinePolicy();
        trust.TrustMode = X509ChainTrustMode.CustomRootTrust;
        trust.CustomTrustStore.ImportFromPemFile(pki.File("root"));
        trust.ExtraStore.ImportFromPemFile(pki.File("middle"));
        var certificate = PemCertificate.Load(pki.File("client"), pki.KeyFile("client"));
        return new()
        {
            SslOptions = new SslClientAuthenticationOptions { CertificateChainPolicy = trust, ClientCertificates = [certificate] },
        };
    }
}
