using System.Collections.Concurrent;
using System.Net.Security;
using NomadNodes.Http;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Http;

/// <summary>The log explains what the web server refuses without a reason.</summary>
public sealed class RefusalTests(TestPki pki) : IClassFixture<TestPki>
{
    private const string Version = " HTTP/1.1\r\nHost: localhost\r\n";

    private readonly ConcurrentQueue<string> _log = new();

    [Theory]
    [InlineData("GET /v1/nodes?filter=M\u00c3\u00bcnchen" + Version, "Percent-encode the URL")]
    [InlineData("GET /v1/node/M\u00c3\u00bcnchen" + Version, "Percent-encode the URL")]
    [InlineData("GET /v1/node/a%00" + Version, "has %00 in the path")]
    [InlineData("GET /v1/node/pools?filter=Description==%22rack+#4%22" + Version, "has a #")]
    [InlineData("POST /_emulator/reset HTTP/1.0\r\n", "proxy_http_version 1.1")]
    [InlineData("PUT /v1/system/gc HTTP/1.0\r\n", "proxy_http_version 1.1")]
    [InlineData("GET /v1/nodes" + Version + "X-Folded: a\r\n b\r\n", "Send each header on one line.")]
    [InlineData("PUT /v1/system/gc" + Version + "Content-Length: 0\r\nContent-Length: 0\r\n", "Send this header once.")]
    [InlineData("GET /v1/nodes HTTP/1.1\r\nHost: localhost:\r\n", "its Host header is not valid")]
    [InlineData("GET /v1/nodes HTTP/1.1\r\nHost: [::1%25lo]\r\n", "its Host header is not valid")]
    [InlineData("GET /v1/nodes HTTP/1.1\r\nHost: [::]:4646\r\n", "the address [::]")]
    [InlineData("GET /v1/nodes HTTP/1.1\r\nHost: :4646\r\n", "An empty host as in :4646")]
    [InlineData("GET /v1/nodes HTTP/1.1\r\nHost: ::1\r\n", "IPv6 without brackets")]
    public async Task Request_IsExplainedOnce_ForAllPorts(string head, string remedy)
    {
        await using var server = await StartAsync(new TlsSettings());
        var cluster = await server.SendOkAsync("POST", "/_emulator/clusters/other", """{"Port": 0}""");

        foreach (var port in new[] { new Uri(cluster.GetProperty("Address").GetString()!).Port, server.Port })
        {
            using var connection = new RawHttp(port);
            connection.SendText(head + "\r\n");

            Assert.Equal("HTTP/1.1 400 Bad Request", connection.Receive("GET").StatusLine);
            Assert.Contains(remedy, Assert.Single(_log), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task PlainHttp_AtATlsPort_IsExplainedOnce()
    {
        await using var server = await StartAsync(Tls);

        Assert.ThrowsAny<IOException>(() => RawHttp.Exchange(server.Port, "GET /v1/nodes"));
        Assert.ThrowsAny<IOException>(() => RawHttp.Exchange(server.Port, "PUT /v1/system/gc"));

        Assert.Contains("Begin the address with https://.", Assert.Single(_log), StringComparison.Ordinal);
    }

    [Fact]
    public async Task AcceptedClient_AndConnectionWithoutData_AreNotLogged()
    {
        await using (var server = await StartAsync(Tls))
        {
            new RawHttp(server.Port).Dispose();
            await GetAsync(server, "client");
        }

        Assert.Empty(_log);
    }

    [Theory]
    [InlineData(null, "sent no certificate")]
    [InlineData("expired", "has expired")]
    [InlineData("server", "clientAuth")]
    [InlineData("self-signed", "does not lead to one in Http:Tls:CaFile")]
    public async Task Certificate_IsExplainedOnce(string? certificate, string reason)
    {
        await using var server = await StartAsync(Tls);

        await Assert.ThrowsAsync<HttpRequestException>(() => GetAsync(server, certificate));
        await Assert.ThrowsAsync<HttpRequestException>(() => GetAsync(server, certificate));

        Assert.Contains(reason, Assert.Single(_log), StringComparison.Ordinal);
    }

    private TlsSettings Tls =>
        new() { CertFile = pki.File("server"), KeyFile = pki.KeyFile("server"), CaFile = pki.File("middle"), VerifyClient = true };

    private Task<TestServer> StartAsync(TlsSettings tls) => TestServer.StartAsync(
        settings => settings with { Http = settings.Http with { Tls = tls }, Log = new LogSettings { Level = LogDetail.Warn } },
        log: _log.Enqueue);

    private async Task GetAsync(TestServer server, string? certificate)
    {
        var handler = new SocketsHttpHandler { UseProxy = false };
        handler.SslOptions.RemoteCertificateValidationCallback = (_, own, _, _) => own?.Subject == "CN=server";
        if (certificate is not null)
        {
            handler.SslOptions.ClientCertificateContext = SslStreamCertificateContext.Create(
                PemCertificate.Load(pki.File(certificate), pki.KeyFile(certificate)), null, offline: true);
        }

        using var client = new HttpClient(handler) { BaseAddress = server.Address };
        await client.GetStringAsync("/v1/nodes");
    }
}
