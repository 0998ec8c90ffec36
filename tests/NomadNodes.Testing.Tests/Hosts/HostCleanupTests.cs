using Microsoft.Extensions.Hosting;
using static NomadNodes.Testing.Tests.Hosts.HostKit;
using static NomadNodes.Testing.Tests.SweepKit;

namespace NomadNodes.Testing.Tests.Hosts;

/// <summary>The stop and the disposal of a host neither hang a sweep, nor prevent the restart after a crash.</summary>
public sealed class HostCleanupTests
{
    // Each sweep waits in real time for a cleanup that cannot end, so they run together.
    [Fact]
    public Task CleanupThatCannotEnd_IsAbandoned() => Task.WhenAll(
        CrashAsync(signOff => WorkIn(Place.Stopping, signOff)),
        CrashAsync(signOff => WorkIn(Place.Stopping, _ => signOff(CancellationToken.None))),
        CrashAsync(signOff => WorkIn(Place.Stop, signOff)),
        CrashAsync(signOff => WorkIn(Place.Stopped, signOff)),
        CrashAsync(signOff => WorkIn(Place.Disposal, signOff)),
        CrashAsync(signOff => new WorkerWithSignOff(_ => Task.CompletedTask, signOff)),
        CrashAsync(signOff => WorkIn(Place.Stopping, _ => signOff(CancellationToken.None)), alsoInTheDisposal: true),
        CrashInTheStopAsync(),
        CrashAWebApplicationAsync(),
        BlockInTheDisposalAsync());

    [Fact]
    public async Task ExceptionOfACleanup_IsNoFinding()
    {
        var result = await NomadSweep.RunAsync(
            async run =>
            {
                using var http = run.Nomad.CreateClient();
                run.StartService(() => Build(
                    _ => WorkIn(Place.Execute, stop => AddPoolAsync(http, run.Nomad.Clock.Provider, stop)),
                    _ => WorkIn(Place.Stop, _ => throw new InvalidOperationException("in the stop")),
                    _ => WorkIn(Place.Disposal, _ => throw new InvalidOperationException("in the disposal"))));
                await run.Nomad.Clock.RunAsync(run.Service);
            },
            o => o.Only = $"{Write}:crash-before");

        Assert.Single(result.Passed);
    }

    private static Task CrashAsync(Func<Func<CancellationToken, Task>, IHostedService> cleanup, bool alsoInTheDisposal = false) =>
        ShouldStartAgainAsync(write =>
        [
            _ => WorkIn(Place.Execute, async stop =>
            {
                await write(stop);
                await Task.Delay(Timeout.Infinite, stop);
            }),
            _ => cleanup(write),
            _ => WorkIn(Place.Disposal, stop => alsoInTheDisposal ? write(stop) : Task.CompletedTask),
        ]);

    private static Task CrashInTheStopAsync() => ShouldStartAgainAsync(write =>
    [
        life => WorkIn(Place.Started, _ => Task.Run(life.StopApplication, CancellationToken.None)),
        _ => WorkIn(Place.Stop, write),
    ]);

    private static async Task ShouldStartAgainAsync(
        Func<Func<CancellationToken, Task>, Func<IHostApplicationLifetime, IHostedService>[]> services)
    {
        List<TimeSpan> starts = [];

        var result = await NomadSweep.RunAsync(
            async run =>
            {
                var time = run.Nomad.Clock.Provider;
                // The sign-off at the end of the run needs the client, too.
                var http = run.Nomad.CreateClient();
                run.CancellationToken.Register(http.Dispose);
                run.StartService(() =>
                {
                    starts.Add(time.GetUtcNow().TimeOfDay);
                    return Build(services(stop => AddPoolAsync(http, time, stop)));
                });
                await run.Nomad.Clock.RunForAsync(3 * Minute);
                Assert.NotNull(await run.Nomad.Pools.FindOrNullAsync("web"));
            },
            o => o.Only = $"{Write}:crash-before");

        Assert.Single(result.Passed);
        Assert.Equal([TimeSpan.Zero, Seconds(20)], starts);
    }

    // Its entry point stops it, with a token that the sweep cannot cancel.
    private static async Task CrashAWebApplicationAsync()
    {
        var result = await NomadSweep.RunAsync(
            async run =>
            {
                var time = run.Nomad.Clock.Provider;
                using var http = run.Nomad.CreateClient();
                await using var web = new WebApplication();
                Task WriteAsync(CancellationToken stop) => AddPoolAsync(http, time, stop);
                run.StartService(() => web.Start(new WorkerWithSignOff(WriteAsync, WriteAsync)));
                await run.Nomad.Clock.RunForAsync(3 * Minute);
            },
            o => o.Only = $"{Write}:crash-before");

        Assert.Single(result.Passed);
    }

    private static async Task BlockInTheDisposalAsync()
    {
        using var released = new ManualResetEventSlim();
        try
        {
            var sweep = NomadSweep.RunAsync(
                async run =>
                {
                    using var http = run.Nomad.CreateClient();
                    run.StartService(() => Build(
                        life => WorkIn(Place.Execute, async stop =>
                        {
                            await AddPoolAsync(http, run.Nomad.Clock.Provider, stop);
                            life.StopApplication();
                        }),
                        _ => WorkIn(Place.Disposal, _ => Task.FromResult(released.Wait(10 * Minute, CancellationToken.None)))));
                    await run.Nomad.Clock.RunAsync(run.Service);
                },
                o => o.Only = $"{Write}:error");

            Assert.Single((await sweep.WaitAsync(2 * Minute)).Passed);
        }
        finally
        {
            released.Set();
        }
    }

    /// <summary>A worker that is not cancelled before it has signed off.</summary>
    private sealed class WorkerWithSignOff(Func<CancellationToken, Task> work, Func<CancellationToken, Task> signOff) : BackgroundService
    {
        public override async Task StopAsync(CancellationToken cancellationToken)
        {
            await signOff(cancellationToken);
            await base.StopAsync(cancellationToken);
        }

        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await work(stoppingToken);
            await Task.Delay(Timeout.Infinite, stoppingToken);
        }
    }
}
