using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using NomadNodes.Testing.Control;
using NomadNodes.Testing.Tests.Support;
using static NomadNodes.Testing.Tests.Hosts.HostKit;

namespace NomadNodes.Testing.Tests.Hosts;

/// <summary>Details of the framework's host that the fixture depends on (src/NomadNodes.Testing/INTERNALS.md).</summary>
public sealed class FrameworkHostTests
{
    [Fact]
    public async Task Log_ShowsTheStart_AFailedWorker_AndTheStop()
    {
        var work = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var host = Build(_ => WorkIn(Place.Execute, _ => work.Task));
        using var events = new HostEvents(host.Services.GetRequiredService<IOptionsMonitor<LoggerFilterOptions>>().CurrentValue);
        host.Services.GetRequiredService<ILoggerFactory>().AddProvider(events);

        await host.StartAsync();
        Assert.True(events.ClearsTheWorkers);

        var failure = new InvalidOperationException("broken");
        work.SetException(failure);
        var thrown = await Record.ExceptionAsync(() => host.WaitForShutdownAsync().WaitAsync(Timeouts.TooLong));
        Assert.Same(failure, thrown);
        Assert.False(events.ClearsTheWorkers);
        Assert.Equal(1, events.Stops);
    }

    [Fact]
    public async Task End_StopsAllServicesAtOnce()
    {
        // One after the other, the last service would stop first, and wait forever.
        var firstStops = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var host = Build(
            _ => WorkIn(Place.Stop, _ => Task.FromResult(firstStops.TrySetResult())),
            _ => WorkIn(Place.Stop, _ => firstStops.Task));
        var service = ServiceHost.Of(host);
        await service.StartAsync(CancellationToken.None);

        await service.EndAsync().WaitAsync(Timeouts.TooLong);

        Assert.True(firstStops.Task.IsCompleted);
    }
}
