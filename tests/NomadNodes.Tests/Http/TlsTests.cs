using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.State;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http;

public sealed class TlsTests : IDisposable
{
    private readonly TestCertificates _certificates = new();

    [Fact]
    public async Task Client_ThatKnowsTheRoot_IsAnswered()
    {
        await using var app = await StartAsync(Tls);
        using var client = ClientOf(app);

        Assert.Equal(Uri.UriSchemeHttps, app.Address.Scheme);
        Assert.StartsWith("[", await client.GetStringAsync("/v1/nodes"), StringComparison.Ordinal);
        Assert.Contains("answers at https://127.0.0.1:", StartBanner.Of(app), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Client_ThatKnowsAnotherRoot_DoesNotTrustTheServer()
    {
        using var others = new TestCertificates();
        await using var app = await StartAsync(Tls);
        using var client = ClientOf(app, root: others.Root);

        await Assert.ThrowsAsync<HttpRequestException>(() => client.GetStringAsync("/v1/nodes"));
    }

    [Fact]
    public async Task Client_NeedsACertificateOfTheRoots_WhereTheyAreVerified()
    {
        using var others = new TestCertificates();
        await using var app = await StartAsync(Tls with { CaFile = _certificates.RootFile, VerifyClient = true });
        using var known = ClientOf(app, _certificates.Leaf);
        using var unknown = ClientOf(app, others.Leaf);
        using var nobody = ClientOf(app);

        Assert.Equal(HttpStatusCode.OK, (await known.GetAsync(new Uri("/v1/nodes", UriKind.Relative))).StatusCode);
        await Assert.ThrowsAsync<HttpRequestException>(() => unknown.GetStringAsync("/v1/nodes"));
        await Assert.ThrowsAsync<HttpRequestException>(() => nobody.GetStringAsync("/v1/nodes"));
    }

    [Theory]
    [InlineData("missing", "Http:Tls:CertFile: 'missing' cannot be used: ")]
    [InlineData("root.key", "Http:Tls:CertFile: 'root.key' cannot be used: the file does not contain a certificate")]
    public async Task CertFile_IsAFault_IfItCannotBeUsed(string file, string fault)
    {
        var error = await Assert.ThrowsAsync<SettingsException>(() => StartAsync(Tls with { CertFile = _certificates.PathOf(file) }));

        Assert.StartsWith(
            fault,
            Assert.Single(error.Faults).Replace(_certificates.Folder + Path.DirectorySeparatorChar, "", StringComparison.Ordinal),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task KeyFile_IsAFault_IfItIsAnotherCertificates()
    {
        var error = await Assert.ThrowsAsync<SettingsException>(() => StartAsync(Tls with { KeyFile = _certificates.PathOf("root.key") }));

        Assert.StartsWith("Http:Tls:KeyFile: ", Assert.Single(error.Faults), StringComparison.Ordinal);
    }

    [Fact]
    public Task BlockingQuery_Ends_WhenItsClientLeaves_Tls12() => LeaveBlockingQueryAsync(SslProtocols.Tls12);

    [SystemFact(Needs.Tls13)]
    public Task BlockingQuery_Ends_WhenItsClientLeaves_Tls13() => LeaveBlockingQueryAsync(SslProtocols.Tls13);

    [Fact]
    public Task Write_IsApplied_IfItsClientClosesAtOnce_Tls12() => WriteAndCloseAsync(SslProtocols.Tls12);

    // The client has not read the session tickets that follow this handshake, so its close is a reset.
    // Its request and its close can also arrive before the server has finished the handshake.
    [SystemFact(Needs.Tls13, Needs.DataAfterReset)]
    public Task Write_IsApplied_IfItsClientClosesAtOnce_Tls13() => WriteAndCloseAsync(SslProtocols.Tls13);

    [Fact]
    public async Task ExcessConnection_IsRejectedAfterTheHandshake()
    {
        await using var app = await StartAsync(Tls, maxConnectionsPerClient: 1);
        await using var first = await ConnectAsync(app, SslProtocols.None);
        using var client = ClientOf(app);

        Assert.Equal(HttpStatusCode.TooManyRequests, (await client.GetAsync(new Uri("/v1/nodes", UriKind.Relative))).StatusCode);
    }

    [Fact]
    public Task ClientOfAnIntermediate_IsServedAtEachConnection_Tls12() => ReconnectAsync(SslProtocols.Tls12);

    [SystemFact(Needs.Tls13)]
    public Task ClientOfAnIntermediate_IsServedAtEachConnection_Tls13() => ReconnectAsync(SslProtocols.Tls13);

    public void Dispose() => _certificates.Dispose();

    private TlsSettings Tls => new() { CertFile = _certificates.LeafFile, KeyFile = _certificates.LeafKeyFile };

    private static Task<ServerApp> StartAsync(TlsSettings tls, int maxConnectionsPerClient = 0) => ServerApp.StartAsync(new ServerSettings
    {
        Http = new HttpSettings { Port = 0, Tls = tls, MaxConnectionsPerClient = maxConnectionsPerClient },
        Data = new DataSettings { Directory = "" },
        Log = new LogSettings { Level = LogDetail.Off },
    });

    private static async Task ReconnectAsync(SslProtocols protocol)
    {
        using var pki = new TestPki();
        await using var app = await StartAsync(pki.Settings("server middle", "root"));
        var trust = TrustAnchors.CreateOfflinePolicy();
        trust.TrustMode = X509ChainTrustMode.CustomRootTrust;
        trust.CustomTrustStore.ImportFromPemFile(pki.File("root"));
        var options = new SslClientAuthenticationOptions
        {
            CertificateChainPolicy = trust,
            EnabledSslProtocols = protocol,
            ClientCertificateContext = SslStreamCertificateContext.Create(
                PemCertificate.Load(pki.File("client"), pki.KeyFile("client")), PemCertificate.LoadAll(pki.File("middle")), offline: true),
        };
        using var client = new HttpClient(new SocketsHttpHandler { SslOptions = options }) { BaseAddress = app.Address };
        // .NET resumes a session only with a server that has a name.
        client.DefaultRequestHeaders.Host = "server.global.nomad";
        client.DefaultRequestHeaders.ConnectionClose = true;

        for (var connections = 0; connections < 3; connections++)
        {
            Assert.StartsWith("[", await client.GetStringAsync("/v1/nodes"), StringComparison.Ordinal);
        }
    }

    private async Task LeaveBlockingQueryAsync(SslProtocols protocol)
    {
        await using var app = await StartAsync(Tls);
        var readers = app.Cluster.Get<BlockedReaders>();
        await using (var connection = await ConnectAsync(app, protocol))
        {
            await connection.WriteAsync("GET /v1/nodes?index=999999 HTTP/1.1\r\nHost: localhost\r\n\r\n"u8.ToArray());
            await Timeouts.WaitUntilAsync(() => readers.Count == 1);
            await connection.ShutdownAsync();
        }

        await Timeouts.WaitUntilAsync(() => readers.Count == 0);
    }

    private async Task WriteAndCloseAsync(SslProtocols protocol)
    {
        const int Writes = 20;
        await using var app = await StartAsync(Tls);
        var before = app.Cluster.Store.Current.NodePools.Count;

        for (var number = 0; number < Writes; number++)
        {
            await using var connection = await ConnectAsync(app, protocol);
            await connection.WriteAsync(Encoding.ASCII.GetBytes(
                $"PUT /v1/node/pools HTTP/1.1\r\nHost: localhost\r\nContent-Length: 14\r\n\r\n{{\"Name\":\"p{number:00}\"}}"));
            await connection.ShutdownAsync();
        }

        await Timeouts.WaitUntilAsync(() => app.Cluster.Store.Current.NodePools.Count == before + Writes);
    }

    private async Task<SslStream> ConnectAsync(ServerApp app, SslProtocols protocol)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(app.Address.Host, app.Address.Port);
        var chain = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        chain.CustomTrustStore.Add(_certificates.Root);
        var stream = new SslStream(new NetworkStream(socket, ownsSocket: true));
        await stream.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
        {
            TargetHost = app.Address.Host,
            CertificateChainPolicy = chain,
            EnabledSslProtocols = protocol,
        });
        return stream;
    }

    private HttpClient ClientOf(ServerApp app, X509Certificate2? certificate = null, X509Certificate2? root = null)
    {
        var chain = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        chain.CustomTrustStore.Add(root ?? _certificates.Root);
        var options = new SslClientAuthenticationOptions { CertificateChainPolicy = chain };
        if (certificate is not null)
        {
            options.ClientCertificates = [certificate];
        }

        return new HttpClient(new SocketsHttpHandler { SslOptions = options }) { BaseAddress = app.Address };
    }
}
