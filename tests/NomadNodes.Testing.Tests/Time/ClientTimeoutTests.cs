extern alias Web;

using System.Net;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.Time;

/// <summary>The timeout of a client from the service's factory, with <c>WithNomad(useClock: true)</c>.</summary>
public sealed class ClientTimeoutTests
{
    private const string Name = "nomad";
    private const string Watch = "/v1/nodes?index=1000";

    [Theory]
    [InlineData("GET", Watch, 100)]
    [InlineData("GET", $"{Watch}&wait=5m", 100)]
    [InlineData("GET", $"{Watch}&wait=0s", 299)]
    [InlineData("GET", $"{Watch}&wait=1m30s", 89)]
    [InlineData("POST", "/v1/jobs/statuses?index=1000", 100)]
    public async Task Watch_TimesOutOnTheClock_IfItsWaitIsLonger(string method, string path, int seconds)
    {
        await using var nomad = await StartAsync();
        await using var service = Create(nomad, seconds);
        using var client = ClientOf(service);
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        var start = nomad.Clock.Provider.GetUtcNow();

        var error = await Assert.ThrowsAsync<TaskCanceledException>(() => nomad.Clock.RunAsync(client.SendAsync(request)));

        Assert.StartsWith($"The service was cancelled: {MessageFor(seconds)}", error.Message, StringComparison.Ordinal);
        Assert.Equal(TimeSpan.FromSeconds(seconds), nomad.Clock.Provider.GetUtcNow() - start);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Exception_IsThatOfHttpClient(bool isSynchronous)
    {
        await using var nomad = await StartAsync();
        await using var service = Create(nomad, seconds: 100);
        using var client = ClientOf(service);
        using var real = new HttpClient(new Silent()) { BaseAddress = nomad.Address, Timeout = TimeSpan.FromMilliseconds(1) };
        var expected = await Assert.ThrowsAsync<TaskCanceledException>(() => real.GetAsync(Watch));
        using var request = new HttpRequestMessage(HttpMethod.Get, Watch);

        var watch = isSynchronous ? Task.Run(() => client.Send(request)) : client.SendAsync(request);
        await nomad.Requests.WaitForAsync("WATCH", "/v1/nodes");
        await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(100));

        var error = await Assert.ThrowsAsync<TaskCanceledException>(() => watch);
        Assert.Equal(expected.Message.Replace($"{real.Timeout.TotalSeconds}", "100", StringComparison.Ordinal), error.Message);
        foreach (var timeout in new[] { expected, error })
        {
            var inner = Assert.IsType<TimeoutException>(timeout.InnerException);
            Assert.Equal(Assert.IsAssignableFrom<OperationCanceledException>(inner.InnerException).Message, inner.Message);
            Assert.True(timeout.CancellationToken.IsCancellationRequested);
        }
    }

    [Theory]
    [InlineData("GET", $"{Watch}&wait=1m", 100)]
    [InlineData("GET", $"{Watch}&wait=80s", 85)]
    [InlineData("GET", $"{Watch}&wait=1h", 319)]
    [InlineData("GET", Watch, 319)]
    [InlineData("GET", Watch, null)]
    [InlineData("GET", "/v1/nodes?index=0&wait=5m", 100)]
    [InlineData("GET", "/v1/nodes", 100)]
    [InlineData("GET", "/v1/event/stream?index=1000", 100)]
    [InlineData("PUT", "/v1/system/gc?index=1000", 100)]
    [InlineData("GET", $"http://nomad.example:PORT{Watch}", 100)]
    [InlineData("GET", $"http://127.0.0.1:1{Watch}", 100)]
    public async Task Request_HasNoTimer_UnlessTheClusterCanHoldItForLonger(string method, string path, int? seconds)
    {
        await using var nomad = await StartAsync();
        await using var service = Create(nomad, seconds, http => http.ConfigurePrimaryHttpMessageHandler(() => new Silent()));
        using var client = ClientOf(service);
        using var stop = new CancellationTokenSource();
        var address = path.Replace("PORT", $"{nomad.Address.Port}", StringComparison.Ordinal);
        using var request = new HttpRequestMessage(new HttpMethod(method), address);

        var response = client.SendAsync(request, stop.Token);

        Assert.Null(nomad.Link.Clock.Provider!.Timers.Next);
        await stop.CancelAsync();
        await Assert.ThrowsAsync<TaskCanceledException>(() => response);
    }

    [Fact]
    public async Task Watch_KeepsItsResponseAndItsCancellation_BeforeTheTimeout()
    {
        await using var nomad = await StartAsync();
        await using var service = Create(nomad, seconds: 100);
        using var client = ClientOf(service);
        using var stop = new CancellationTokenSource();
        var pool = await nomad.Pools.AddAsync("a");
        var (answered, cancelled) = (client.GetAsync($"/v1/node/pools?index={pool.ModifyIndex}"), client.GetAsync(Watch, stop.Token));
        await nomad.Requests.WaitForAsync("WATCH", "/v1/*", count: 2);

        await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(99));
        await nomad.Pools.AddAsync("b");
        await stop.CancelAsync();

        using var response = await answered;
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var error = await Assert.ThrowsAsync<TaskCanceledException>(() => cancelled);
        Assert.Equal(stop.Token, error.CancellationToken);
        Assert.IsNotType<TimeoutException>(error.InnerException);
        Assert.Null(nomad.Link.Clock.Provider!.Timers.Next);
    }

    [Fact]
    public async Task TypedClient_HasTheTimeoutThatItsConstructorSets()
    {
        await using var nomad = await StartAsync();
        await using var service = Create(nomad, seconds: 600, http => http.AddTypedClient<Typed>());
        var client = service.Services.GetRequiredService<Typed>().Http;

        var error = await Assert.ThrowsAsync<TaskCanceledException>(() => nomad.Clock.RunAsync(client.GetAsync(Watch)));

        Assert.Equal(MessageFor(120), error.InnerException?.Message);
    }

    [Fact]
    public async Task Timeout_CoversTheRetriesOfAHandler()
    {
        await using var nomad = await StartAsync();
        var time = nomad.Clock.Provider;
        await using var service = Create(nomad, seconds: 100, http => http.AddHttpMessageHandler(() => new RetryAfterAMinute(time)));
        using var client = ClientOf(service);
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/nodes", Status = 500, Count = 1 });
        var start = time.GetUtcNow();

        await Assert.ThrowsAsync<TaskCanceledException>(() => nomad.Clock.RunAsync(client.GetAsync(Watch)));

        Assert.Equal(TimeSpan.FromSeconds(100), time.GetUtcNow() - start);
        await nomad.Requests.ShouldHaveAsync("WATCH", "/v1/nodes", count: 2);
    }

    [Fact]
    public async Task Watch_DoesNotTimeOut_IfAHandlerAddsAShortWait()
    {
        await using var nomad = await StartAsync();
        await using var service = Create(nomad, seconds: 100, http => http
            .AddHttpMessageHandler(() => new ShortWait())
            .ConfigurePrimaryHttpMessageHandler(() => new Silent()));
        using var client = ClientOf(service);
        using var stop = new CancellationTokenSource();
        var watch = client.GetAsync(Watch, stop.Token);

        await nomad.Clock.AdvanceAsync(TimeSpan.FromHours(1));
        await stop.CancelAsync();

        Assert.IsNotType<TimeoutException>((await Assert.ThrowsAsync<TaskCanceledException>(() => watch)).InnerException);
    }

    [Fact]
    public async Task FactoryOfTheTest_Stays()
    {
        await using var nomad = await StartAsync();
        var own = new OwnFactory();
        await using var service = new WebApplicationFactory<Web::Program>()
            .WithWebHostBuilder(host => host.ConfigureTestServices(services => services.AddSingleton<IHttpClientFactory>(_ => own)))
            .WithNomad(nomad, useClock: true);

        Assert.Same(own, service.Services.GetRequiredService<IHttpClientFactory>());
    }

    [Fact]
    public async Task Sweep_FailsAHost_ThatStopsAtTheTimeout()
    {
        var error = await SweepKit.FailAsync(
            async run =>
            {
                await using var service = Create(run.Nomad, seconds: 100, http => http.Services.AddHostedService(CreateWatcher));
                run.StartService(() => service.Services.GetRequiredService<IHost>());
                await run.Nomad.Clock.RunForAsync(TimeSpan.FromMinutes(10));
            },
            configure: null);

        Assert.Contains(MessageFor(100), error.Message);
        Assert.Contains($"request 1: GET {Watch}: ", error.Message);

        static SweepKit.Worker CreateWatcher(IServiceProvider services) =>
            new(stop => services.GetRequiredService<IHttpClientFactory>().CreateClient(Name).GetAsync(Watch, stop));
    }

    private static string MessageFor(int seconds) =>
        $"The request was canceled due to the configured HttpClient.Timeout of {seconds} seconds elapsing.";

    private static Task<NomadServer> StartAsync() => NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

    private static WebApplicationFactory<Web::Program> Create(NomadServer nomad, int? seconds, Action<IHttpClientBuilder>? adjust = null) =>
        new WebApplicationFactory<Web::Program>().WithNomad(nomad, useClock: true).WithWebHostBuilder(host => host
            .UseSetting("hostBuilder:reloadConfigOnChange", "false")
            .ConfigureLogging(logging => logging.ClearProviders())
            .ConfigureTestServices(services =>
            {
                var http = services.AddHttpClient(Name, client =>
                {
                    client.BaseAddress = nomad.Address;
                    client.Timeout = seconds is null ? Timeout.InfiniteTimeSpan : TimeSpan.FromSeconds(seconds.Value);
                });
                adjust?.Invoke(http);
            }));

    private static HttpClient ClientOf(WebApplicationFactory<Web::Program> service) =>
        service.Services.GetRequiredService<IHttpClientFactory>().CreateClient(Name);

    private sealed class Typed
    {
        public Typed(HttpClient http)
        {
            Http = http;
            http.Timeout = TimeSpan.FromSeconds(120);
        }

        public HttpClient Http { get; }
    }

    private sealed class OwnFactory : IHttpClientFactory
    {
        public HttpClient CreateClient(string name) => new();
    }

    /// <summary>Sends nothing, and never responds.</summary>
    private sealed class Silent : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            new TaskCompletionSource<HttpResponseMessage>().Task.WaitAsync(cancellationToken);
    }

    private sealed class ShortWait : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            request.RequestUri = new Uri($"{request.RequestUri}&wait=30s");
            return base.SendAsync(request, cancellationToken);
        }
    }

    private sealed class RetryAfterAMinute(TimeProvider time) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            (await base.SendAsync(request, cancellationToken)).Dispose();
            await Task.Delay(TimeSpan.FromMinutes(1), time, cancellationToken);
            return await base.SendAsync(request, cancellationToken);
        }
    }
}
