using System.Net;
using System.Text.Json;
using Microsoft.Extensions.Time.Testing;
using NomadNodes.Emulator.Clock;
using NomadNodes.Emulator.Requests;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.Tests.Support;

namespace NomadNodes.Tests.Emulator;

public sealed class SleepTests : IAsyncLifetime
{
    private const string Sleep = "/_emulator/clock/sleep";
    private const string FiveMinutes = """{"By": "5m"}""";

    private static readonly DateTimeOffset Start = new ClockSettings().Start;

    private readonly TestServer _server = new(settings => settings with { Clock = new ClockSettings { Mode = ClockMode.Manual } });

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Steps_StopAtEachSleep_WhichIsUnseen_AndGetsNoFault()
    {
        await _server.SendOkAsync("PUT", "/_emulator/faults", """{"Status": 500}""");
        await _server.SendOkAsync("PUT", "/_emulator/condition", """{"NoQuorum": true}""");
        var worker = SleepTwiceAsync();

        while (!worker.IsCompleted)
        {
            await _server.SendOkAsync("POST", "/_emulator/clock/step");
        }

        Assert.Equal([Start.AddSeconds(90.5), Start.AddSeconds(181)], await worker);
        Assert.Equal(0, (await _server.SendOkAsync("GET", "/_emulator/requests")).GetProperty("Requests").GetArrayLength());

        async Task<DateTimeOffset[]> SleepTwiceAsync() => [await SleepOnceAsync(), await SleepOnceAsync()];

        async Task<DateTimeOffset> SleepOnceAsync() =>
            (await _server.SendOkAsync("POST", Sleep, """{"By": "90500ms"}""")).GetProperty("Now").GetDateTimeOffset();
    }

    [Fact]
    public async Task Sleep_KeepsTheTimeThatIsLeft_ThroughARestore()
    {
        await _server.SendOkAsync("PUT", "/_emulator/snapshots/start");
        await AdvanceAsync("1h");
        var sleep = await BeginAsync(_server);
        await AdvanceAsync("1m");

        await _server.SendOkAsync("POST", "/_emulator/snapshots/start/restore");

        await AdvanceAsync("239s");
        Assert.Equal(1, _server.Cluster.Get<Sleepers>().Count);
        await AdvanceAsync("1s");
        Assert.False(IsInterrupted(await sleep));
    }

    [Fact]
    public async Task Reset_InterruptsTheSleep()
    {
        var sleep = await BeginAsync(_server);

        await _server.SendOkAsync("POST", "/_emulator/reset");

        Assert.True(IsInterrupted(await sleep));
        Assert.False(_server.Cluster.Get<Sleepers>().HasSlept);
    }

    [Fact]
    public async Task Sleep_EndsByItself_WithARunningClock()
    {
        var real = new FakeTimeProvider(TestTime.Start);
        await using var server = await TestServer.StartAsync(time: real);
        var sleep = await BeginAsync(server);

        real.Advance(TimeSpan.FromMinutes(5));

        Assert.False(IsInterrupted(await sleep));
    }

    [Fact]
    public async Task Sleep_EndsWhenTheClusterStops()
    {
        var sleep = await BeginAsync(_server);

        _server.Cluster.Lifecycle.EndWaits();

        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await sleep).Status);
    }

    [Fact]
    public async Task ClientThatLeaves_LeavesNothingDue()
    {
        var before = _server.Cluster.Get<SimulatedClock>().Scheduled;
        var sleep = await BeginAsync(_server);

        _server.Client.CancelPendingRequests();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => sleep);
        var requests = _server.Cluster.Get<OpenRequests>();
        await Timeouts.WaitUntilAsync(() => requests.Begun == requests.Ended);
        Assert.Equal(before, _server.Cluster.Get<SimulatedClock>().Scheduled);
    }

    [Theory]
    [InlineData("{}", "By: is missing")]
    [InlineData("""{"By": "-1s"}""", "By: '-1s' is not a valid duration")]
    [InlineData("""{"By": "87841h"}""", "By: '87841h' is not a valid duration")]
    public async Task WrongDuration_IsRejected(string body, string error) => Assert.StartsWith(
        error, Assert.Single(await _server.ErrorsAsync(HttpStatusCode.BadRequest, "POST", Sleep, body)), StringComparison.Ordinal);

    [Fact]
    public async Task NewCluster_ObeysItsWaits_AlsoAfterAReset()
    {
        await _server.SendOkAsync("POST", "/_emulator/clusters/a", """{"Clock": {"Waits": "virtual"}}""");
        _server.Client.DefaultRequestHeaders.Add("X-Emulator-Cluster", "a");

        Assert.Equal("virtual", (await _server.SendOkAsync("GET", "/_emulator/clock")).GetProperty("Waits").GetString());
        await _server.SendOkAsync("POST", "/_emulator/reset");
        Assert.Equal("virtual", (await _server.SendOkAsync("GET", "/_emulator/clock")).GetProperty("Waits").GetString());
    }

    private static bool IsInterrupted((HttpStatusCode Status, string Text) response) =>
        JsonElement.Parse(response.Text).GetProperty("Interrupted").GetBoolean();

    private static async Task<Task<(HttpStatusCode Status, string Text)>> BeginAsync(TestServer server)
    {
        var sleep = server.SendAsync("POST", Sleep, FiveMinutes);
        await Timeouts.WaitUntilAsync(() => server.Cluster.Get<Sleepers>().Count == 1);
        return sleep;
    }

    private Task<JsonElement> AdvanceAsync(string by) => _server.SendOkAsync("POST", "/_emulator/clock/advance", $$"""{"By": "{{by}}"}""");
}
