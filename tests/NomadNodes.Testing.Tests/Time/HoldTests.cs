using System.Runtime.CompilerServices;
using NomadNodes.Settings;
using NomadNodes.Testing.Tests.Support;

namespace NomadNodes.Testing.Tests.Time;

public sealed class HoldTests
{
    [Fact]
    public async Task Clock_StandsStill_UntilTheHoldEnds()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var time = nomad.Clock.Provider;
        var start = time.GetUtcNow();
        var (timeout, hold) = (Task.Delay(TimeSpan.FromSeconds(30), time), nomad.Clock.Hold());
        // A run checks its condition now and then while it cannot advance.
        var looked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var run = nomad.Clock.RunUntilAsync(() => Task.FromResult(!looked.TrySetResult() && timeout.IsCompleted));

        await looked.Task;

        Assert.Equal(start, time.GetUtcNow());
        hold.Dispose();
        hold.Dispose();
        await run;
    }

    [Theory]
    [InlineData(ClockMode.Manual)]
    [InlineData(ClockMode.Real)]
    public async Task Hold_ThatIsNeverReleased_IsNamedByItsLine(ClockMode mode)
    {
        await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.Patience) = (mode, Timeouts.Short));
        var place = NextLine();
        using var hold = nomad.Clock.Hold();
        await nomad.Clock.SettleAsync();

        var error = await Assert.ThrowsAsync<NomadTimeoutException>(() => nomad.Clock.AdvanceAsync(TimeSpan.FromHours(1)));

        Assert.Contains($"It is held by Clock.Hold() at {place}. Dispose the hold.", error.Message);
    }

    [Fact]
    public async Task Delay_EndsInRealTime_DuringAHold()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await nomad.Faults.AddAsync(new FaultRule { Path = "/v1/nodes", Delay = TimeSpan.FromMilliseconds(20) });
        using var http = nomad.CreateClient();
        var time = nomad.Clock.Provider;
        var tick = TickAsync();

        await nomad.Clock.RunAsync(tick);

        Assert.Equal(TimeSpan.Zero, await tick);

        async Task<TimeSpan> TickAsync()
        {
            await Task.Delay(TimeSpan.FromSeconds(30), time);
            using var hold = nomad.Clock.Hold();
            var start = time.GetTimestamp();
            await http.GetStringAsync("/v1/nodes");
            return time.GetElapsedTime(start);
        }
    }

    [Fact]
    public async Task Reset_EndsTheHolds()
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var forgotten = nomad.Clock.Hold();
        var start = (await nomad.Clock.GetAsync()).Now;

        await nomad.State.ResetAsync();

        Assert.Equal(start.AddSeconds(1), (await nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(1))).Now);
    }

    private static string NextLine([CallerFilePath] string file = "", [CallerLineNumber] int line = 0) => $"{file}:line {line + 1}";
}
