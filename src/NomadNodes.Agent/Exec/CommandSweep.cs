using NomadNodes.Emulator;
using NomadNodes.Hosting;
using NomadNodes.Settings;

namespace NomadNodes.Cli.Exec;

/// <summary>
/// <c>nomadnodes exec --sweep</c>: runs a command once for each run of a sweep, each time with a new server. The runs follow each other,
/// because a command can use fixed ports and files.
/// </summary>
internal sealed class CommandSweep(
    SweepPlan plan, ServerSettings settings, ChildCommand command, bool isScript, ClutterOption clutter, MistakeRules rules)
{
    public const string NoInput =
        "A swept command gets no standard input. Put a pipe into the command, as in -- sh -c 'echo y | ./script.sh'.";

    private const string HowToMoveTheClock =
        "Let the service work inside nomad.run in Python, or Run in Go. In another language, call POST /_emulator/clock/step "
        + "while the service works. For a script that is no test, add --script.";

    private const string RealMinutes = "The clock is real, so failures take real minutes. A manual clock with steps is faster. "
        + "For a script that is no test, add --script.";

    private const string EraseLine = "\r\e[K";

    private readonly ServerSettings _settings = settings with
    {
        Simulation = settings.Simulation with { Seed = settings.Simulation.Seed ?? 1 },
    };

    private SweepLoop? _loop;
    private bool _hasStarted;

    /// <summary>Returns the exit code.</summary>
    /// <exception cref="SettingsException">The settings or the name of the only run are not valid.</exception>
    public async Task<int> RunAsync()
    {
        if (_settings.Data.Directory.Length > 0)
        {
            throw new SettingsException(["Data:Directory: cannot be set for a sweep, because each run must begin with the same state."]);
        }

        var terms = new SweepTerms(
            SweepFlags.HowToRepeat, HowToMoveTheClock, SweepFlags.RequireAllName, SweepFlags.RealTimeName, SweepFlags.StreamFailures);
        var setup = new SweepSetup(terms)
        {
            Only = plan.Only,
            RunTimeout = plan.RunTimeout,
            RequireAll = plan.RequireAll,
            RealTime = plan.RealTime,
            ComparesWithCleanRun = isScript,
        };
        var script = isScript ? new ScriptSweep(plan, command, rules, StartServerAsync) : null;
        _loop = new SweepLoop(setup, (order, _) => RunWithProgressAsync(order, script));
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
        if (refusal is not null && !isScript && Console.IsInputRedirected)
        {
            await ExecCommand.NoteAsync(NoInput);
        }

        if (command.SignalledCode is { } code)
        {
            await command.RepeatInterruptAsync(code);
            return code;
        }

        return _loop.Report is { HasPassed: true } ? 0 : ExecCommand.Failure;
    }

    public static Task ShowProgressAsync(string line) =>
        Console.IsErrorRedirected ? Task.CompletedTask : Console.Error.WriteAsync(EraseLine + line);

    /// <exception cref="OperationCanceledException">This process has received a signal.</exception>
    private async Task<SweepOutcome> RunWithProgressAsync(RunOrder order, ScriptSweep? script)
    {
        if (_loop?.Report is { } report && plan.Only is null)
        {
            var number = report.Runs.TakeWhile(run => run != order.Name).Count() + 1;
            await ShowProgressAsync($"{number}/{report.Runs.Count}, {report.Failed.Count} failed: {order.Name}");
        }

        var (outcome, output) = await (script is null ? RunTestAsync(order) : script.RunAsync(order));
        if (order.Name is null && outcome is { Error: null, HasRunTheClock: false, Seen.HasRealClock: true })
        {
            await ShowProgressAsync("");
            await ExecCommand.NoteAsync(RealMinutes);
        }

        var text = order.Name is null ? output : await ShowOrKeepAsync(output);
        return outcome.Error is null ? outcome : outcome with { Error = $"{outcome.Error}\n{text}" };
    }

    private async Task<SweptServer> StartServerAsync(string? run)
    {
        var options = new ServerOptions(_settings) { MachinesEndByService = isScript };
        var server = await SweptServer.StartAsync(options, plan, run, cluster => clutter.AddAsync(cluster, isScript));
        if (_hasStarted)
        {
            return server;
        }

        _hasStarted = true;
        if (isScript)
        {
            await Console.Error.WriteLineAsync($"nomadnodes: warning: {ScriptSweep.Warning}");
        }

        await ExecCommand.NoteRemovedAsync(server.Variables);
        await ShowProgressAsync(run ?? "clean run");
        return server;
    }

    private async Task<(SweepOutcome Outcome, string Output)> RunTestAsync(RunOrder order)
    {
        await using var server = await StartServerAsync(order.Name);
        using var kill = new CancellationTokenSource(order.Limit);
        var stalls = new StallWatch(order.LongestStall, HowToMoveTheClock);
        var stalled = stalls.WaitAsync(() => Task.FromResult<RunLook?>(new(server.View(plan, rules))), kill.Token);
        var running = command.RunAsync(server.Variables, server.Output, kill.Token);
        var isStalled = await Task.WhenAny(running, stalled) == stalled && stalled.IsCompletedSuccessfully;
        var isHanging = kill.IsCancellationRequested;
        await kill.CancelAsync();
        var code = await running;
        if (command.SignalledCode is not null)
        {
            throw new OperationCanceledException();
        }

        if (order.Name is null)
        {
            await clutter.NoteIfUnusedAsync(server.App.Cluster);
        }

        await server.Output.CompleteAsync();
        var hasMistakes = rules.FailingKinds(server.Options).Count > 0;
        var verdict = (isHanging, code, hasMistakes) switch
        {
            (true, _, _) => SweepReport.DescribeHang(order.Limit),
            (_, not 0, _) => $"The command has ended with the exit code {code}.",
            (_, _, true) => "The command has succeeded, but a warning or a hint fails the run.",
            _ => null,
        };
        var untested = isStalled ? await stalled : null;
        untested ??= isHanging ? stalls.JudgeAtLimit() : null;
        var seen = server.View(plan, rules);
        var outcome = new SweepOutcome(verdict, seen) { Untested = untested, IsServiceRunning = seen.Course is { IsServiceWaiting: true } };
        return (outcome, server.Output.ToString());
    }

    /// <summary>Prints the output of the only run, whatever its result. Returns what is left for the report.</summary>
    private async Task<string> ShowOrKeepAsync(string text)
    {
        if (plan.Only is null || text.Length == 0)
        {
            return text;
        }

        await ShowProgressAsync("");
        await Console.Error.WriteLineAsync(text.TrimEnd());
        return "";
    }
}
