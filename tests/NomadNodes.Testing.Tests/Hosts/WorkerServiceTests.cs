extern alias Web;

using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.Hosts;

/// <summary>
/// <c>WithNomad</c> runs a service without a web application, and keeps the application of any other. build/install-check.sh tests a
/// service from <c>dotnet new worker</c>.
/// </summary>
public sealed class WorkerServiceTests
{
    [Fact]
    public async Task Worker_Runs()
    {
        await using var nomad = await StartAsync();
        await using var service = new Factory(Watching("1m")).WithNomad(nomad, useClock: true);
        var host = service.Services.GetRequiredService<IHost>();
        await nomad.Requests.WaitForWatchersAsync("/v1/nodes");

        await nomad.Clock.RunForAsync(host, TimeSpan.FromSeconds(150));

        await nomad.Requests.ShouldHaveAsync("WATCH", "/v1/nodes", count: 3);
        await nomad.Warnings.ShouldBeEmptyAsync();
    }

    [Fact]
    public async Task Worker_Runs_WithoutTheClock()
    {
        await using var nomad = await NomadServer.StartAsync();
        await using var service = new Factory(Watching("1m")).WithNomad(nomad);

        Assert.Null(service.Services.GetService<TimeProvider>());
        await nomad.Requests.WaitForWatchersAsync("/v1/nodes");
    }

    [Fact]
    public async Task StartThatRetries_Finishes_WithinAClockRun()
    {
        await using var nomad = await StartAsync();
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/nodes", Status = 500, Count = 2 });
        using var http = nomad.CreateClient();
        var loader = HostKit.WorkIn(Place.Start, async stop =>
        {
            while (!(await http.GetAsync(new Uri("/v1/nodes", UriKind.Relative), stop)).IsSuccessStatusCode)
            {
                await Task.Delay(TimeSpan.FromMinutes(1), nomad.Clock.Provider, stop);
            }
        });
        await using var service = new Factory(host => host.ConfigureServices(services => services.AddSingleton(loader)))
            .WithNomad(nomad, useClock: true);

        await nomad.Clock.RunAsync(Task.Run(() => service.Services));

        Assert.True(service.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStarted.IsCancellationRequested);
        await nomad.Requests.ShouldHaveAsync("GET", "/v1/nodes", count: 3);
    }

    [Fact]
    public async Task ServiceWithoutAddHttpClient_HasNoFactory_AsInProduction()
    {
        await using var nomad = await StartAsync();
        await using var service = new Factory(_ => { }).WithNomad(nomad, useClock: true);

        Assert.False(service.Services.GetRequiredService<IServiceProviderIsService>().IsService(typeof(IHttpClientFactory)));
        Assert.Same(nomad.Clock.Provider, service.Services.GetService<TimeProvider>());
    }

    [Fact]
    public async Task Sweep_FailsAWorker_WhoseWaitOutlastsItsTimeout()
    {
        var error = await SweepKit.FailAsync(
            async run =>
            {
                await using var factory = new Factory(Watching("5m"));
                run.StartService(() => factory.WithNomad(run.Nomad, useClock: true).Services.GetRequiredService<IHost>());
                await run.Nomad.Clock.RunForAsync(run.Service, TimeSpan.FromMinutes(10));
            },
            configure: null);

        Assert.Contains("HttpClient.Timeout of 100 seconds", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ServiceWithUseStartup_KeepsItsApplicationAndItsName()
    {
        await using var nomad = await StartAsync();
        await using var plain = new Factory(host => host.ConfigureWebHost(web => web.UseStartup<Startup>()));
        await using var service = plain.WithNomad(nomad);

        Assert.Equal("startup", await service.CreateClient().GetStringAsync("/"));
        Assert.Equal(NameOf(plain), NameOf(service));

        static string NameOf(WebApplicationFactory<Web::Program> factory) =>
            factory.Services.GetRequiredService<IHostEnvironment>().ApplicationName;
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task ApplicationOfTheTest_Stays(bool isFirst)
    {
        await using var nomad = await StartAsync();
        await using var worker = new Factory(_ => { });
        var service = isFirst ? worker.WithWebHostBuilder(Own).WithNomad(nomad) : worker.WithNomad(nomad).WithWebHostBuilder(Own);

        Assert.Equal("own", await service.CreateClient().GetStringAsync("/"));

        static void Own(IWebHostBuilder web) => web.Configure(app => app.Run(context => context.Response.WriteAsync("own")));
    }

    private static Task<NomadServer> StartAsync() => NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

    private static Action<IHostBuilder> Watching(string wait) => host =>
        host.ConfigureServices((context, services) => NodeWatcher.AddTo(services, new Uri(context.Configuration["NOMAD_ADDR"]!), wait));

    /// <summary>Takes only the content root from its entry point.</summary>
    private sealed class Factory(Action<IHostBuilder> configure) : WebApplicationFactory<Web::Program>
    {
        protected override IHostBuilder CreateHostBuilder()
        {
            var builder = new HostBuilder();
            configure(builder);
            return builder;
        }
    }

    private sealed class Startup
    {
        public static void Configure(IApplicationBuilder app) => app.Run(context => context.Response.WriteAsync("startup"));
    }
}
