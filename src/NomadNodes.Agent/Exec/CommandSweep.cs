using System.Runtime.InteropServices;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Settings;

namespace NomadNodes.Cli.Exec;

/// <summary>
/// <c>nomadnodes exec --sweep</c>: runs a command once for each run of a sweep, each time with a new server. By default, the runs follow
/// each other, because a command can use fixed ports and files.
/// </summary>
internal sealed class CommandSweep(
    SweepPlan plan, ServerSettings settings, ChildCommand command, ICommandRunner runner, ExecConsole console)
{
    public const string NoInput =
        "A swept command gets no standard input. Put a pipe into the command, as in -- sh -c 'echo y | ./script.sh'.";

    private readonly ServerSettings _settings = settings with
    {
        Simulation = settings.Simulation with { Seed = settings.Simulation.Seed ?? 1 },
    };

    private SweepLoop? _loop;

    /// <summary>Returns the exit code.</summary>
    /// <exception cref="SettingsException">The settings or the name of the only run are not valid.</exception>
    public async Task<int> RunAsync()
    {
        if (_settings.Data.Directory.Length > 0)
        {
            throw new SettingsException(["Data:Directory: cannot be set for a sweep, because each run must begin with the same state."]);
        }

        if (plan.ParallelRuns > 1 && _settings.Http.Port != 0)
        {
            throw new SettingsException(
            [
                $"{SweepFlags.ParallelName}: cannot be used with Http:Port {_settings.Http.Port}, because each run has its own server, and "
                    + "only one can listen on a port. Remove one of the two.",
            ]);
        }

        var terms = new SweepTerms(
            SweepFlags.HowToRepeat,
            TestRunner.HowToMoveTheClock,
            $"{SweepFlags.RequireAllName} false",
            $"{SweepFlags.RealTimeName}, which a test in Go's Bubble does not need",
            SweepFlags.StreamFailures,
            $"{SweepFlags.ParallelName} 1");
        var setup = new SweepSetup(terms)
        {
            Only = plan.Only,
            RunTimeout = plan.RunTimeout,
            RequireAll = plan.RequireAll,
            RealTime = plan.RealTime,
            ComparesWithCleanRun = runner.ComparesWithCleanRun,
            NeedsCrash = plan.NamesCrash,
            HowToCrash = runner.HowToCrash(plan),
            ParallelRuns = plan.ParallelRuns,
            Progress = _ => ExecConsole.LogProgress(_loop!.Report!.Tally),
        };
        _loop = new SweepLoop(setup, (order, _) => RunWithProgressAsync(order));
        string? refusal = null;
        try
        {
            refusal = await _loop.RunAsync(CancellationToken.None);
        }
        catch (OperationCanceledException) when (command.SignalledCode is not null)
        {
            // The report has what was found so far.
        }
        finally
        {
            console.ShowProgress("");
        }

        var report = Console.IsErrorRedirected ? _loop.Report?.ToString() : _loop.Report?.WithSummaryLast();
        console.WriteLine(refusal ?? report ?? DescribeEarlyStop(command.FirstSignal));
        if (refusal is not null && Console.IsInputRedirected)
        {
            console.Note(NoInput);
        }

        if (command.SignalledCode is { } code)
        {
            await command.RepeatInterruptAsync(code);
            return code;
        }

        return _loop.Report is { HasPassed: true } ? 0 : ExecCommand.Failure;
    }

    private static string DescribeEarlyStop(PosixSignal? signal)
    {
        var text = $"The sweep was stopped by {signal} during its clean run.";
        return signal is PosixSignal.SIGTERM
            ? $"{text} If the command calls 'kill 0', that signal also reaches the sweep. Use 'kill $(jobs -p)' instead."
            : text;
    }

    /// <exception cref="OperationCanceledException">This process has received a signal.</exception>
    private async Task<SweepOutcome> RunWithProgressAsync(RunOrder order)
    {
        var progress = order.Name ?? "clean run";
        if (_loop?.Report is { } report && plan.OnlyRun is null)
        {
            var number = report.Runs.TakeWhile(run => run != order.Name).Count() + 1;
            progress = $"{number}/{report.Runs.Count}, {report.Failed.Count} failed: {order.Name}";
        }

        console.ShowProgress(progress);
        var (outcome, output) = await runner.RunSweptAsync(order, plan, _settings);
        var text = order.Name is null ? output : ShowOrKeep(output);
        return outcome.Error is null ? outcome : outcome with { Error = $"{outcome.Error}\n{text}" };
    }

    /// <summary>Prints the output of the only run, whatever its result. Returns what is left for the report.</summary>
    private string ShowOrKeep(string text)
    {
        if (plan.OnlyRun is null || text.Length == 0)
        {
            return text;
        }

        console.WriteLine(text.TrimEnd());
        return "";
    }
}
