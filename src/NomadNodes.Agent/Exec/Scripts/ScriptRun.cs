using NomadNodes.Emulator;
using NomadNodes.Hosting;

namespace NomadNodes.Cli.Exec;

/// <summary>Starts a script on one server, once or twice, and observes what it does to the default cluster.</summary>
internal sealed class ScriptRun
{
    private static readonly TimeSpan Aftermath = TimeSpan.FromMinutes(5);

    private readonly ServerApp _server;
    private readonly ServerOptions _options;
    private readonly MistakeRules _rules;
    private readonly ScriptBaseline _baseline;

    private ScriptRun(ServerApp server, ServerOptions options, MistakeRules rules) =>
        (_server, _options, _rules, _baseline) = (server, options, rules, new ScriptBaseline(server.Cluster));

    /// <summary>Gets the settings that have another default for a script.</summary>
    public static IReadOnlyDictionary<string, string?> Defaults { get; } =
        new Dictionary<string, string?> { ["Simulation:Realistic"] = "true", ["Clock:Waits"] = "virtual" };

    /// <summary>Lets the seed's jobs start. The history begins after that.</summary>
    public static async Task<ScriptRun> PrepareAsync(ServerApp server, ServerOptions options, MistakeRules rules)
    {
        await SeedStart.CompleteAsync(server.Cluster);
        await server.Cluster.Get<RunHistory>().ClearAsync();
        return new ScriptRun(server, options, rules);
    }

    /// <summary>Runs the command, and lets five minutes pass.</summary>
    /// <param name="output">Receives the output, or null to share the streams of this process.</param>
    /// <param name="limit">The real time after which the command hangs, or null.</param>
    public async Task<ScriptEnd> StartAsync(
        ChildCommand command, IReadOnlyDictionary<string, string?> variables, CommandOutput? output = null, TimeSpan? limit = null)
    {
        var clock = new ScriptClock(_server);
        using var hang = new CancellationTokenSource(limit ?? Timeout.InfiniteTimeSpan);
        var (atExit, isHanging) = (_server.Cluster.Store.Current, false);
        command.Exited = () => (atExit, isHanging) = (_server.Cluster.Store.Current, hang.IsCancellationRequested);
        int code;
        using (var sleeps = SleepProgram.Create(clock.SleepAsync))
        {
            var all = sleeps is null ? variables : new Dictionary<string, string?>(variables) { ["PATH"] = sleeps.SearchPath };
            var running = command.RunAsync(all, output, hang.Token);
            await clock.RunAsync(running, sleeps);
            code = await running;
        }

        // A second start must not reach a point that this one has missed.
        _options.Sweep.EndPlan();
        await clock.AdvanceAfterExitAsync(Aftermath);
        return new ScriptEnd(code, _baseline.PictureOf(_server.Cluster))
        {
            HasChanged = _baseline.HasChanged(_server.Cluster),
            OpenDrains = _baseline.OpenDrainsIn(atExit),
            LowestRunning = _baseline.LowestRunningIn(_server.Cluster.Get<RunHistory>().Read()),
            LostWork = FindLostWork(),
            Mistakes = _rules.FailingKinds(_options),
            HungAfter = isHanging ? limit : null,
        };
    }

    /// <summary>Makes a run outside a sweep. There is no summary if the command could not start, or after a signal.</summary>
    public async Task<(int Code, ScriptReport? Report)> RunAloneAsync(ChildCommand command, IReadOnlyDictionary<string, string?> variables)
    {
        var end = await StartAsync(command, variables);
        var verdict = ScriptJudge.Judge(end, clean: null);
        var hasFailed = verdict.Result is ScriptResult.Failed;
        var lines = command.HasRunUndisturbed ? Summarize() : [];
        if (hasFailed && end.Code == 0)
        {
            lines.Add($"nomadnodes: {verdict.Sentence}");
        }

        return (end.Code, new ScriptReport(hasFailed, lines));
    }

    public List<string> Summarize() => ScriptSummary.Of(_server.Cluster, _baseline);

    private string? FindLostWork() => _rules.Allowed.Contains(WarningKind.RemovedWhileRunning)
        ? null
        : _options.Warnings.Read().FirstOrDefault(warning => warning.Kind == WarningKind.RemovedWhileRunning)?.Text.Split(". ")[0];
}

/// <summary>The result of a run outside a sweep, and the lines with which it ends.</summary>
internal sealed record ScriptReport(bool HasFailed, IReadOnlyList<string> Lines);
