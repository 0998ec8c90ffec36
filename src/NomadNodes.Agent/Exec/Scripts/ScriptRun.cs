using NomadNodes.Emulator.Scripts;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Hosting;

namespace NomadNodes.Cli.Exec;

/// <summary>Starts a script on one server, once or twice.</summary>
internal sealed class ScriptRun(ServerApp server, ServerOptions options, MistakeRules rules, ScriptBaseline baseline)
{
    /// <summary>Runs the command, and lets five minutes pass.</summary>
    /// <param name="output">Receives the output, or null to share the streams of this process.</param>
    /// <param name="limit">The real time after which the command hangs, or null.</param>
    /// <param name="crash">The crash of a sweep, which kills the command, or null.</param>
    public async Task<ScriptEnd> StartAsync(
        ChildCommand command,
        IReadOnlyDictionary<string, string?> variables,
        CommandOutput? output = null,
        TimeSpan? limit = null,
        ServiceCrash? crash = null)
    {
        var clock = new ScriptClock(server);
        using var hang = new CancellationTokenSource(limit ?? Timeout.InfiniteTimeSpan);
        using var kill = CancellationTokenSource.CreateLinkedTokenSource(hang.Token);
        var (atExit, isHanging) = (server.Cluster.Store.Current, false);
        int code;
        using (var sleeps = SleepProgram.Create(clock.SleepAsync))
        {
            var all = sleeps is null ? variables : new Dictionary<string, string?>(variables) { ["PATH"] = sleeps.SearchPath };
            var running = command.RunAsync(all, output, NoteExit, kill.Token);
            await clock.RunAsync(crash is null ? running : Task.WhenAny(running, crash.Begun), sleeps);
            // The server holds the requests of a crashed script, so no error reaches it before it is killed.
            await kill.CancelAsync();
            code = await running;
        }

        var hasCrashed = crash is { IsInProgress: true } && code != 0;
        crash?.End();
        await clock.WaitForClusterAsync();
        var end = await server.Cluster.Scripts.EndAsync(baseline, code, atExit);
        return end with
        {
            HasSentRequest = options.Sweep.HasPoints,
            LostWork = FindLostWork(),
            Mistakes = rules.FailingKinds(options.Mistakes),
            HasCrashed = hasCrashed,
            HungAfter = isHanging ? limit : null,
        };

        void NoteExit() => (atExit, isHanging) = (server.Cluster.Store.Current, hang.IsCancellationRequested);
    }

    public List<string> Summarize()
    {
        var (changes, jobs) = server.Cluster.Scripts.Summarize(baseline);
        return jobs.Count == 0 ? [.. changes] : [.. changes, .. JobTable.Format(jobs)];
    }

    private string? FindLostWork() => rules.Allowed.Contains(WarningKind.RemovedWhileRunning)
        ? null
        : options.Mistakes.Warnings.Read().FirstOrDefault(one => one.Kind == WarningKind.RemovedWhileRunning)?.Text.Split(". ")[0];
}
