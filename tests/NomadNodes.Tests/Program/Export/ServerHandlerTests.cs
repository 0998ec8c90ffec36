using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Text;
using NomadNodes.Cli.Export;
using NomadNodes.Http;
using NomadNodes.Tests.Http;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Program.Export;

/// <summary>What <c>export</c> sends over a connection. The test plays the proxy and the server on one socket.</summary>
public sealed class ServerHandlerTests(TestPki pki) : IClassFixture<TestPki>
{
    private const string ServerName = "server.global.nomad";
    private const string ProxyCredentials = "Proxy-Authorization: Basic bWU6cEB3\r\n";
    private const string EmptyList = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\n[]";

    [Theory]
    [InlineData("https", null)]
    [InlineData("https", "http")]
    [InlineData("https", "https")]
    [InlineData("https", "socks5")]
    [InlineData("http", "http")]
    [InlineData("http", "https")]
    [InlineData("http", "socks5")]
    public async Task Request_HasTheHostOfTheAddress_AndTlsHasTheServerName(string scheme, string? proxyScheme)
    {
        using var listener = Listen();
        var own = listener.LocalEndPoint!.ToString()!;
        var host = proxyScheme is null ? own : "127.0.0.1:1";
        using var client = CreateClient($"{scheme}://{host}", proxyScheme is null ? null : $"{proxyScheme}://me:p%40w@{own}");

        var response = client.GetStringAsync("/v1/job/a%2Fb?namespace=*");
        await using var connection = await AcceptAsync(listener);
        var stream = proxyScheme == "https" ? await AcceptTlsAsync(connection) : connection;
        var isForwarded = scheme == "http" && proxyScheme != "socks5";
        if (proxyScheme == "socks5")
        {
            await AcceptSocksAsync(stream);
        }
        else if (proxyScheme is not null && !isForwarded)
        {
            var connect = await ExchangeAsync(stream, "HTTP/1.1 200 OK\r\n\r\n");
            Assert.StartsWith($"CONNECT {host} HTTP/1.1\r\n", connect, StringComparison.Ordinal);
            Assert.Contains(ProxyCredentials, connect, StringComparison.Ordinal);
            Assert.DoesNotContain("X-Nomad-Token", connect, StringComparison.Ordinal);
        }

        var request = await ExchangeAsync(scheme == "https" ? await AcceptTlsAsync(stream) : stream, EmptyList);

        Assert.Equal("[]", await response);
        Assert.StartsWith($"GET {(isForwarded ? $"http://{host}" : "")}/v1/job/a%2Fb?namespace=* ", request, StringComparison.Ordinal);
        Assert.Contains($"\nHost: {host}\r\n", request, StringComparison.Ordinal);
        Assert.Contains("X-Nomad-Token: t\r\n", request, StringComparison.Ordinal);
        Assert.Equal(isForwarded, request.Contains(ProxyCredentials, StringComparison.Ordinal));
    }

    [Fact]
    public async Task RefusedTunnel_IsNamed()
    {
        using var listener = Listen();
        using var client = CreateClient("https://127.0.0.1:1", $"http://{listener.LocalEndPoint}");

        var response = client.GetStringAsync("/v1/nodes");
        await using var connection = await AcceptAsync(listener);
        await ExchangeAsync(connection, "HTTP/1.1 407 Who\r\nContent-Length: 0\r\n\r\n");

        var error = await Assert.ThrowsAsync<HttpRequestException>(() => response);
        Assert.Equal("The proxy refused the connection with 407.", error.GetBaseException().Message);
    }

    [SystemFact(Needs.UnixSockets)]
    public async Task Export_ReadsFromAUnixSocket()
    {
        var path = pki.File("root") + " api.sock";
        var address = "unix:///" + path.Replace('\\', '/').TrimStart('/');
        var environment = new Dictionary<string, string> { ["NOMAD_ADDR"] = address, ["NOMAD_TOKEN"] = "t" };
        using var errors = new StringWriter();
        Task<int> ExportAsync() =>
            ExportCommand.RunAsync(["--nodes-only"], environment.GetValueOrDefault, new InstantTimers(), TextWriter.Null, errors);
        Assert.Equal(1, await ExportAsync());
        Assert.Contains("The socket does not exist.", errors.ToString(), StringComparison.Ordinal);
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(path));
        listener.Listen();

        var export = ExportAsync();
        var requests = new List<string>();
        while (await Task.WhenAny(export, listener.AcceptAsync()) is Task<Socket> accepted)
        {
            await using var connection = new NetworkStream(await accepted, ownsSocket: true);
            requests.Add(await ExchangeAsync(connection, EmptyList));
        }

        Assert.Equal(0, await export);
        Assert.StartsWith("GET /v1/nodes HTTP/1.1\r\nX-Nomad-Token: t\r\nHost: 127.0.0.1\r\n", requests[0], StringComparison.Ordinal);
    }

    private static Socket Listen()
    {
        var listener = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        listener.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        listener.Listen();
        return listener;
    }

    private static async Task<Stream> AcceptAsync(Socket listener) =>
        new NetworkStream(await listener.AcceptAsync().WaitAsync(TimeSpan.FromMinutes(1)), ownsSocket: true);

    /// <summary>Reads a request without a body, and responds.</summary>
    private static async Task<string> ExchangeAsync(Stream stream, string response)
    {
        var request = "";
        while (!request.EndsWith("\r\n\r\n", StringComparison.Ordinal))
        {
            request += await ReadAsync(stream, 1);
        }

        await stream.WriteAsync(Encoding.ASCII.GetBytes(response));
        return request;
    }

    // RFC 1928 and 1929: the methods, the credentials, and the address.
    private static async Task AcceptSocksAsync(Stream stream)
    {
        await ReadAsync(stream, (await ReadAsync(stream, 2))[1]);
        await stream.WriteAsync(new byte[] { 5, 2 });
        Assert.Equal("\u0001\u0002me\u0003p@w", await ReadAsync(stream, 8));
        await stream.WriteAsync(new byte[] { 1, 0 });
        Assert.EndsWith("\u007F\0\0\u0001\0\u0001", await ReadAsync(stream, 10), StringComparison.Ordinal);
        await stream.WriteAsync(new byte[] { 5, 0, 0, 1, 0, 0, 0, 0, 0, 0 });
    }

    private static async Task<string> ReadAsync(Stream stream, int length)
    {
        var bytes = new byte[length];
        await stream.ReadExactlyAsync(bytes);
        return Encoding.Latin1.GetString(bytes);
    }

    private async Task<Stream> AcceptTlsAsync(Stream connection)
    {
        var stream = new SslStream(connection);
        await stream.AuthenticateAsServerAsync(PemCertificate.Load(pki.File("server"), pki.KeyFile("server")));
        Assert.Equal(ServerName, stream.TargetHostName);
        return stream;
    }

    private HttpClient CreateClient(string server, string? proxy)
    {
        var tls = new ClientTls(new TlsVariables { CaFile = pki.File("middle"), ServerName = ServerName });
        return new HttpClient(new ServerHandler(new Uri(server), proxy is null ? null : new Uri(proxy), tls))
        {
            BaseAddress = new Uri(server),
            DefaultRequestHeaders = { { "X-Nomad-Token", "t" } },
        };
    }
}
