using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.Time;

/// <summary>The methods that run a service accept a host with several background services.</summary>
public sealed class HostTests : IAsyncLifetime
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(30);

    private NomadServer _nomad = null!;
    private TimeProvider _time = null!;
    private DateTimeOffset _start;

    private TimeSpan Passed => _time.GetUtcNow() - _start;

    public async ValueTask InitializeAsync()
    {
        _nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        _time = _nomad.Clock.Provider;
        _start = _time.GetUtcNow();
    }

    public async ValueTask DisposeAsync() => await _nomad.DisposeAsync();

    [Fact]
    public async Task Run_Ends_WithTheLastService()
    {
        using var host = await StartAsync(stop => Task.Delay(Tick, _time, stop), stop => Task.Delay(3 * Tick, _time, stop));

        await _nomad.Clock.RunAsync(host);

        Assert.Equal(3 * Tick, Passed);
    }

    [Theory]
    [InlineData("Run", typeof(InvalidOperationException))]
    [InlineData("Run", typeof(TaskCanceledException))]
    [InlineData("RunUntil", typeof(InvalidOperationException))]
    [InlineData("RunFor", typeof(InvalidOperationException))]
    [InlineData("RunFor", typeof(TaskCanceledException))]
    public async Task FirstException_FailsTheRun_WhileOtherServicesGoOn(string method, Type exception)
    {
        var failure = (Exception)Activator.CreateInstance(exception, "broken")!;
        using var host = await StartAsync(stop => Task.Delay(100 * Tick, _time, stop), CrashAsync);

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => method switch
        {
            "Run" => _nomad.Clock.RunAsync(host),
            "RunUntil" => _nomad.Clock.RunUntilAsync(host, () => Task.FromResult(false)),
            _ => _nomad.Clock.RunForAsync(host, TimeSpan.FromDays(1)),
        });

        Assert.Same(failure, error.InnerException);
        Assert.Equal(Tick, Passed);

        async Task CrashAsync(CancellationToken stop)
        {
            await Task.Delay(Tick, _time, stop);
            throw failure;
        }
    }

    [Fact]
    public async Task StopOfTheHost_IsNoFailure()
    {
        using var host = await StartAsync(stop => Task.Delay(100 * Tick, _time, stop));
        await using var timer = _time.CreateTimer(state => _ = host.StopAsync(), null, Tick, Timeout.InfiniteTimeSpan);

        await _nomad.Clock.RunAsync(host);

        Assert.Equal(Tick, Passed);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task StopApplication_StopsEachWorkerOnce(bool runsItself)
    {
        using var host = await StartAsync(stop => Task.Delay(100 * Tick, _time, stop));
        var worker = host.Services.GetServices<IHostedService>().OfType<Worker>().Single();
        var lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();
        var shutdown = runsItself ? host.WaitForShutdownAsync() : Task.CompletedTask;
        await using var timer = _time.CreateTimer(_ => lifetime.StopApplication(), null, Tick, Timeout.InfiniteTimeSpan);

        await _nomad.Clock.RunAsync(host);
        await shutdown;

        Assert.Equal(Tick, Passed);
        await _nomad.Clock.AdvanceAsync(Tick);
        Assert.Equal(1, worker.Stops);
    }

    [Fact]
    public async Task ExceptionOfAWorker_OutlivesItsHost()
    {
        var host = await StartAsync(async stop =>
        {
            await Task.Delay(2 * Tick, _time, stop);
            throw new InvalidOperationException("broken");
        });
        await _nomad.Clock.RunForAsync(host, Tick);
        await _nomad.Clock.AdvanceAsync(Tick);
        host.Dispose();

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => _nomad.Clock.RunForAsync(host, Tick));

        Assert.Equal("broken", error.InnerException?.Message);
    }

    [Fact]
    public async Task UnknownHostThatWasDisposed_SaysThatItHasStopped()
    {
        var host = await StartAsync();
        host.Dispose();

        var error = await Assert.ThrowsAsync<ObjectDisposedException>(() => _nomad.Clock.RunForAsync(host, Tick));

        Assert.StartsWith("The host has stopped", error.Message);
    }

    [Fact]
    public async Task Span_Passes_AfterAServiceHasEnded()
    {
        using var host = await StartAsync(stop => Task.Delay(Tick, _time, stop), stop => Task.Delay(100 * Tick, _time, stop));

        await _nomad.Clock.RunForAsync(host, 2 * Tick);

        Assert.Equal(2 * Tick, Passed);
    }

    [Fact]
    public async Task Host_IsRejected_IfItIsNotStarted_OrCannotEnd()
    {
        using var notStarted = Build(_ => Task.CompletedTask);
        using var empty = await StartAsync();

        var first = await Assert.ThrowsAsync<ArgumentException>(() => _nomad.Clock.RunForAsync(notStarted, Tick));
        var second = await Assert.ThrowsAsync<ArgumentException>(() => _nomad.Clock.RunAsync(empty));

        Assert.StartsWith("Worker has not been started.", first.Message);
        Assert.StartsWith("The host has no BackgroundService", second.Message);
    }

    private static IHost Build(params Func<CancellationToken, Task>[] workers)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        foreach (var work in workers)
        {
            builder.Services.AddSingleton<IHostedService>(_ => new Worker(work));
        }

        return builder.Build();
    }

    // The services run on the thread pool. Each has set its timer when this method returns.
    private static async Task<IHost> StartAsync(params Func<CancellationToken, Task>[] workers)
    {
        var host = Build(workers);
        await host.StartAsync();
        await Task.WhenAll(host.Services.GetServices<IHostedService>().OfType<Worker>().Select(worker => worker.Begun));
        return host;
    }

    private sealed class Worker(Func<CancellationToken, Task> work) : BackgroundService
    {
        private readonly TaskCompletionSource _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task Begun => _begun.Task;

        public int Stops { get; private set; }

        public override Task StopAsync(CancellationToken cancellationToken)
        {
            Stops++;
            return base.StopAsync(cancellationToken);
        }

        protected override Task ExecuteAsync(CancellationToken stoppingToken)
        {
            var task = work(stoppingToken);
            _begun.SetResult();
            return task;
        }
    }
}
