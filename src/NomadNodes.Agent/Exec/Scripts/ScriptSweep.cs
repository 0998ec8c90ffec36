using NomadNodes.Emulator;

namespace NomadNodes.Cli.Exec;

/// <summary>Makes the runs of <c>exec --script --sweep</c>, with the starts that <see cref="ScriptJudge"/> asks for.</summary>
/// <param name="startServer">Starts the server for the name of a run, or for null, which is a clean run.</param>
internal sealed class ScriptSweep(SweepPlan plan, ChildCommand command, MistakeRules rules, Func<string?, Task<SweptServer>> startServer)
{
    public const string Warning = "Only Nomad is replaced. A sweep runs your script dozens of times, with your real ssh and cloud "
        + "commands. Give it stand-ins for them, and run it without a network. "
        + "Its files stay from run to run. " + CommandSweep.NoInput;

    private const string NotRepeatable = "A second start cannot show more, because it also changes the result of the clean run. "
        + "Check by hand what was left, or let the script skip the work that is done.";

    private const string NeedsAnotherStart = "That is safe only if something starts it again, as a timer does. "
        + "Test a hook together with the next step of its caller, as in sh -c './hook.sh && ./terminate-stand-in.sh'.";

    private ScriptEnd? _clean;
    private ScriptEnd? _cleanSecond;

    /// <summary>Makes a run. The clean run must come first.</summary>
    /// <exception cref="OperationCanceledException">This process has received a signal.</exception>
    public async Task<(SweepOutcome Outcome, string Output)> RunAsync(RunOrder order)
    {
        var clean = order.Name is null ? null : _clean;
        var run = await ObserveAsync(order, first => ScriptJudge.Judge(first, clean).Result is ScriptResult.NeedsSecondStart);
        _clean ??= run.First;
        var verdict = ScriptJudge.Judge(run.First, clean, run.Second, _cleanSecond);
        if (verdict.Result is ScriptResult.NeedsCleanSecondStart)
        {
            _cleanSecond = (await ObserveAsync(order with { Name = null }, _ => true)).Second;
            verdict = ScriptJudge.Judge(run.First, clean, run.Second, _cleanSecond);
        }

        var outcome = new SweepOutcome(verdict.Result is ScriptResult.Failed ? verdict.Sentence : null, run.Seen)
        {
            Untested = verdict.Result is ScriptResult.NotTested ? $"{verdict.Sentence}\n{NotRepeatable}" : null,
            Caveat = verdict is { Result: ScriptResult.Passed, Finding: not "" } ? $"{verdict.Sentence} {NeedsAnotherStart}" : null,
            HasRunTheClock = true,
        };
        return (outcome, run.Output);
    }

    private async Task<ObservedRun> ObserveAsync(RunOrder order, Func<ScriptEnd, bool> needsSecondStart)
    {
        await using var server = await startServer(order.Name);
        server.Options.Sweep.ListsReadsAfterWrite = true;
        var script = new ScriptRun(server.App, server.Options, rules, await server.App.Cluster.Scripts.BeginAsync());
        var first = await StartAsync(script, server, order.Limit);
        if (_clean is null)
        {
            // Each run is measured against this one, so the user must see whether it is right.
            var summary = SweepReport.Indent(string.Join('\n', script.Summarize()));
            await CommandSweep.ShowProgressAsync("");
            await Console.Error.WriteLineAsync($"The clean run:\n{summary}\n".ReplaceLineEndings());
        }

        ScriptEnd? second = null;
        if (needsSecondStart(first))
        {
            await server.Output.WriteLineAsync("nomadnodes: The script starts a second time.");
            second = await StartAsync(script, server, order.Limit);
        }

        return new ObservedRun(first, second, server.View(plan, rules), server.Output.ToString());
    }

    private async Task<ScriptEnd> StartAsync(ScriptRun script, SweptServer server, TimeSpan limit)
    {
        var end = await script.StartAsync(command, server.Variables, server.Output, limit);
        await server.Output.CompleteAsync();
        return command.SignalledCode is null ? end : throw new OperationCanceledException();
    }

    private sealed record ObservedRun(ScriptEnd First, ScriptEnd? Second, SweepView Seen, string Output);
}
