using Microsoft.Extensions.Time.Testing;
using NomadNodes.Emulator.Clock;
using NomadNodes.Emulator.Requests;
using NomadNodes.Emulator.Scripts;
using NomadNodes.Settings;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class WaitForThreadsTests : IAsyncLifetime
{
    private readonly FakeTimeProvider _real = new(TestTime.Start);
    private TestServer _server = null!;

    public async ValueTask InitializeAsync() => _server =
        await TestServer.StartAsync(settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } }, time: _real);

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Theory]
    [InlineData(null, 1000)]
    [InlineData(true, 1000)]
    [InlineData(false, 100)]
    public async Task FirstWait_TakesASecond_UnlessTheStepTurnsItOff(bool? waitsForThreads, int milliseconds)
    {
        await BeginSleepAsync("1h");

        Assert.Equal(TimeSpan.FromMilliseconds(milliseconds), await TimeUntilWaitingAsync(waitsForThreads));
    }

    [Fact]
    public async Task EndedThreads_CostASecondEach_UpToALimit_WhichAChangeOfANodeRenews()
    {
        for (var minutes = 1; minutes <= 20; minutes++)
        {
            await BeginSleepAsync($"{minutes}m");
        }

        List<double> seconds = [];
        for (var ended = 0; ended < 16; ended++)
        {
            seconds.Add((await TimeUntilWaitingAsync()).TotalSeconds);
            await EndOneSleepAsync();
        }

        await _server.SendOkAsync("PUT", "/_emulator/nodes", """{"Nodes": [{"Name": "a"}], "Fill": true}""");

        Assert.Equal([.. Enumerable.Repeat(1.0, 15), 0.1], seconds);
        Assert.Equal(TimeSpan.FromSeconds(1), await TimeUntilWaitingAsync());
    }

    [Fact]
    public async Task RepeatedRead_IsWork_ForTenSeconds()
    {
        await BeginSleepAsync("1m");
        await EndOneSleepAsync();

        var time = await TimeUntilWaitingAsync(work: () => _server.SendOkAsync("GET", "/v1/nodes"));

        Assert.InRange(time.TotalSeconds, 10, 12);
    }

    [Fact]
    public async Task RepeatedRead_BetweenWrites_IsWork_ForTenSeconds()
    {
        await BeginSleepAsync("1m");
        await EndOneSleepAsync();
        var writes = 0;

        var time = await TimeUntilWaitingAsync(work: async () =>
        {
            await _server.SendOkAsync("PUT", "/v1/var/a", $$$"""{"Items": {"n": "{{{writes++}}}"}}""");
            await _server.SendOkAsync("GET", "/v1/nodes");
            await _server.SendOkAsync("GET", "/v1/nodes");
        });

        Assert.InRange(time.TotalSeconds, 10, 12);
    }

    [Fact]
    public async Task RepeatedRead_IsAPollAtOnce_IfNothingHasSlept() =>
        Assert.InRange((await TimeUntilWaitingAsync(work: () => _server.SendOkAsync("GET", "/v1/nodes"))).TotalSeconds, 0, 0.5);

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task ClockOfAScript_JumpsAfterTheUsualPause(int sleeps)
    {
        var script = _server.Cluster.Get<ScriptTime>();
        for (var begun = 0; begun < sleeps; begun++)
        {
            await BeginSleepAsync("1h");
        }

        Assert.False(await script.TryJumpAsync());
        _real.Advance(TimeSpan.FromMilliseconds(100));

        Assert.True(await script.TryJumpAsync());
    }

    private async Task BeginSleepAsync(string by)
    {
        var sleepers = _server.Cluster.Get<Sleepers>();
        var before = sleepers.Count;
        _ = _server.SendAsync("POST", "/_emulator/clock/sleep", $$"""{"By": "{{by}}"}""");
        await Timeouts.WaitUntilAsync(() => sleepers.Count > before);
    }

    private async Task EndOneSleepAsync() => await _server.SendOkAsync("POST", "/_emulator/clock/advance", """{"By": "1m"}""");

    /// <summary>Looks at the service ten times in each second of real time, and lets it work before each look.</summary>
    private async Task<TimeSpan> TimeUntilWaitingAsync(bool? waitsForThreads = null, Func<Task>? work = null)
    {
        var requests = _server.Cluster.Get<OpenRequests>();
        var sleepers = _server.Cluster.Get<Sleepers>();
        var time = TimeSpan.Zero;
        while (time < TimeSpan.FromSeconds(20))
        {
            await (work?.Invoke() ?? Task.CompletedTask);
            await Timeouts.WaitUntilAsync(() => requests.Begun - requests.Ended == sleepers.Count);
            if (await IsWaitingAsync(waitsForThreads))
            {
                break;
            }

            _real.Advance(TimeSpan.FromMilliseconds(100));
            time += TimeSpan.FromMilliseconds(100);
        }

        return time;
    }

    private async Task<bool> IsWaitingAsync(bool? waitsForThreads)
    {
        var field = waitsForThreads is { } value ? $""", "WaitForThreads": {(value ? "true" : "false")}""" : "";
        var step = $$"""{"By": "0s", "Timeout": "0s"{{field}}}""";
        return (await _server.SendOkAsync("POST", "/_emulator/clock/step", step)).GetProperty("Waiting").GetBoolean();
    }
}
