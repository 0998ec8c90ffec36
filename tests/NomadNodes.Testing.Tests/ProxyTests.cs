using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace NomadNodes.Testing.Tests;

/// <summary>A service's own client reaches the servers beside a proxy. The tests set the default proxy, so they run alone.</summary>
[CollectionDefinition(nameof(ProxyTests), DisableParallelization = true)]
[Collection(nameof(ProxyTests))]
public sealed class ProxyTests : IAsyncLifetime
{
    private const HttpStatusCode FromTheProxy = HttpStatusCode.BadGateway;

    private readonly IWebProxy _inherited = HttpClient.DefaultProxy;
    private WebApplication _proxy = null!;

    public async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        _proxy = builder.Build();
        _proxy.MapGet("/{**path}", () => Results.StatusCode((int)FromTheProxy));
        await _proxy.StartAsync();
        HttpClient.DefaultProxy = new ProxyForAll(new Uri(_proxy.Urls.Single())) { Credentials = new NetworkCredential("me", "secret") };
    }

    public async ValueTask DisposeAsync()
    {
        HttpClient.DefaultProxy = _inherited;
        await _proxy.DisposeAsync();
    }

    [Fact]
    public async Task Servers_AreReachedDirectly_AlsoThoseThatStartLater()
    {
        await using var first = await NomadServer.StartAsync();
        using var http = new HttpClient();
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(http, first.Address));

        await using var second = await NomadServer.StartAsync();
        await using var cluster = await first.Clusters.CreateAsync("other");

        Assert.Equal(HttpStatusCode.OK, await StatusAsync(http, second.Address));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(http, cluster.Address));
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(http, new UriBuilder(first.Address) { Host = "localhost" }.Uri));
        Assert.True(HttpClient.DefaultProxy.IsBypassed(new UriBuilder(first.Address) { Host = "127.1.0.7" }.Uri));
    }

    [Fact]
    public async Task OtherAddresses_KeepTheProxy_AndItsCredentials()
    {
        var credentials = HttpClient.DefaultProxy.Credentials;
        await using var nomad = await NomadServer.StartAsync();
        await using var connected = NomadServer.Connect(new Uri("http://127.0.0.1:9"));
        using var http = new HttpClient();

        Assert.Equal(FromTheProxy, await StatusAsync(http, new UriBuilder(nomad.Address) { Host = "cloud.nomad.example" }.Uri));
        Assert.Equal(FromTheProxy, await StatusAsync(http, connected.Address));
        Assert.Same(credentials, HttpClient.DefaultProxy.Credentials);
    }

    [Fact]
    public async Task DefaultProxy_IsWrappedOnce()
    {
        await using var first = await NomadServer.StartAsync();
        var wrapped = HttpClient.DefaultProxy;

        await using var second = await NomadServer.StartAsync();

        Assert.Same(wrapped, HttpClient.DefaultProxy);
    }

    [Fact]
    public async Task DefaultProxy_StaysAsItIs_WithoutAProxy()
    {
        var none = HttpClient.DefaultProxy = new WebProxy();

        await using var nomad = await NomadServer.StartAsync();

        Assert.Same(none, HttpClient.DefaultProxy);
    }

    private static async Task<HttpStatusCode> StatusAsync(HttpClient http, Uri server)
    {
        using var response = await http.GetAsync(new Uri(server, "/v1/nodes"));
        return response.StatusCode;
    }

    /// <summary>Takes loopback too, as the proxy of HTTP_PROXY does.</summary>
    private sealed class ProxyForAll(Uri address) : IWebProxy
    {
        public ICredentials? Credentials { get; set; }

        public Uri GetProxy(Uri destination) => address;

        public bool IsBypassed(Uri host) => false;
    }
}
