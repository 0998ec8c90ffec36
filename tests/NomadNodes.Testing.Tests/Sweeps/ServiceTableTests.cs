using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using static NomadNodes.Testing.Tests.SweepKit;

namespace NomadNodes.Testing.Tests;

/// <summary>
/// Sweeps right and wrong services in ordinary styles, with the options that the guide advises. Each service must start exactly one backup.
/// </summary>
public sealed class ServiceTableTests
{
    public enum Style
    {
        Task,
        OwnTask,
        Host,
        WebApplication,
        StartOfWebApplication,
    }

    private enum Bug
    {
        None,
        RepeatsTheBackup,
        GivesUpAfterThreeTries,
        DiesAtItsTimeout,
    }

    public static TheoryData<Style, string> Styles
    {
        get
        {
            TheoryData<Style, string> rows = [];
            string[] methods = ["RunUntil", "Run", "RunUntilUnnamed", "RunFor"];
            foreach (var style in Enum.GetValues<Style>())
            {
                var first = methods[(int)style % methods.Length];
                rows.Add(style, first);
                foreach (var method in methods.Except([first]))
                {
                    rows.Add(new TheoryDataRow<Style, string>(style, method).WithTrait("Level", "Release"));
                }
            }

            return rows;
        }
    }

    [Theory]
    [MemberData(nameof(Styles))]
    public async Task WithTimersOnTheProvider_OnlyTheWrongServiceFails(Style style, string method)
    {
        // A host without a BackgroundService has no end for which RunAsync could wait.
        var call = style is Style.StartOfWebApplication && method == "Run" ? "RunFor" : method;
        var right = SweepAsync(new Service(style, call, Bug.None));
        var wrong = SweepAsync(new Service(style, call, Bug.RepeatsTheBackup), o => o.Failures = ["lost", "slow", "crash-after"]);

        await ShouldFailAsync(right);
        await ShouldFailAsync(wrong, style is Style.OwnTask ? ["lost"] : ["crash-after", "lost"]);
    }

    [Fact]
    public Task OnlyRun_HasTheSameResult() => ShouldFailAsync(
        SweepAsync(new Service(Style.Task, "RunUntil", Bug.RepeatsTheBackup), o => o.Only = "WRITE /v1/job/:id/dispatch#1:lost"), "lost");

    [Fact]
    [Trait("Level", "Release")]
    public Task WithTimersInRealTime_OnlyTheWrongServicesFail()
    {
        (Service Service, string[] Swept, string[] Failed)[] rows =
        [
            (new(Style.Task, "Run", Bug.None), ["error", "errors", "lost", "slow", "election"], []),
            (new(Style.Host, "RunUntil", Bug.None), ["lost", "slow", "no-quorum", "crash-after"], []),
            (new(Style.WebApplication, "RunFor", Bug.None), ["errors", "lag"], []),
            (new(Style.Host, "RunUntil", Bug.RepeatsTheBackup) { Ends = true }, ["lost", "slow"], ["lost", "slow"]),
            (new(Style.Task, "RunFor", Bug.GivesUpAfterThreeTries), ["error", "errors"], ["errors"]),
            (new(Style.WebApplication, "RunUntilUnnamed", Bug.DiesAtItsTimeout), ["slow"], ["slow"]),
        ];

        // The rows mostly wait, so they run together.
        return Task.WhenAll(rows.Select(row => ShouldFailAsync(
            SweepAsync(row.Service with { IsInRealTime = true }, o => (o.Failures, o.RealTime) = (row.Swept, true)), row.Failed)));
    }

    private static async Task ShouldFailAsync(Task<(string[] Lines, Exception? Error)> sweep, params string[] failures)
    {
        var (lines, error) = await sweep;
        var others = lines.Where(line => !line.EndsWith(": passed", StringComparison.Ordinal)).Select(line => line.Split("#1:")[1]);
        var isExpected = others.Order().SequenceEqual(failures.Select(failure => $"{failure}: failed"));
        Assert.True(isExpected && (error is null) == (failures.Length == 0), error?.Message ?? "The sweep has passed.");
    }

    private static async Task<(string[] Lines, Exception? Error)> SweepAsync(Service service, Action<SweepOptions>? configure = null)
    {
        ConcurrentQueue<string> lines = [];
        var error = await Record.ExceptionAsync(() => NomadSweep.RunAsync(service.TestAsync, o =>
        {
            o.Progress = lines.Enqueue;
            configure?.Invoke(o);
        }));
        return ([.. lines], error);
    }

    private sealed record Service(Style Style, string Method, Bug Bug)
    {
        public bool IsInRealTime { get; init; }

        /// <summary>Gets whether the service ends after its backup, which spares a run the rest of two real minutes.</summary>
        public bool Ends { get; init; }

        public async Task TestAsync(SweepRun run)
        {
            var clock = run.Nomad.Clock;
            await run.Nomad.Jobs.RegisterAsync("backup", job => job.OfType("batch").With("ParameterizedJob", new JsonObject()));
            using var http = run.Nomad.CreateClient();
            http.Timeout = IsInRealTime ? TimeSpan.FromSeconds(15) : http.Timeout;
            await using var web = new WebApplication();

            var work = Start(run, web, stop => WorkAsync(http, clock.Provider, stop));
            await (Method switch
            {
                "Run" => clock.RunAsync(work),
                "RunFor" => clock.RunForAsync(work, 3 * Minute),
                "RunUntil" => clock.RunUntilAsync(work, async () => await CountAsync() > 0),
                _ => clock.RunUntilAsync(async () => await CountAsync() > 0),
            });

            Assert.Equal(1, await CountAsync());

            async Task<int> CountAsync() => (await run.Nomad.Jobs.ListAsync("ParentID == backup")).Count;
        }

        private Task Start(SweepRun run, WebApplication web, Func<CancellationToken, Task> work)
        {
            switch (Style)
            {
                case Style.OwnTask:
                    return work(run.CancellationToken);
                case Style.Task:
                    run.StartService(work);
                    break;
                case Style.Host:
                    run.StartService(() => HostOf(new Worker(work)));
                    break;
                default:
                    run.StartService(() => web.Start(Style is Style.WebApplication ? new Worker(work) : new Startup(work)));
                    break;
            }

            return run.Service;
        }

        private async Task WorkAsync(HttpClient http, TimeProvider time, CancellationToken stop)
        {
            // A timer on the provider lets the clock go on, also while the service pauses in real time.
            using var ticks = Method == "Run" || Ends ? null : new PeriodicTimer(Minute, time);
            var path = Bug is Bug.RepeatsTheBackup ? "/v1/job/backup/dispatch" : "/v1/job/backup/dispatch?idempotency_token=monday";
            for (var tries = 1; !await TryAsync(tries); tries++)
            {
                await (IsInRealTime ? Task.Delay(TimeSpan.FromSeconds(2), stop) : Task.Delay(TimeSpan.FromSeconds(25), time, stop));
            }

            while (Style is not Style.StartOfWebApplication && ticks is not null && await ticks.WaitForNextTickAsync(stop))
            {
            }

            async Task<bool> TryAsync(int tries)
            {
                try
                {
                    using var response = await http.PostAsJsonAsync(path, new { }, stop);
                    response.EnsureSuccessStatusCode();
                    return true;
                }
                catch (HttpRequestException) when (Bug is not Bug.GivesUpAfterThreeTries || tries < 3)
                {
                    return false;
                }
                catch (TaskCanceledException) when (Bug is not Bug.DiesAtItsTimeout && !stop.IsCancellationRequested)
                {
                    return false;
                }
            }
        }
    }
}
