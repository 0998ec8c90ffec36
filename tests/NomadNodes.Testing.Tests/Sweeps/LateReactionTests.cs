using System.Text.Json.Nodes;
using static NomadNodes.Testing.Tests.SweepKit;

namespace NomadNodes.Testing.Tests;

/// <summary>A service repeats a lost write long after the condition of its test holds.</summary>
public sealed class LateReactionTests
{
    private const string Lost = "WRITE /v1/job/:id/dispatch#1:lost";
    private const string SecondBackup = "There is a second backup.";
    private const string StillSet = "Timers of the service were still set at the end of 1 run, and were not tested.";

    [Theory]
    [InlineData(null)]
    [InlineData(Lost)]
    public async Task WrongRetry_AfterFiveMinutes_IsFound(string? only)
    {
        var error = await FailAsync(new Backup(5 * Minute).TestAsync, o => (o.Failures, o.Only) = ([SweepFailures.Lost], only));

        Assert.Contains(SecondBackup, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task RightRetry_AfterFiveMinutes_Passes() => Assert.DoesNotContain(
        "Timers of the service", await PassAsync(new Backup(5 * Minute) { HasToken = true }), StringComparison.Ordinal);

    [Theory]
    [InlineData(16, 1, false)]
    [InlineData(1, 5, false)]
    [InlineData(5, 1, true)]
    public async Task RetryThatTheRunDoesNotReach_IsNamedOnce_AndPasses(int minutes, int ticks, bool runsForATime)
    {
        var report = await PassAsync(new Backup(minutes * Minute) { Ticks = ticks, RunsForATime = runsForATime });

        Assert.Single(report.Split('\n'), line => line.StartsWith(StillSet, StringComparison.Ordinal));
    }

    [Fact]
    public async Task TestThatCannotBearTheLongestTime_GetsTwoMinutes_AndTheReportSaysSo()
    {
        var report = await PassAsync(new Backup(5 * Minute) { HasToken = true, Deadline = 4 * Minute });

        Assert.Contains($"{StillSet} The last RunUntilAsync went on for only 2 minutes", report, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Level", "Landing")]
    public async Task RetryInRealTime_IsAwaited_BeyondTheRunTimeout()
    {
        var backup = new Backup(TimeSpan.FromSeconds(45)) { HasToken = true, IsInRealTime = true };

        await NomadSweep.RunAsync(
            backup.TestAsync, o => (o.Failures, o.RealTime, o.RunTimeout) = ([SweepFailures.Lost], true, TimeSpan.FromSeconds(40)));

        Assert.Equal(1, backup.Retries);
    }

    private static async Task<string> PassAsync(Backup backup) =>
        (await NomadSweep.RunAsync(backup.TestAsync, o => o.Failures = [SweepFailures.Lost])).ToString();

    private sealed class Backup(TimeSpan pause)
    {
        public bool HasToken { get; init; }

        public bool IsInRealTime { get; init; }

        /// <summary>Gets the number of pauses before a retry.</summary>
        public int Ticks { get; init; } = 1;

        public bool RunsForATime { get; init; }

        /// <summary>Gets the cluster's time by which the test must have ended.</summary>
        public TimeSpan Deadline { get; init; } = TimeSpan.MaxValue;

        public int Retries { get; private set; }

        public async Task TestAsync(SweepRun run)
        {
            var (nomad, time) = (run.Nomad, run.Nomad.Clock.Provider);
            await nomad.Jobs.RegisterAsync("backup", job => job.OfType("batch").With("ParameterizedJob", new JsonObject()));
            using var http = nomad.CreateClient();
            run.StartService(stop => StartAsync(http, IsInRealTime ? TimeProvider.System : time, stop));

            await (RunsForATime
                ? nomad.Clock.RunForAsync(2 * Minute)
                : nomad.Clock.RunUntilAsync(run.Service, async () => await CountAsync() > 0));

            Assert.True(await CountAsync() == 1, SecondBackup);
            Assert.InRange(time.GetUtcNow().TimeOfDay, TimeSpan.Zero, Deadline);

            async Task<int> CountAsync() => (await nomad.Jobs.ListAsync("ParentID == backup")).Count;
        }

        private async Task StartAsync(HttpClient http, TimeProvider time, CancellationToken stop)
        {
            var path = HasToken ? "/v1/job/backup/dispatch?idempotency_token=monday" : "/v1/job/backup/dispatch";
            while (await Record.ExceptionAsync(() => http.PostAsJsonAsync(path, new { }, stop)) is not null)
            {
                for (var tick = 0; tick < Ticks; tick++)
                {
                    await Task.Delay(pause, time, stop);
                }

                Retries++;
            }
        }
    }
}
