using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.Time;

/// <summary>A service in another language can sleep on the cluster's clock during a test in .NET.</summary>
public sealed class SleepOverHttpTests
{
    // This is longer than the usual pause.
    private static readonly TimeSpan Work = TimeSpan.FromMilliseconds(200);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Clock_WaitsForAThreadThatHasWoken(bool isClockInUse)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        using var client = nomad.CreateClient();
        var start = (await nomad.Clock.GetAsync()).Now;
        if (isClockInUse)
        {
            nomad.Clock.Hold().Dispose();
        }

        await nomad.Clock.RunAsync(Task.WhenAll(SleepAsync("1m"), WakeAndWorkAsync()));

        async Task WakeAndWorkAsync()
        {
            await SleepAsync("10s");
            await Task.Delay(Work);
            Assert.Equal(start.AddSeconds(10), (await nomad.Clock.GetAsync()).Now);
        }

        async Task SleepAsync(string by)
        {
            using var response = await client.PostAsJsonAsync("/_emulator/clock/sleep", new { By = by });
            response.EnsureSuccessStatusCode();
        }
    }
}
