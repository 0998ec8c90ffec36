using NomadNodes.Settings;

namespace NomadNodes.Testing.Tests.Time;

public sealed class RunForTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(30);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Span_Passes_EvenIfNothingIsDue(bool usesProvider)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        await nomad.Condition.SetAsync(new ServerCondition { NoQuorum = true });
        var start = usesProvider ? nomad.Clock.Provider.GetUtcNow() : (await nomad.Clock.GetAsync()).Now;

        await nomad.Clock.RunForAsync(TimeSpan.FromMinutes(10));

        Assert.Equal(start.AddMinutes(10), (await nomad.Clock.GetAsync()).Now);
    }

    [Theory]
    [InlineData(false, typeof(InvalidOperationException))]
    [InlineData(true, typeof(InvalidOperationException))]
    [InlineData(true, typeof(TaskCanceledException))]
    public async Task Service_ThatCrashes_FailsTheRunAtOnce(bool hasCondition, Type exception)
    {
        await using var nomad = await NomadServer.StartAsync(o => o.Clock = ClockMode.Manual);
        var time = nomad.Clock.Provider;
        var (start, failure) = (time.GetUtcNow(), (Exception)Activator.CreateInstance(exception, "broken")!);

        var error = await Assert.ThrowsAsync<NomadAssertionException>(() => hasCondition
            ? nomad.Clock.RunUntilAsync(CrashAsync(), () => Task.FromResult(false))
            : nomad.Clock.RunForAsync(CrashAsync(), TimeSpan.FromDays(1)));

        Assert.Same(failure, error.InnerException);
        Assert.Equal("The service has failed: broken", error.Message.Split(Environment.NewLine)[0]);
        Assert.Equal(start + Tick, time.GetUtcNow());

        async Task CrashAsync()
        {
            await Task.Delay(Tick, time);
            throw failure;
        }
    }

    [Fact]
    public async Task Run_GoesOnThroughARestart_AndTimersKeepTheirTimes()
    {
        var data = Directory.CreateTempSubdirectory("nomadnodes-run-");
        try
        {
            await using var nomad = await NomadServer.StartAsync(o => (o.Clock, o.DataDirectory) = (ClockMode.Manual, data.FullName));
            var time = nomad.Clock.Provider;
            var start = time.GetUtcNow();
            List<TimeSpan> ticks = [];
            var restart = Task.CompletedTask;
            await using var timer = time.CreateTimer(_ => OnTick(), null, Tick, Tick);

            await nomad.Clock.RunUntilAsync(() => Task.FromResult(ticks.Count >= 4 && restart.IsCompleted));

            await restart;
            Assert.Equal(Enumerable.Range(1, ticks.Count).Select(number => number * Tick), ticks);

            void OnTick()
            {
                ticks.Add(time.GetUtcNow() - start);
                restart = ticks.Count == 2 ? nomad.RestartAsync(TimeSpan.FromMilliseconds(200)) : restart;
            }
        }
        finally
        {
            data.Delete(recursive: true);
        }
    }
}
