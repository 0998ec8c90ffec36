using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.Hosts;

/// <summary>A method in which a host can do its work.</summary>
public enum Place
{
    Starting,
    Start,
    Started,
    Execute,
    Stopping,
    Stop,
    Stopped,
    Disposal,
}

/// <summary>Who runs a host.</summary>
public enum Way
{
    Framework,
    Clock,
    StartService,
}

/// <summary>Builds hosts that work in any method of their lifecycle, and runs them in each way.</summary>
internal static class HostKit
{
    public static TimeSpan Seconds(int count) => TimeSpan.FromSeconds(count);

    public static IHost Build(params Func<IHostApplicationLifetime, IHostedService>[] services) => Build(_ => { }, services);

    public static IHost Build(Action<IServiceCollection> configure, params Func<IHostApplicationLifetime, IHostedService>[] services)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        foreach (var service in services)
        {
            builder.Services.AddSingleton(provider => service(provider.GetRequiredService<IHostApplicationLifetime>()));
        }

        configure(builder.Services);
        return builder.Build();
    }

    /// <summary>Replaces the framework's logger factory, as Serilog does.</summary>
    public static IServiceCollection HideTheLog(IServiceCollection services) =>
        services.AddSingleton<ILoggerFactory>(NullLoggerFactory.Instance);

    public static IHostedService WorkIn(Place place, Func<CancellationToken, Task> work) =>
        place is Place.Execute ? new SweepKit.Worker(work) : new Lifecycle(place, work);

    /// <summary>Runs a host to its end, and returns the exception of the service, or null.</summary>
    /// <param name="way">Who runs the host.</param>
    /// <param name="build">Builds the host for a server.</param>
    /// <param name="atEnd">Is called when the run has ended, before any cleanup.</param>
    /// <param name="atMost">The longest advance.</param>
    public static async Task<Exception?> RunAsync(Way way, Func<NomadServer, IHost> build, Action? atEnd = null, TimeSpan? atMost = null)
    {
        var error = await Record.ExceptionAsync(way is Way.StartService ? InSweepAsync : AloneAsync);
        while (error is NomadAssertionException { InnerException: { } inner })
        {
            error = inner;
        }

        return error;

        async Task AloneAsync()
        {
            await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
            _ = nomad.Clock.Provider;
            using var host = build(nomad);
            try
            {
                await nomad.Clock.RunAsync(way is Way.Framework ? host.RunAsync() : host.StartAsync(), atMost);
                await (way is Way.Framework ? Task.CompletedTask : nomad.Clock.RunAsync(host, atMost));
            }
            finally
            {
                atEnd?.Invoke();
            }
        }

        Task InSweepAsync() => RunOnceInASweepAsync(async run =>
        {
            try
            {
                run.StartService(() => build(run.Nomad));
                await run.Nomad.Clock.RunAsync(run.Service, atMost);
            }
            finally
            {
                atEnd?.Invoke();
            }
        });
    }

    /// <summary>With <c>Only</c>, a sweep makes one run. No request reaches its point, so the run gets no failure.</summary>
    public static async Task RunOnceInASweepAsync(Func<SweepRun, Task> test)
    {
        try
        {
            await NomadSweep.RunAsync(test, o => o.Only = "GET /v1/jobs#1:error");
        }
        catch (NomadAssertionException report) when (report.InnerException is null && report.Message.Contains("1 not reached"))
        {
            // The run has ended without an exception.
        }
    }

    private sealed class Lifecycle(Place place, Func<CancellationToken, Task> work) : IHostedLifecycleService, IAsyncDisposable
    {
        public Task StartingAsync(CancellationToken cancellationToken) => EnterAsync(Place.Starting, cancellationToken);

        public Task StartAsync(CancellationToken cancellationToken) => EnterAsync(Place.Start, cancellationToken);

        public Task StartedAsync(CancellationToken cancellationToken) => EnterAsync(Place.Started, cancellationToken);

        public Task StoppingAsync(CancellationToken cancellationToken) => EnterAsync(Place.Stopping, cancellationToken);

        public Task StopAsync(CancellationToken cancellationToken) => EnterAsync(Place.Stop, cancellationToken);

        public Task StoppedAsync(CancellationToken cancellationToken) => EnterAsync(Place.Stopped, cancellationToken);

        public async ValueTask DisposeAsync() => await EnterAsync(Place.Disposal, CancellationToken.None);

        private Task EnterAsync(Place entered, CancellationToken token) => entered == place ? work(token) : Task.CompletedTask;
    }
}
