using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Settings;

namespace AspireHostingTests;

public sealed class NomadNodesResourceTests : IAsyncLifetime
{
    private const string Token = "5ec4e7a0-0000-4000-8000-000000000001";

    private readonly CancellationToken _patience = new CancellationTokenSource(TimeSpan.FromMinutes(2)).Token;
    private readonly string _certificate = Path.GetTempFileName();
    private DistributedApplication _app = null!;
    private IResourceBuilder<NomadNodesResource> _nomad = null!;
    private IResourceBuilder<NomadNodesResource> _broken = null!;
    private IResourceBuilder<ExecutableResource> _client = null!;

    public async ValueTask InitializeAsync()
    {
        // The resources of the sample stay out: only its knowledge of Aspire's programs is needed.
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.DrainService_AppHost>(_patience);
        builder.Resources.Clear();
        // Tests use free ports instead of fixed ones, so it does not matter if this port is in use.
        _nomad = builder.AddNomadNodes("cluster", port: 1, o =>
        {
            o.Acl = true;
            o.Token = Token;
            o.Region = "eu";
        }).WithSeed("demo").WithNomadVersion("1.9");
        builder.AddNomadNodes("guarded", configure: o => o.Adjust = s => s with { Control = s.Control with { Token = "secret" } });
        builder.AddNomadNodes(
            "closed", configure: o => o.Adjust = s => s with { Control = s.Control with { Access = ControlAccess.Off } });
        builder.AddNomadNodes("secured", configure: o => o.Adjust = s => s with { Http = s.Http with { Tls = WriteCertificate() } });
        _broken = builder.AddNomadNodes("broken").WithSeed("missing.json");
        _client = builder.AddExecutable("client", "true", ".").WithExplicitStart().WithReference(_nomad);
        _app = await builder.BuildAsync(_patience);
        await _app.StartAsync(_patience);
    }

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        File.Delete(_certificate);
    }

    [Fact]
    public async Task Server_RunsInTheAppHost_WithHealthVariablesAndCommands()
    {
        var healthy = await _app.ResourceNotifications.WaitForResourceHealthyAsync("cluster", _patience);
        var server = await _nomad.Resource.GetServerAsync(_patience);
        Assert.Equal(_app.GetEndpoint("cluster"), server.Address);
        Assert.Equal("1.9", (await server.State.StatusAsync(_patience)).NomadVersion);
        Assert.Collection(
            healthy.Snapshot.Urls,
            endpoint => Assert.Equal(server.Address, new Uri(endpoint.Url)),
            link => Assert.Equal(
                ("Dashboard", $"{server.Address}_emulator/ui/#fleet?X-Nomad-Token={Token}", false),
                (link.DisplayProperties.DisplayName, link.Url, link.IsInactive)));

        var context = _app.Services.GetRequiredService<DistributedApplicationExecutionContext>();
        var client = await ExecutionConfigurationBuilder
            .Create(_client.Resource)
            .WithEnvironmentVariablesConfig()
            .BuildAsync(context, NullLogger.Instance, _patience);
        var variables = client.EnvironmentVariables.ToDictionary();
        Assert.Equal(server.Address.GetLeftPart(UriPartial.Authority), variables["NOMAD_ADDR"]);
        Assert.Equal(Token, variables["NOMAD_TOKEN"]);
        Assert.Equal("eu", variables["NOMAD_REGION"]);

        var seeded = await server.Nodes.ListAsync(cancellationToken: _patience);
        await server.Nodes.AddAsync(cancellationToken: _patience);
        Assert.True((await ExecuteAsync("reset-to-seed")).Success);
        Assert.Equal(seeded.Count, (await server.Nodes.ListAsync(cancellationToken: _patience)).Count);

        var before = (await server.Clock.GetAsync(_patience)).Now;
        Assert.True((await ExecuteAsync("advance-one-hour")).Success);
        Assert.InRange((await server.Clock.GetAsync(_patience)).Now - before, TimeSpan.FromHours(1), TimeSpan.FromHours(1.1));
    }

    [Fact]
    public async Task Server_IsHealthy_IfItsControlApiNeedsATokenOrIsOff()
    {
        foreach (var (name, status) in new[] { ("guarded", HttpStatusCode.Forbidden), ("closed", HttpStatusCode.NotFound) })
        {
            await _app.ResourceNotifications.WaitForResourceHealthyAsync(name, _patience);

            using var client = _app.CreateHttpClient(name);
            using var response = await client.GetAsync("/_emulator/health", _patience);
            Assert.Equal(status, response.StatusCode);
        }
    }

    [Fact]
    public async Task Server_IsHealthyAtAnHttpsEndpoint_IfItHasMutualTls()
    {
        var healthy = await _app.ResourceNotifications.WaitForResourceHealthyAsync("secured", _patience);

        Assert.Equal(Uri.UriSchemeHttps, _app.GetEndpoint("secured", "http").Scheme);
        Assert.All(healthy.Snapshot.Urls, link => Assert.StartsWith("https://", link.Url, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Token_SurvivesAReset_ByTheServerOfTheResource()
    {
        var server = await _nomad.Resource.GetServerAsync(_patience);

        await server.State.ResetAsync(cancellationToken: _patience);

        using var service = server.CreateClient(Token);
        using var response = await service.GetAsync("/v1/nodes", _patience);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Fact]
    public async Task Failure_IsShown_IfTheServerCannotStart()
    {
        await _app.ResourceNotifications.WaitForResourceAsync("broken", KnownResourceStates.FailedToStart, _patience);

        var error = await Assert.ThrowsAnyAsync<Exception>(() => _broken.Resource.GetServerAsync(_patience));

        // Relative to the folder of the AppHost.
        Assert.Contains(Path.Combine("samples", "DrainService.AppHost", "missing.json"), error.Message, StringComparison.Ordinal);
    }

    private TlsSettings WriteCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=nomad.example", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        File.WriteAllLines(_certificate, [certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem()]);
        return new TlsSettings { CertFile = _certificate, KeyFile = _certificate, CaFile = _certificate, VerifyClient = true };
    }

    private Task<ExecuteCommandResult> ExecuteAsync(string command) =>
        _app.ResourceCommands.ExecuteCommandAsync("cluster", command, _patience);
}
