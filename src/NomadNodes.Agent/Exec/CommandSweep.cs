using System.Diagnostics;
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
    private const string NoSteps =
        "The sweep cannot begin: the clean run had a manual clock and took no step, so the time of a failure would never pass. "
        + "Let the test call POST /_emulator/clock/step while the service works, or use --Clock:Mode scaled --Clock:Scale 100.";

    private const string RealMinutes =
        "The clock is real, so failures take real minutes. A manual clock with steps, or --Clock:Mode scaled --Clock:Scale 100, is faster.";

    private const string EraseLine = "\r\e[K";

    private static readonly TimeSpan LongerWithRealClock = TimeSpan.FromMinutes(3);

    private readonly ServerSettings _settings = settings with
    {
        Simulation = settings.Simulation with { Seed = settings.Simulation.Seed ?? 1 },
    };

    private SweepReport? _report;

    /// <summary>Returns the exit code.</summary>
    /// <exception cref="SettingsException">The settings or the name of the only run are not valid.</exception>
    public async Task<int> RunAsync()
    {
        if (_settings.Data.Directory.Length > 0)
        {
            throw new SettingsException(["Data:Directory: cannot be set for a sweep, because each run must begin with the same state."]);
        }

        string? refusal = null;
        try
        {
            refusal = plan.Only is { } only ? await RunOnlyAsync(only) : await RunAllAsync();
        }
        catch (OperationCanceledException) when (command.SignalledCode is not null)
        {
            // The report has what was found so far.
        }

        await ShowProgressAsync("");
        await Console.Error.WriteLineAsync(refusal ?? _report?.ToString() ?? "The sweep was stopped during its clean run.");
        if (command.SignalledCode is { } code)
        {
            await command.RepeatInterruptAsync(code);
            return code;
        }

        return _report is { HasPassed: true } ? 0 : ExecCommand.Failure;
    }

    private static Task ShowProgressAsync(string line) =>
        Console.IsErrorRedirected ? Task.CompletedTask : Console.Error.WriteAsync(EraseLine + line);

    private async Task<string?> RunOnlyAsync(string run)
    {
        _report = SweepReport.ForOnly(run, plan.HowToRepeat);
        _report.Add(run, await RunOnceAsync(run, SweepReport.LimitAfter(null)));
        return null;
    }

    /// <summary>Returns why the sweep cannot begin, or null.</summary>
    private async Task<string?> RunAllAsync()
    {
        var start = Stopwatch.GetTimestamp();
        var clean = await RunOnceAsync(run: null, SweepReport.LimitAfter(null));
        if ((SweepReport.ErrorOf(clean) ?? (clean.Seen.HasStoppedClock ? NoSteps : null)) is { } refusal)
        {
            return refusal;
        }

        var limit = SweepReport.LimitAfter(Stopwatch.GetElapsedTime(start));
        if (clean.Seen.HasRealClock)
        {
            await ShowProgressAsync("");
            await ExecCommand.NoteAsync(RealMinutes);
            limit += LongerWithRealClock;
        }

        _report = new SweepReport(clean.Seen.Points, plan.HowToRepeat);
        foreach (var (done, run) in _report.Runs.Index())
        {
            await ShowProgressAsync($"{done + 1}/{_report.Runs.Count}, {_report.Failed.Count} failed: {run}");
            await _report.RunAsync(run, name => RunOnceAsync(name, limit));
        }

        return null;
    }

    /// <param name="run">The name of the run, or null for the clean run.</param>
    /// <exception cref="OperationCanceledException">This process has received a signal.</exception>
    private async Task<SweepOutcome> RunOnceAsync(string? run, TimeSpan usualLimit)
    {
        var options = new ServerOptions(_settings);
        await using var output = new CommandOutput();
        // The routes are built once for all runs, and the log belongs to the output of its run.
        await using var server = await ServerApp.StartAsync(options, output.WriteLine);
        options.Sweep.Plan(run is null ? null : Parse(run, server.Cluster.Get<RouteNames>()));
        var variables = await CommandEnvironment.CreateAsync(server);
        var isFirst = run == plan.Only;
        if (isFirst)
        {
            await ExecCommand.NoteRemovedAsync(variables);
            await ShowProgressAsync(run ?? "clean run");
        }

        var limit = plan.RunTimeout ?? usualLimit;
        using var hang = new CancellationTokenSource(limit);
        var code = await command.RunAsync(variables, output, hang.Token);
        var isHanging = hang.IsCancellationRequested;
        if (command.SignalledCode is not null)
        {
            throw new OperationCanceledException();
        }

        await output.CompleteAsync();
        var hasMistakes = await rules.PrintAsync(options, output);
        var verdict = (isHanging, code, hasMistakes) switch
        {
            (true, _, _) => SweepReport.DescribeHang(limit),
            (_, not 0, _) => $"The command has ended with the exit code {code}.",
            (_, _, true) => "The command has succeeded, but a warning or a hint fails the run.",
            _ => null,
        };
        var seen = options.Sweep.View(plan.Failures, plan.Depth, server.Cluster.Get<FailedChecks>().Story());
        return new SweepOutcome(verdict is null ? null : $"{verdict}\n{output}", seen);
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
