extern alias Web;

using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests;

public sealed class MutualTlsTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("nomadnodes-tls-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Variables_ReachTheServerAndItsClusters_WhichRefuseOtherClients()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.MutualTls = true);
        await using var other = await nomad.Clusters.CreateAsync("other");
        await other.Nodes.AddAsync(n => n.Named("web-1"));
        using var first = ClientOf(nomad);
        using var second = ClientOf(other);
        var handler = CreateHandler(name => nomad.EnvironmentVariables[name]);
        handler.SslOptions.ClientCertificates = null;
        using var anonymous = new HttpClient(handler) { BaseAddress = nomad.Address };

        Assert.Equal(["NOMAD_ADDR", "NOMAD_CACERT", "NOMAD_CLIENT_CERT", "NOMAD_CLIENT_KEY"], nomad.EnvironmentVariables.Keys.Order());
        Assert.Equal("[]", await first.GetStringAsync("/v1/nodes"));
        Assert.Contains("web-1", await second.GetStringAsync("/v1/nodes"), StringComparison.Ordinal);
        await Assert.ThrowsAsync<HttpRequestException>(() => anonymous.GetStringAsync("/v1/nodes"));
    }

    [Fact]
    public async Task ServersOfARegion_ShareAFolder_AlsoIfAdjustSetsTheRegion()
    {
        await using var global = await NomadServer.StartAsync(o => o.MutualTls = true);
        await using var first = await NomadServer.StartAsync(o => (o.MutualTls, o.Region) = (true, "eu"));
        await using var second = await NomadServer.StartAsync(o =>
        {
            o.MutualTls = true;
            o.Adjust = s => s with { Agent = s.Agent with { Region = "eu" } };
        });

        Assert.EndsWith("eu-cli-nomad.pem", first.EnvironmentVariables["NOMAD_CLIENT_CERT"], StringComparison.Ordinal);
        Assert.Equal(first.EnvironmentVariables["NOMAD_CACERT"], second.EnvironmentVariables["NOMAD_CACERT"]);
        Assert.NotEqual(first.EnvironmentVariables["NOMAD_CACERT"], global.EnvironmentVariables["NOMAD_CACERT"]);
    }

    [Fact]
    public async Task Adjust_CanChooseTheFolder()
    {
        await using var nomad = await NomadServer.StartAsync(o =>
        {
            o.MutualTls = true;
            o.Adjust = s => s with { Http = s.Http with { Tls = s.Http.Tls with { Directory = _folder.FullName } } };
        });

        Assert.Equal(Path.Combine(_folder.FullName, "nomad-agent-ca.pem"), nomad.EnvironmentVariables["NOMAD_CACERT"]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task NodeWithAGeneratedAddress_HasTheTlsOfTheServer(bool tls)
    {
        const string Seed = """{"Fill": true, "Fleet": {"Count": 1}, "Nodes": [{}, {"Name": "copied", "HTTPAddr": "192.0.2.1:4646"}]}""";
        await using var nomad = await NomadServer.StartAsync(o => (o.MutualTls, o.SeedDocument) = (tls, Seed));
        await using var other = await nomad.Clusters.CreateAsync("other");

        await other.Nodes.AddAsync();
        await other.Nodes.ScaleAsync(1);
        await other.Pools.AddClutterAsync("default");

        JsonNode?[] nodes = [.. await ExportNodesAsync(nomad), .. await ExportNodesAsync(other)];
        Assert.All(nodes, node => Assert.Equal(tls && (string?)node!["Name"] != "copied", (bool?)node!["TLSEnabled"] is true));
    }

    [Fact]
    public async Task StoredNode_StaysWithoutTls()
    {
        await using (var plain = await NomadServer.StartAsync(o => o.DataDirectory = _folder.FullName))
        {
            await plain.Nodes.AddAsync();
        }

        await using var nomad = await NomadServer.StartAsync(o => (o.MutualTls, o.DataDirectory) = (true, _folder.FullName));

        Assert.NotEqual(true, (bool?)Assert.Single(await ExportNodesAsync(nomad))!["TLSEnabled"]);
    }

    [Fact]
    public async Task Certificates_OutlastAResetAndARestart()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.MutualTls, o.DataDirectory) = (true, _folder.FullName));
        using var http = ClientOf(nomad);

        await nomad.State.ResetAsync();
        await nomad.Nodes.AddAsync(n => n.Named("web-1"));
        await nomad.RestartAsync();

        Assert.Contains("web-1", await http.GetStringAsync("/v1/nodes"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task WithNomad_GivesTheServiceItsCertificates()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.MutualTls, o.Acl, o.Clock) = (true, true, ClockMode.Manual));
        var node = await nomad.Nodes.AddAsync();
        await using var service = new WebApplicationFactory<Web::Program>()
            .WithNomad(nomad, useClock: true)
            .WithWebHostBuilder(host => host.ConfigureTestServices(services => services.ConfigureHttpClientDefaults(client =>
                client.ConfigurePrimaryHttpMessageHandler(() => CreateHandler(name => host.GetSetting(name)!)))));
        using var client = service.CreateClient();

        using var response = await client.PutAsync($"/maintenance/{node.ID}", null);

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
    }

    [Fact]
    public Task Sweep_PassesAServiceThatRetries() => NomadSweep.RunAsync(
        async run =>
        {
            using var http = ClientOf(run.Nomad);
            await run.Nomad.Clock.RunAsync(SweepKit.AddPoolAsync(http, run.Nomad.Clock.Provider, CancellationToken.None));
            Assert.Contains(await run.Nomad.Pools.ListAsync(), pool => pool.Name == "web");
        },
        o => o.Server.MutualTls = true);

    /// <summary>Follows the row of docs/false-passes.md.</summary>
    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public async Task ServerOfAnotherCa_GetsARequest_OnlyFromAServiceThatDoesNotVerifyIt(bool verifies, int requests)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.MutualTls = true);
        await using var other = await NomadServer.StartAsync(o => o.UseTls(new TlsSettings { Directory = _folder.FullName }));
        var handler = CreateHandler(name => (name == "NOMAD_CACERT" ? other : nomad).EnvironmentVariables[name]);
        handler.SslOptions.RemoteCertificateValidationCallback = (_, _, _, errors) => !verifies || errors == default;
        using var http = new HttpClient(handler) { BaseAddress = nomad.Address };

        await Record.ExceptionAsync(() => http.GetStringAsync("/v1/nodes"));

        await nomad.Requests.ShouldHaveAsync("GET", "/v1/nodes", requests);
    }

    private static async Task<JsonArray> ExportNodesAsync(NomadServer nomad) =>
        JsonNode.Parse(await nomad.State.ExportAsync())!["Nodes"]!.AsArray();

    private static HttpClient ClientOf(NomadServer nomad) =>
        new(CreateHandler(name => nomad.EnvironmentVariables[name])) { BaseAddress = nomad.Address };

    /// <summary>Creates the handler of a service that reads Nomad's variables.</summary>
    private static SocketsHttpHandler CreateHandler(Func<string, string> variable)
    {
        var trust = TrustAnchors.CreateOfflinePolicy();
        trust.TrustMode = X509ChainTrustMode.CustomRootTrust;
        trust.CustomTrustStore.ImportFromPemFile(variable("NOMAD_CACERT"));
        var certificate = PemCertificate.Load(variable("NOMAD_CLIENT_CERT"), variable("NOMAD_CLIENT_KEY"));
        return new() { SslOptions = new() { CertificateChainPolicy = trust, ClientCertificates = [certificate] } };
    }
}
