extern alias Web;

using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace NomadNodes.Testing.Tests;

/// <summary>A service under WithNomad does not reach the cluster of the shell. The tests set variables, so they run alone.</summary>
[CollectionDefinition(nameof(InheritedAddressTests), DisableParallelization = true)]
[Collection(nameof(InheritedAddressTests))]
public sealed class InheritedAddressTests : IAsyncLifetime
{
    private static readonly string[] Variables = ["NOMAD_ADDR", "NOMAD_EMULATOR_ADDR"];

    private readonly Dictionary<string, string?> _inherited = Variables.ToDictionary(name => name, Environment.GetEnvironmentVariable);
    private readonly ConcurrentQueue<string> _received = new();
    private WebApplication _shellsCluster = null!;

    private Uri ShellsAddress => new(_shellsCluster.Urls.Single());

    public async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        _shellsCluster = builder.Build();
        _shellsCluster.MapGet("/{place}", (string place) => _received.Enqueue(place));
        await _shellsCluster.StartAsync();
        Environment.SetEnvironmentVariable("NOMAD_ADDR", ShellsAddress.ToString());
        Environment.SetEnvironmentVariable("NOMAD_EMULATOR_ADDR", null);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var (name, value) in _inherited)
        {
            Environment.SetEnvironmentVariable(name, value);
        }

        await _shellsCluster.DisposeAsync();
    }

    [Theory]
    [InlineData("http://127.0.0.1:{0}")]
    [InlineData("http://user:password@LOCALHOST:{0}/")]
    [InlineData("127.0.0.1:{0}")]
    public async Task Service_IsRefusedEverywhere_AndTheServerReportsIt(string variable)
    {
        Environment.SetEnvironmentVariable("NOMAD_ADDR", variable.Replace("{0}", $"{ShellsAddress.Port}", StringComparison.Ordinal));
        var nomad = await NomadServer.StartAsync();

        var service = await RunServiceAsync(nomad, ShellsAddress);

        Assert.Empty(_received);
        Assert.Equal(Service.Places, service.Refused.Distinct().Order());
        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.DisposeAsync().AsTask());
        Assert.StartsWith($"GET {ShellsAddress}", error.Message, StringComparison.Ordinal);
        Assert.Contains("do not call AddEnvironmentVariables() again", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task OtherTest_StillReachesTheCluster_WhileTheServiceRuns()
    {
        await using var nomad = await NomadServer.StartAsync();
        await using var factory = new WebApplicationFactory<Web::Program>().WithNomad(nomad);
        await Task.Run(() => factory.Services);

        await GetAsync(ShellsAddress, "other-test");

        Assert.Equal(["other-test"], _received);
        Assert.Equal(ShellsAddress.ToString(), Environment.GetEnvironmentVariable("NOMAD_ADDR"));
    }

    [Fact]
    public async Task ServerOfTheTest_IsNotRefused()
    {
        await using var nomad = NomadServer.Connect(ShellsAddress);

        await RunServiceAsync(nomad, ShellsAddress);

        Assert.Equal(Service.Places, _received.Distinct().Order());
    }

    [Fact]
    public async Task ServerOfExec_IsNotRefused()
    {
        Environment.SetEnvironmentVariable("NOMAD_EMULATOR_ADDR", ShellsAddress.ToString());
        await using var nomad = await NomadServer.StartAsync();

        await RunServiceAsync(nomad, ShellsAddress);

        Assert.Equal(Service.Places, _received.Distinct().Order());
    }

    [Fact]
    public async Task OtherServerOfTheProcess_IsNotRefused()
    {
        await using var nomad = await NomadServer.StartAsync();
        await using var cluster = await nomad.Clusters.CreateAsync("second");
        Environment.SetEnvironmentVariable("NOMAD_ADDR", nomad.Address.ToString());

        Assert.Empty((await RunServiceAsync(cluster, nomad.Address)).Refused);
    }

    [Fact]
    public async Task Sweep_FailsForARefusalThatTheServiceHasCaught()
    {
        var error = await Assert.ThrowsAsync<NomadAssertionException>(
            () => NomadSweep.RunAsync(run => RunServiceAsync(run.Nomad, ShellsAddress)));

        Assert.Contains("was refused", error.Message, StringComparison.Ordinal);
        Assert.Empty(_received);
    }

    [Fact]
    public async Task StartService_GuardsATask()
    {
        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => NomadSweep.RunAsync(async run =>
        {
            run.StartService(_ => GetAsync(ShellsAddress, "task"));
            await run.Service;
        }));

        Assert.Contains("/task was refused", error.Message, StringComparison.Ordinal);
        Assert.Empty(_received);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task StartService_GuardsAHostEverywhere_AlsoIfTheServiceRunsIt(bool runsItself)
    {
        var service = new Service(ShellsAddress);
        var address = new TaskCompletionSource<Uri>(TaskCreationOptions.RunContinuationsAsynchronously);

        await Assert.ThrowsAsync<NomadAssertionException>(() => NomadSweep.RunAsync(async run =>
        {
            if (runsItself)
            {
                run.StartService(stop => Build().RunAsync(stop));
            }
            else
            {
                run.StartService(Build);
            }

            await GetAsync(await address.Task, "");
            await service.ExecuteTask!;
        }));
        await service.Disposal;

        Assert.Empty(_received);
        Assert.Equal(Service.Places, service.Refused.Distinct().Order());

        IHost Build()
        {
            var builder = WebApplication.CreateSlimBuilder();
            service.AddTo(builder.WebHost.UseUrls("http://127.0.0.1:0"));
            var app = builder.Build();
            app.Lifetime.ApplicationStarted.Register(() => address.SetResult(new Uri(app.Urls.Single())));
            return app;
        }
    }

    [Fact]
    public async Task StartService_LeavesTheTestUnguarded()
    {
        var error = await Record.ExceptionAsync(() => NomadSweep.RunAsync(async run =>
        {
            run.StartService(_ => Task.CompletedTask);
            await GetAsync(ShellsAddress, "test");
        }));

        Assert.DoesNotContain("was refused", error?.Message ?? "", StringComparison.Ordinal);
        Assert.Equal(["test"], _received);
    }

    [Theory]
    [InlineData("_emulator", false)]
    [InlineData("_emulator/clusters/mine", false)]
    [InlineData("_emulators", true)]
    [InlineData("_emulator/../v1/nodes", true)]
    [InlineData("v1/nodes?path=/_emulator/", true)]
    public async Task ControlApi_IsNeverRefused(string path, bool isRefused)
    {
        var nomad = await NomadServer.StartAsync();
        nomad.RefuseInheritedAddress();

        var error = await Record.ExceptionAsync(() => GetAsync(ShellsAddress, path));

        Assert.Equal(isRefused, error is NomadAssertionException);
        Assert.Same(error, await Record.ExceptionAsync(() => nomad.DisposeAsync().AsTask()));
    }

    private static async Task<HttpStatusCode> GetAsync(Uri address, string place)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var response = await http.GetAsync(new Uri(address, place));
        return response.StatusCode;
    }

    /// <summary>The host starts in another execution context than its request and its stop, as in a class fixture.</summary>
    private static async Task<Service> RunServiceAsync(NomadServer nomad, Uri address)
    {
        var service = new Service(address);
        await using (var factory = new WebApplicationFactory<Web::Program>().WithNomad(nomad).WithWebHostBuilder(service.AddTo))
        {
            using var client = await Task.Run(factory.CreateClient);
            (await client.GetAsync(new Uri("/", UriKind.Relative))).Dispose();
            await service.ExecuteTask!;
            await factory.Services.GetRequiredService<IHost>().StopAsync();
        }

        await service.Disposal;
        return service;
    }

    /// <summary>Calls an address from each place in which a service runs, and goes on after a refusal.</summary>
    private sealed class Service(Uri address) : BackgroundService, IStartupFilter, IAsyncDisposable
    {
        public static readonly string[] Places = ["disposal", "request", "start", "stop", "worker"];

        private readonly TaskCompletionSource _disposed = new();

        public ConcurrentQueue<string> Refused { get; } = new();

        public Task Disposal => _disposed.Task;

        public void AddTo(IWebHostBuilder builder) => builder
            .ConfigureLogging(logging => logging.ClearProviders())
            .ConfigureServices(services => services.AddHostedService(_ => this).AddSingleton<IStartupFilter>(this));

        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app => app.Run(_ => CallAsync("request"));

        public override async Task StartAsync(CancellationToken cancellationToken)
        {
            await CallAsync("start");
            await base.StartAsync(cancellationToken);
        }

        public override Task StopAsync(CancellationToken cancellationToken) => CallAsync("stop");

        public async ValueTask DisposeAsync()
        {
            await CallAsync("disposal");
            Dispose();
            _disposed.TrySetResult();
        }

        protected override Task ExecuteAsync(CancellationToken stoppingToken) => CallAsync("worker");

        private async Task CallAsync(string place)
        {
            try
            {
                await GetAsync(address, place);
            }
            catch (NomadAssertionException)
            {
                Refused.Enqueue(place);
            }
        }
    }
}
