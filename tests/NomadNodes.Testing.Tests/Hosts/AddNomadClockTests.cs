using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;
using Polly.Timeout;

namespace NomadNodes.Testing.Tests.Hosts;

/// <summary>A host that the test builds, and whose worker watches the nodes.</summary>
public sealed class AddNomadClockTests
{
    private static readonly TimeSpan Span = TimeSpan.FromMinutes(5);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task ShortTimeout_FailsTheRun_BeforeAndAfterAddHttpClient(bool isFirst)
    {
        await using var nomad = await StartAsync();
        var start = nomad.Clock.Provider.GetUtcNow();
        using var host = Build(nomad, isFirst, http => http.ConfigureHttpClient(client => client.Timeout = TimeSpan.FromSeconds(20)));

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => RunAsync(nomad, host));

        Assert.Contains("HttpClient.Timeout of 20 seconds", error.Message, StringComparison.Ordinal);
        Assert.Equal(TimeSpan.FromSeconds(20), nomad.Clock.Provider.GetUtcNow() - start);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task LongTimeout_Passes_BeforeAndAfterAddHttpClient(bool isFirst)
    {
        await using var nomad = await StartAsync();
        using var host = Build(nomad, isFirst, http => http.ConfigureHttpClient(client => client.Timeout = TimeSpan.FromSeconds(63.75)));

        await RunAsync(nomad, host);

        await nomad.Requests.ShouldHaveAsync("WATCH", "/v1/nodes", count: 5);
        await nomad.Warnings.ShouldBeEmptyAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task TimeoutOfPolly_FollowsTheClock(bool isFirst)
    {
        await using var nomad = await StartAsync();
        var start = nomad.Clock.Provider.GetUtcNow();
        using var host = Build(nomad, isFirst, http => http.AddStandardResilienceHandler());

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => RunAsync(nomad, host));

        Assert.IsType<TimeoutRejectedException>(error.InnerException);
        Assert.Equal(TimeSpan.FromSeconds(30), nomad.Clock.Provider.GetUtcNow() - start);
    }

    [Fact]
    public async Task TimeoutOfAToken_FollowsTheClock()
    {
        await using var nomad = await StartAsync();
        await using var services = new ServiceCollection().AddSingleton(TimeProvider.System).AddNomadClock(nomad).BuildServiceProvider();
        var time = services.GetRequiredService<TimeProvider>();
        var start = time.GetUtcNow();
        using var http = new HttpClient { BaseAddress = nomad.Address };
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(70), time);

        await Assert.ThrowsAsync<TaskCanceledException>(() => nomad.Clock.RunAsync(http.GetAsync("/v1/nodes?index=1000", limit.Token)));

        Assert.Equal(TimeSpan.FromSeconds(70), time.GetUtcNow() - start);
    }

    [Fact]
    public async Task HostWithPolly_CanBeDisposed_AfterItsStop()
    {
        await using var nomad = await StartAsync();
        var host = Build(nomad, isFirst: false, http => http.AddStandardResilienceHandler(o =>
            o.AttemptTimeout.Timeout = o.TotalRequestTimeout.Timeout = (o.CircuitBreaker.SamplingDuration = Span) / 2));

        await RunAsync(nomad, host);

        await Task.Run(host.Dispose).WaitAsync(Timeouts.TooLong);
        await nomad.Requests.ShouldHaveAsync("WATCH", "/v1/nodes", count: 5);
    }

    [Fact]
    public async Task ServiceWithoutAddHttpClient_GetsAnErrorThatNamesIt()
    {
        await using var nomad = await StartAsync();
        await using var services = new ServiceCollection().AddNomadClock(nomad).BuildServiceProvider();

        var error = Assert.Throws<InvalidOperationException>(services.GetService<IHttpClientFactory>);

        Assert.Contains("If the factory is optional, call AddHttpClient only in the test.", error.Message, StringComparison.Ordinal);
    }

    private static Task<NomadServer> StartAsync() => NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

    private static IHost Build(NomadServer nomad, bool isFirst, Action<IHttpClientBuilder> configure) => HostKit.Build(services =>
    {
        if (isFirst)
        {
            services.AddNomadClock(nomad);
        }

        configure(NodeWatcher.AddTo(services, nomad.Address, wait: "1m"));
        if (!isFirst)
        {
            services.AddNomadClock(nomad);
        }
    });

    private static async Task RunAsync(NomadServer nomad, IHost host)
    {
        try
        {
            await host.StartAsync();
            await nomad.Requests.WaitForWatchersAsync("/v1/nodes");
            await nomad.Clock.RunForAsync(host, Span - TimeSpan.FromSeconds(1));
        }
        finally
        {
            await host.StopAsync();
        }
    }
}
