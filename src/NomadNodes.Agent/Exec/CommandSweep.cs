using NomadNodes.Emulator;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Settings;

namespace NomadNodes.Cli.Exec;

/// <summary>
/// <c>nomadnodes exec --sweep</c>: runs a command once for each run of a sweep, each time with a new server. The runs follow each other,
/// because a command can use fixed ports and files.
/// </summary>
internal sealed class CommandSweep(SweepPlan plan, ServerSettings settings, ChildCommand command, MistakeRules rules)
{
    private const string HowToMoveTheClock =
        "Let the service work inside nomad.run in Python, or Run in Go. In another language, call POST /_emulator/clock/step "
        + "while the service works.";

    private const string RealMinutes = "The clock is real, so failures take real minutes. A manual clock with steps is faster.";

    private const string EraseLine = "\r\e[K";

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

        var setup = new SweepSetup(new SweepTerms(plan.HowToRepeat, HowToMoveTheClock, SweepFlags.RequireAllName, SweepFlags.RealTimeName))
        {
            Only = plan.Only,
            RunTimeout = plan.RunTimeout,
            RequireAll = plan.RequireAll,
            RealTime = plan.RealTime,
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

        await ShowProgressAsync("");
        var report = Console.IsErrorRedirected ? _loop.Report?.ToString() : _loop.Report?.WithSummaryLast();
        await Console.Error.WriteLineAsync(refusal ?? report ?? "The sweep was stopped during its clean run.");
        if (command.SignalledCode is { } code)
        {
            await command.RepeatInterruptAsync(code);
            return code;
        }

        return _loop.Report is { HasPassed: true } ? 0 : ExecCommand.Failure;
    }

    private static Task ShowProgressAsync(string line) =>
        Console.IsErrorRedirected ? Task.CompletedTask : Console.Error.WriteAsync(EraseLine + line);

    /// <exception cref="OperationCanceledException">This process has received a signal.</exception>
    private async Task<SweepOutcome> RunWithProgressAsync(RunOrder order)
    {
        if (_loop?.Report is { } report && plan.Only is null)
        {
            var number = report.Runs.TakeWhile(run => run != order.Name).Count() + 1;
            await ShowProgressAsync($"{number}/{report.Runs.Count}, {report.Failed.Count} failed: {order.Name}");
        }

        var outcome = await RunOnceAsync(order);
        if (order.Name is null && outcome is { Error: null, Seen.HasRealClock: true })
        {
            await ShowProgressAsync("");
            await ExecCommand.NoteAsync(RealMinutes);
        }

        return outcome;
    }

    private async Task<SweepOutcome> RunOnceAsync(RunOrder order)
    {
        var (run, limit) = order;
        var options = new ServerOptions(_settings);
        await using var output = new CommandOutput();
        // The routes are built once for all runs, and the log belongs to the output of its run.
        await using var server = await ServerApp.StartAsync(options, output.WriteLine);
        options.Sweep.Plan(run is null ? null : Parse(run, server.Cluster.Get<RouteNames>()), plan.RealTime);
        var variables = await CommandEnvironment.CreateAsync(server);
        var isFirst = run == plan.Only;
        if (isFirst)
        {
            await ExecCommand.NoteRemovedAsync(variables);
            await ShowProgressAsync(run ?? "clean run");
        }

        using var kill = new CancellationTokenSource(limit);
        var stalls = new StallWatch(order.LongestStall, HowToMoveTheClock);
        var stalled = stalls.WaitAsync(() => Task.FromResult<RunLook?>(new(ViewOf(server, options))), kill.Token);
        var running = command.RunAsync(variables, output, kill.Token);
        var isStalled = await Task.WhenAny(running, stalled) == stalled && stalled.IsCompletedSuccessfully;
        var isHanging = kill.IsCancellationRequested;
        await kill.CancelAsync();
        var code = await running;
        if (command.SignalledCode is not null)
        {
            throw new OperationCanceledException();
        }

        await output.CompleteAsync();
        // The report lists the warnings and hints.
        var hasMistakes = await rules.PrintAsync(options, TextWriter.Null);
        var verdict = (isHanging, code, hasMistakes) switch
        {
            (true, _, _) => SweepReport.DescribeHang(limit),
            (_, not 0, _) => $"The command has ended with the exit code {code}.",
            (_, _, true) => "The command has succeeded, but a warning or a hint fails the run.",
            _ => null,
        };
        var untested = isStalled ? await stalled : null;
        untested ??= isHanging ? stalls.JudgeAtLimit() : null;
        var text = await ShowOrKeepAsync(output);
        return new SweepOutcome(verdict is null ? null : $"{verdict}\n{text}", ViewOf(server, options)) { Untested = untested };
    }

    /// <summary>Prints the output of the only run, whatever its result. Returns what is left for the report.</summary>
    private async Task<string> ShowOrKeepAsync(CommandOutput output)
    {
        var text = output.ToString();
        if (plan.Only is null || text.Length == 0)
        {
            return text;
        }

        await ShowProgressAsync("");
        await Console.Error.WriteLineAsync(text.TrimEnd());
        return "";
    }

    private SweepView ViewOf(ServerApp server, ServerOptions options)
    {
        var seen = options.Sweep.View(plan.Failures, plan.Depth, server.Cluster.Get<FailedChecks>(), new(options.Warnings, options.Hints));
        return seen with { Mistakes = [.. seen.Mistakes.Where(mistake => !rules.Allowed.Contains(mistake.Kind))] };
    }

    private static PlannedRun Parse(string name, RouteNames routes)
    {
        var errors = new List<string>();
        return PlannedRun.Parse(name, SweepFlags.OnlyName, routes, errors) switch
        {
            null => throw new SettingsException(errors),
            { Failure.IsCrash: true } => throw new SettingsException([SweepFlags.CrashError(SweepFlags.OnlyName)]),
            var run => run,
        };
    }
}
