using NomadNodes.Testing.Tests.Support;
using NomadNodes.Tests.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Testing.Tests;

/// <summary>Connect reads Nomad's variables for TLS. The tests set variables, so they run alone.</summary>
[Collection(nameof(InheritedAddressTests))]
public sealed class TlsVariablesTests : IClassFixture<TestPki>, IDisposable
{
    private static readonly string[] Variables =
    [
        "NOMAD_CACERT", "NOMAD_CAPATH", "NOMAD_CLIENT_CERT", "NOMAD_CLIENT_KEY", "NOMAD_TLS_SERVER_NAME", "NOMAD_SKIP_VERIFY",
        "NOMAD_ADDR", "NOMAD_EMULATOR_ADDR",
    ];

    private readonly Dictionary<string, string?> _inherited = Variables.ToDictionary(name => name, Environment.GetEnvironmentVariable);
    private readonly DirectoryInfo _authorities = Directory.CreateTempSubdirectory("nomadnodes-tls-");
    private readonly TestPki _pki;

    public TlsVariablesTests(TestPki pki)
    {
        _pki = pki;
        Array.ForEach(Variables, name => Set(name, null));
    }

    public void Dispose()
    {
        foreach (var (name, value) in _inherited)
        {
            Set(name, value);
        }

        _authorities.Delete(recursive: true);
    }

    [Theory]
    [InlineData("root")]
    // A server that does not verify clients resumes sessions.
    [InlineData(null)]
    public async Task Connect_UsesTheCertificatesAndTheName_AlsoForFurtherClusters(string? caFile)
    {
        await using var started = await NomadServer.StartAsync(o => o.UseTls(_pki.Settings("server middle", caFile)));
        File.Copy(_pki.File("root"), Path.Combine(_authorities.CreateSubdirectory("nested").FullName, "ca"));
        Set("NOMAD_CAPATH", _authorities.FullName);
        Set("NOMAD_CLIENT_CERT", _pki.File("client middle"));
        Set("NOMAD_CLIENT_KEY", _pki.KeyFile("client"));
        Set("NOMAD_TLS_SERVER_NAME", "server.global.nomad");

        // The certificate does not have this host.
        await using var nomad = NomadServer.Connect(new UriBuilder(started.Address) { Host = "localhost" }.Uri);
        await using var byName = await nomad.Clusters.CreateAsync("by-name");
        await using var byPort = await nomad.Clusters.CreateAsync("by-port", o => o.Port = 0);

        foreach (var cluster in new[] { nomad, byName, byPort })
        {
            await cluster.Nodes.AddAsync();
            Assert.Single(await cluster.Nodes.ListAsync());
        }
    }

    [Theory]
    [InlineData("NOMAD_SKIP_VERIFY", "false", "Set NOMAD_CACERT")]
    [InlineData("NOMAD_CACERT", "sibling", "does not lead to one in NOMAD_CACERT")]
    [InlineData("NOMAD_CAPATH", "sibling", "does not lead to one in NOMAD_CAPATH")]
    [InlineData("NOMAD_CAPATH", "empty folder", "does not lead to one in NOMAD_CAPATH")]
    [InlineData("NOMAD_CACERT", "missing", "names a file that cannot be read")]
    [InlineData("NOMAD_CLIENT_CERT", "client", "NOMAD_CLIENT_CERT needs NOMAD_CLIENT_KEY")]
    [InlineData("NOMAD_CACERT", "middle", "set NOMAD_CLIENT_CERT and NOMAD_CLIENT_KEY")]
    [InlineData("NOMAD_SKIP_VERIFY", "true", "set NOMAD_CLIENT_CERT and NOMAD_CLIENT_KEY")]
    public async Task FailedHandshake_SaysWhatToSet(string variable, string value, string advice)
    {
        await using var started = await NomadServer.StartAsync(o => o.UseTls(_pki.Settings("server", "middle")));
        Set(variable, value switch
        {
            "true" or "false" or "missing" => value,
            "empty folder" => _authorities.FullName,
            _ => _pki.File(value),
        });

        await AssertAdviceAsync(started.Address, advice);
    }

    [Fact]
    public async Task WrongName_SaysWhatToSet()
    {
        await using var started = await NomadServer.StartAsync(o => o.UseTls(_pki.Settings("server")));
        Set("NOMAD_CACERT", _pki.File("middle"));

        await AssertAdviceAsync(new UriBuilder(started.Address) { Host = "localhost" }.Uri, "Set NOMAD_TLS_SERVER_NAME");
    }

    [Fact]
    public async Task WrongScheme_SaysTheRightOne()
    {
        await using var secured = await NomadServer.StartAsync(o => o.UseTls(_pki.Settings("server")));
        await using var plain = await NomadServer.StartAsync();

        await AssertAdviceAsync(new Uri($"http://{secured.Address.Authority}"), "begin its address with https://");
        await AssertAdviceAsync(new Uri($"https://{plain.Address.Authority}"), "begin its address with http://");
    }

    [Fact]
    public async Task ClosedPort_IsNoFailedHandshake()
    {
        using var closed = new ClosedPort();
        await using var nomad = NomadServer.Connect(new Uri($"https://{closed.Address.Authority}"));

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Nodes.AddAsync());

        Assert.EndsWith("Is the server running?", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Variables_AreIgnored_ForPlainHttpAndForAStartedServer()
    {
        Set("NOMAD_CACERT", "missing");
        Set("NOMAD_CLIENT_CERT", "missing");
        await using var secured = await NomadServer.StartAsync(o => o.UseTls(_pki.Settings("server", "middle")));
        await using var plain = await NomadServer.StartAsync();
        await using var connected = NomadServer.Connect(plain.Address);

        Assert.Empty(await secured.Nodes.ListAsync());
        Assert.Empty(await connected.Nodes.ListAsync());
    }

    [Fact]
    public async Task Guard_RefusesAnHttpsAddress_WhoseCertificateIsTrusted()
    {
        await using var shells = await ServerApp.StartAsync(new NomadServerOptions().UseTls(_pki.Settings("server")).ToSettings());
        Set("NOMAD_ADDR", shells.Address.ToString());
        Set("NOMAD_CACERT", _pki.File("middle"));
        await using var connected = NomadServer.Connect(shells.Address);
        using var http = connected.CreateClient();
        var nomad = await NomadServer.StartAsync(o => o.UseTls(_pki.Settings("server")));

        Assert.True(nomad.RefuseInheritedAddress());

        var refusal = await Assert.ThrowsAsync<NomadAssertionException>(() => http.GetAsync("/v1/nodes"));
        Assert.StartsWith($"GET {shells.Address}v1/nodes was refused.", refusal.Message, StringComparison.Ordinal);
        Assert.Empty(await nomad.Nodes.ListAsync());
        await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.DisposeAsync().AsTask());
    }

    private static void Set(string variable, string? value) => Environment.SetEnvironmentVariable(variable, value);

    private static async Task AssertAdviceAsync(Uri address, string advice)
    {
        await using var nomad = NomadServer.Connect(address);

        var error = await Assert.ThrowsAsync<NomadControlException>(() => nomad.Nodes.AddAsync());

        Assert.Contains(advice, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("Is the server running?", error.Message, StringComparison.Ordinal);
    }
}
