using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Time;

/// <summary>With the provider, a service that times the lines of an event stream sees one every 30 s.</summary>
public sealed class WatchdogTests
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(150);

    [Theory]
    [InlineData(29, true)]
    [InlineData(30, false)]
    [InlineData(45, false)]
    public async Task Watchdog_Fires_OnlyIfItIsShorterThanTheInterval(int seconds, bool fires)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var http = nomad.CreateClient();
        var limit = TimeSpan.FromSeconds(seconds);
        using var watchdog = new CancellationTokenSource(limit, nomad.Clock.Provider);
        using var lines = new StreamReader(await http.GetStreamAsync("/v1/event/stream?topic=Node"));
        await lines.ReadLineAsync();
        _ = ReadAsync();

        await nomad.Clock.RunForAsync(TimeSpan.FromSeconds(100), Pause);

        Assert.Equal(fires, watchdog.IsCancellationRequested);

        async Task ReadAsync()
        {
            while (await lines.ReadLineAsync(watchdog.Token).ConfigureAwait(false) is not null)
            {
                watchdog.CancelAfter(limit);
            }
        }
    }

    [Fact]
    public async Task Lines_FollowARunningClock()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.ClockScale) = (ClockMode.Scaled, 3600));
        _ = nomad.Clock.Provider;
        using var http = nomad.CreateClient();
        using var lines = new StreamReader(await http.GetStreamAsync("/v1/event/stream?topic=Node"));
        using var limit = new CancellationTokenSource(Timeouts.TooLong);

        // In real time, they would take two minutes.
        for (var line = 0; line < 5; line++)
        {
            Assert.Equal("{}", await lines.ReadLineAsync(limit.Token));
        }
    }
}
