using System.Diagnostics;
using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.Time;

/// <summary>With the provider or holds, the clock tells a tick that repeats a read from a service that polls in real time.</summary>
public sealed class PollingTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(60);

    [Fact]
    public async Task Tick_ThatRepeatsARead_KeepsTheClockStill()
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.Patience) = (ClockMode.Manual, TimeSpan.FromMinutes(3)));
        var time = nomad.Clock.Provider;
        using var http = nomad.CreateClient();
        using var timer = new PeriodicTimer(Tick, time);
        var start = time.GetUtcNow();
        // Each of the many responses must reach the service within a pause, also on a busy machine.
        var pause = TimeSpan.FromMilliseconds(200);
        var tick = TickAsync();

        await nomad.Clock.RunAsync(tick, pause: pause);

        Assert.Equal(start + Tick, await tick);

        async Task<DateTimeOffset> TickAsync()
        {
            await timer.WaitForNextTickAsync();
            // The reads take the time of many pauses.
            for (var real = Stopwatch.StartNew(); real.Elapsed < 12 * pause;)
            {
                await http.GetStringAsync("/v1/node/pool/default");
            }

            return time.GetUtcNow();
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Service_ThatPollsInRealTime_GetsOn(bool usesProvider)
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.Patience) = (ClockMode.Manual, TimeSpan.FromSeconds(9)));
        (usesProvider ? nomad.Clock.Provider.CreateTimer(_ => { }, null, Tick, Tick) : nomad.Clock.Hold()).Dispose();
        using var http = nomad.CreateClient();
        var start = (await nomad.Clock.GetAsync()).Now;
        var nodes = await nomad.Nodes.AddAsync(2, (n, number) => n.ReadyAfter(Tick * (number + 1)));

        await nomad.Clock.RunAsync(PollAsync());

        Assert.InRange((await nomad.Clock.GetAsync()).Now - start, 2 * Tick, 3 * Tick);

        async Task PollAsync()
        {
            foreach (var node in nodes)
            {
                while (!(await http.GetStringAsync($"/v1/node/{node.ID}")).Contains("\"Status\":\"ready\"", StringComparison.Ordinal))
                {
                    await Task.Delay(10);
                }
            }
        }
    }
}
