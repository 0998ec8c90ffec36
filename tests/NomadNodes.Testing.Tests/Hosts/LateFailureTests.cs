using Microsoft.Extensions.Hosting;
using NomadNodes.Settings;
using static NomadNodes.Testing.Tests.Hosts.HostKit;

namespace NomadNodes.Testing.Tests.Hosts;

/// <summary>A worker that fails after a clock run is reported, as it is without one.</summary>
public sealed class LateFailureTests : IAsyncLifetime
{
    private NomadServer _nomad = null!;

    public static TheoryData<string> Runs => ["for", "until", "to the end"];

    public async ValueTask InitializeAsync() => _nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);

    public async ValueTask DisposeAsync() => await _nomad.DisposeAsync();

    [Theory]
    [MemberData(nameof(Runs))]
    public async Task FailureInTheCleanup_FailsTheStop(string run)
    {
        using var host = await StartAsync(async stop =>
        {
            await SleepAsync(stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw new FormatException();
        });

        await RunAsync(host, run);
        await RunAsync(host, run);

        await Assert.ThrowsAsync<FormatException>(() => host.StopAsync());
    }

    [Theory]
    [MemberData(nameof(Runs))]
    public async Task CorrectWorker_Stops(string run)
    {
        using var host = await StartAsync(SleepAsync);

        await RunAsync(host, run);

        Assert.Null(await Record.ExceptionAsync(() => host.StopAsync()));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task FailureBetweenTwoRuns_FailsTheSecond_AndTheStop(bool isTimeout)
    {
        Exception failure = isTimeout ? new TaskCanceledException() : new FormatException();
        using var host = await StartAsync(async stop =>
        {
            await SleepAsync(stop);
            throw failure;
        });
        await RunAsync(host, "for");

        await _nomad.Clock.AdvanceAsync(TimeSpan.FromHours(1));

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => RunAsync(host, "for"));
        Assert.Same(failure, error.InnerException);
        Assert.Same(failure, await Record.ExceptionAsync(() => host.StopAsync()));
    }

    [Fact]
    public async Task FailureInASecondRun_IsReportedOnce()
    {
        using var host = await StartAsync(async stop =>
        {
            await SleepAsync(stop);
            throw new FormatException();
        });
        await RunAsync(host, "for");

        await Assert.ThrowsAsync<NomadAssertionException>(() => _nomad.Clock.RunForAsync(host, TimeSpan.FromHours(1)));

        Assert.Null(await Record.ExceptionAsync(() => host.StopAsync()));
    }

    [Fact]
    public async Task StopBetweenTwoRuns_IsNoFailure()
    {
        using var host = await StartAsync(SleepAsync);
        await RunAsync(host, "for");

        await host.StopAsync();

        Assert.Null(await Record.ExceptionAsync(() => _nomad.Clock.RunAsync(host)));
    }

    private Task SleepAsync(CancellationToken stop) => Task.Delay(TimeSpan.FromHours(1), _nomad.Clock.Provider, stop);

    private async Task<IHost> StartAsync(Func<CancellationToken, Task> work)
    {
        var host = Build(services => services.AddNomadClock(_nomad), _ => WorkIn(Place.Execute, work));
        await host.StartAsync();
        return host;
    }

    private Task RunAsync(IHost host, string run) => run switch
    {
        "for" => _nomad.Clock.RunForAsync(host, Seconds(1)),
        "until" => _nomad.Clock.RunUntilAsync(host, () => Task.FromResult(true)),
        _ => Assert.ThrowsAsync<NomadTimeoutException>(() => _nomad.Clock.RunAsync(host, atMost: Seconds(1))),
    };
}
