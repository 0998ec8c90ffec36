using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using NomadNodes.Settings;
using static NomadNodes.Testing.Tests.SweepKit;

namespace NomadNodes.Testing.Tests.Hosts;

/// <summary>A failure shows what the service's host has logged, and which of its workers have returned.</summary>
public sealed class NamedCauseTests
{
    private const string Logged = "Error of Rounds: no such table";
    private const string Returned = "Quitter has returned from ExecuteAsync.";

    public static TheoryData<string> Failures => ["requests", "history", "run", "run without the host", "wait"];

    [Theory]
    [MemberData(nameof(Failures))]
    public async Task Failure_ShowsTheLogAndTheReturnedWorker_Once(string failure)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var host = await RunServiceAsync(nomad);

        var error = await Record.ExceptionAsync(() => failure switch
        {
            "requests" => nomad.Requests.ShouldHaveAsync("WRITE", "/v1/node/*/drain"),
            "history" => nomad.History.ShouldHaveDrainedWithoutForceAsync(),
            "run" => nomad.Clock.RunUntilAsync(host, () => Task.FromResult(false), Minute),
            "run without the host" => nomad.Clock.RunUntilAsync(() => Task.FromResult(false), Minute),
            _ => nomad.Nodes.WaitForAllAsync(nodes => nodes.Count > 0, timeout: TimeSpan.FromMilliseconds(1)),
        });

        AssertNamesOnlyTheCauses(error!.Message);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task WorkerThatReturnsAtTheEndOfItsHost_IsNotNamed(bool isStopped)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using (var host = await RunServiceAsync(nomad))
        {
            var rounds = host.Services.GetServices<IHostedService>().OfType<Rounds>().Single();
            await (isStopped ? host.StopAsync() : Task.Run(host.Dispose));
            await rounds.ExecuteTask!;
        }

        AssertNamesOnlyTheCauses(await FailACheckAsync(nomad));
    }

    [Fact]
    public async Task Reset_ForgetsTheHost()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var withoutHost = await FailACheckAsync(nomad);
        using var host = await RunServiceAsync(nomad);

        await nomad.State.ResetAsync();

        Assert.Equal(withoutHost, await FailACheckAsync(nomad));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Reset_ClearsTheLogOfEachSharedHost(int earlierTests)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var host = await RunServiceAsync(nomad);
        using var latestHost = await RunServiceAsync(nomad);
        var log = host.Services.GetRequiredService<ILogger<Rounds>>();
        for (var test = 0; test < earlierTests; test++)
        {
            log.Log(LogLevel.Error, default, "of an earlier test", exception: null, (text, _) => text);
            await nomad.State.ResetAsync();
        }

        await nomad.Clock.RunForAsync(host, Minute);

        var message = await FailACheckAsync(nomad);
        Assert.Contains(Logged, message, StringComparison.Ordinal);
        Assert.DoesNotContain("of an earlier test", message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Sweep_ShowsThemOnce(bool timesOut)
    {
        var error = await FailAsync(
            async run =>
            {
                run.StartService(() => BuildService(run.Nomad));
                await run.Nomad.Clock.RunUntilAsync(run.Service, () => Task.FromResult(!timesOut), Minute);
                await run.Nomad.Clock.RunForAsync(run.Service, Minute);
                await run.Nomad.History.ShouldHaveDrainedWithoutForceAsync();
            },
            configure: null);

        AssertNamesOnlyTheCauses(error.Message);
    }

    [Fact]
    public async Task TimeoutInASweep_HasNoAdviceAboutThePlan()
    {
        var error = await FailAsync(
            async run =>
            {
                using var http = run.Nomad.CreateClient();
                using var response = await http.GetAsync("/v1/nodes");
                await run.Nomad.Clock.RunUntilAsync(() => Task.FromResult(response.IsSuccessStatusCode), Minute);
            },
            o => o.Only = "GET /v1/nodes#1:error");

        Assert.Contains("Waited", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("/_emulator/sweep", error.Message, StringComparison.Ordinal);
    }

    private static void AssertNamesOnlyTheCauses(string message)
    {
        var lines = message.Split('\n', StringSplitOptions.TrimEntries);
        Assert.Equal(Returned, Assert.Single(lines, line => line.Contains("has returned", StringComparison.Ordinal)));
        Assert.Single(lines, line => line.EndsWith(Logged, StringComparison.Ordinal));
    }

    private static async Task<string> FailACheckAsync(NomadServer nomad) =>
        (await Assert.ThrowsAsync<NomadAssertionException>(() => nomad.History.ShouldHaveDrainedWithoutForceAsync())).Message;

    private static async Task<IHost> RunServiceAsync(NomadServer nomad)
    {
        var host = BuildService(nomad);
        await host.StartAsync();
        await nomad.Clock.RunForAsync(host, Minute);
        return host;
    }

    private static IHost BuildService(NomadServer nomad) =>
        HostKit.Build(services => services.AddSingleton(nomad.Clock.Provider).AddHostedService<Quitter>().AddHostedService<Rounds>());

    private sealed class Quitter(TimeProvider time) : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.Delay(TimeSpan.FromSeconds(10), time, stoppingToken);
    }

    private sealed class Rounds(TimeProvider time, ILoggerFactory logs) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            while (!stoppingToken.IsCancellationRequested)
            {
                logs.CreateLogger(nameof(Rounds)).Log(LogLevel.Error, default, "no such table", exception: null, (text, _) => text);
                await Task.Delay(TimeSpan.FromSeconds(20), time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }
}
