extern alias Web;

using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace NomadNodes.Testing.Tests;

/// <summary>The small services and hosts that the tests of sweeps share.</summary>
internal static class SweepKit
{
    public const string Write = "WRITE /v1/node/pools#1";

    public static TimeSpan Minute { get; } = TimeSpan.FromMinutes(1);

    public static Task<NomadAssertionException> FailAsync(Func<SweepRun, Task> test, Action<SweepOptions>? configure) =>
        Assert.ThrowsAsync<NomadAssertionException>(() => NomadSweep.RunAsync(test, configure));

    public static async Task AddPoolAsync(HttpClient http, TimeProvider time, CancellationToken stop)
    {
        while (await Record.ExceptionAsync(SendAsync) is not null)
        {
            await Task.Delay(TimeSpan.FromSeconds(20), time, stop);
        }

        async Task SendAsync() => (await http.PutAsJsonAsync("/v1/node/pools", new { Name = "web" }, stop)).EnsureSuccessStatusCode();
    }

    public static IHost HostOf(params IHostedService[] services)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        Array.ForEach(services, service => builder.Services.AddSingleton(_ => service));
        return builder.Build();
    }

    /// <summary>Starts a web application that ends with <c>app.Run()</c>.</summary>
    public sealed class WebApplication : WebApplicationFactory<Web::Program>
    {
        public IHost Start(IHostedService service) => WithWebHostBuilder(builder => builder
                .UseContentRoot(AppContext.BaseDirectory)
                .UseSetting("hostBuilder:reloadConfigOnChange", "false")
                .ConfigureLogging(logging => logging.ClearProviders())
                .ConfigureServices(services => services.AddSingleton(service)))
            .Services.GetRequiredService<IHost>();
    }

    public sealed class Worker(Func<CancellationToken, Task> work) : BackgroundService
    {
        public int Stops { get; private set; }

        public override Task StopAsync(CancellationToken cancellationToken)
        {
            Stops++;
            return base.StopAsync(cancellationToken);
        }

        protected override Task ExecuteAsync(CancellationToken stoppingToken) => work(stoppingToken);
    }

    /// <summary>Does its work during the start of the host.</summary>
    public sealed class Startup(Func<CancellationToken, Task> work) : IHostedService, IDisposable
    {
        public bool IsDisposed { get; private set; }

        public Task StartAsync(CancellationToken cancellationToken) => work(cancellationToken);

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public void Dispose() => IsDisposed = true;
    }
}
