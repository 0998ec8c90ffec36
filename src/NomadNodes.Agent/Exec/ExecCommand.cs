using System.CommandLine;
using NomadNodes.Emulator;
using NomadNodes.Hosting;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Cli.Exec;

/// <summary>
/// <c>nomadnodes exec [SETTINGS] -- COMMAND…</c>: runs a command with a server of its own, prints the warnings and hints of the run,
/// and ends with the command's exit code. Standard input and output belong to the command alone.
/// </summary>
internal static class ExecCommand
{
    public const string Name = "exec";

    public const int Failure = 1;

    private const string Usage = "nomadnodes exec [options] [--Key value]... -- COMMAND...";

    private const string NoRequest = "No request has reached the server. Check that the command uses NOMAD_ADDR. "
        + "With go test, add -count=1, because a cached result runs no test.";

    private const string About = """
        Starts a server in memory on a free port, and runs the command after -- with NOMAD_ADDR (and NOMAD_TOKEN, if ACLs are enabled).
        Prints the warnings and hints of the run, and ends with the command's exit code. Example: nomadnodes exec --Seed empty -- pytest
        With --sweep, it runs the command again for each failure at each of its first requests, and reports the runs that fail.
        A swept command gets no standard input.
        With --script, the command is no test: time passes while it waits, and the verdict is what it has done to the cluster.
        """;

    // The environment can describe a permanent server, as that of the container image does. Only the command line overrides the values.
    private static readonly NomadSettings OwnSettings = new(
        Defaults: new Dictionary<string, string?> { ["Log:Level"] = "off" },
        Values: new Dictionary<string, string?> { ["Http:Address"] = "127.0.0.1", ["Http:Port"] = "0", ["Data:Directory"] = "" });

    /// <param name="args">The arguments after the name of the command.</param>
    public static async Task<int> RunAsync(string[] args)
    {
        var end = Array.IndexOf(args, "--");
        var (own, words) = end < 0 ? (args, []) : (args[..end], args[(end + 1)..]);
        var script = CommandLine.Switch("--script", "Move the clock for a script, and judge it by what it does to the cluster");
        var clutter = new ClutterFlags();
        var strict = CommandLine.Switch("--strict", "End with the exit code 1 if the command succeeds, but there is a warning");
        var strictHints = CommandLine.Switch("--strict-hints", "The same for a warning or a hint");
        var allow = new Option<string[]>("--allow") { HelpName = "KIND,…", Description = "Leave out warnings and hints of these kinds" };
        // The names of settings are not options of the parser, because it would split them at the colon.
        var settings = new Argument<string[]>("--Key value... -- COMMAND") { Description = "Settings of the server, and the command" };
        var sweep = new SweepFlags();
        var command = new Command(Name, About) { script, strict, strictHints, allow, settings };
        clutter.AddTo(command);
        sweep.AddTo(command);
        command.SetAction((parsed, _) =>
        {
            var rules = new MistakeRules(
                WarningsFail: parsed.GetValue(strict) || parsed.GetValue(strictHints),
                HintsFail: parsed.GetValue(strictHints),
                Allowed: [.. (parsed.GetValue(allow) ?? []).SelectMany(kinds => kinds.Split(','))]);
            var errors = new List<string>();
            var plan = sweep.Read(parsed, errors);
            var untidy = clutter.Read(parsed, errors);
            return RunAsync(parsed.GetValue(settings) ?? [], words, parsed.GetValue(script), untidy, rules, plan, errors);
        });
        await using var help = new StringWriter();
        var code = await CommandLine.RunAsync(command, own, help, Console.Error);
        // The parser writes the options last, where they would be the command's.
        var parsersUsage = $"nomadnodes {Name} [<{settings.Name}>...] [options]";
        await Console.Out.WriteAsync(help.ToString().Replace(parsersUsage, Usage, StringComparison.Ordinal));
        return code;
    }

    /// <param name="sweep">The sweep, or null to run the command once.</param>
    /// <param name="mistakes">The errors of the options that were read so far.</param>
    private static async Task<int> RunAsync(
        string[] arguments,
        string[] words,
        bool isScript,
        ClutterOption clutter,
        MistakeRules rules,
        SweepPlan? sweep,
        List<string> mistakes)
    {
        if (words.Length == 0)
        {
            mistakes.Insert(0, "The command is missing. Write it after two hyphens, as in nomadnodes exec -- pytest.");
        }

        var unknownKinds = rules.Allowed.Except(WarningKind.Allowable);
        mistakes.AddRange(unknownKinds.Select(kind => Suggestion.NotOneOf("--allow", kind, WarningKind.Allowable)));
        if (mistakes is [var mistake, ..])
        {
            await Console.Error.WriteEscapedLineAsync(mistake);
            return Failure;
        }

        try
        {
            var defaults = isScript ? OwnSettings.Defaults.Concat(ScriptRun.Defaults).ToDictionary() : OwnSettings.Defaults;
            var (settings, errors) = SettingsSources.Read(arguments, OwnSettings with { Defaults = defaults });
            if (errors.Count > 0)
            {
                throw new SettingsException(errors);
            }

            if (isScript && SleepProgram.Problem is { } problem)
            {
                await NoteAsync(problem);
            }

            // The command handles signals before the server starts, so that no signal ends the process while the server runs.
            using var command = new ChildCommand(words, Console.Error);
            return sweep is null
                ? await RunOnceAsync(new ServerOptions(settings) { MachinesEndByService = isScript }, command, isScript, clutter, rules)
                : await new CommandSweep(sweep, settings, command, isScript, clutter, rules).RunAsync();
        }
        catch (Exception error) when (ServeCommand.IsUserError(error))
        {
            await Console.Error.WriteLineAsync(ServeCommand.Describe(error));
            return Failure;
        }
    }

    private static async Task<int> RunOnceAsync(
        ServerOptions options, ChildCommand command, bool isScript, ClutterOption clutter, MistakeRules rules)
    {
        var (code, report) = await RunWithServerAsync(options, command, isScript, clutter, rules);
        await rules.PrintAsync(options, Console.Error);
        var hasFailed = rules.FailingKinds(options).Count > 0 || report is { HasFailed: true };
        foreach (var line in report?.Lines ?? [])
        {
            await Console.Error.WriteLineAsync(line);
        }

        await command.RepeatInterruptAsync(code);
        return code == 0 && hasFailed ? Failure : code;
    }

    private static async Task<(int Code, ScriptReport? Report)> RunWithServerAsync(
        ServerOptions options, ChildCommand command, bool isScript, ClutterOption clutter, MistakeRules rules)
    {
        var hasRequest = false;
        await using var server = await ProgramHost.StartAsync(options, logsToErrors: true, onRequest: () => hasRequest = true);
        var variables = await CommandEnvironment.CreateAsync(server);
        await NoteRemovedAsync(variables);
        await clutter.AddAsync(server.Cluster, isScript);
        var script = isScript ? new ScriptRun(server, options, rules, await server.Cluster.Scripts.BeginAsync()) : null;
        var (code, report) = script is null ? (await command.RunAsync(variables), null) : await script.RunAloneAsync(command, variables);
        var refusals = options.Refusals.Read();
        // At the other levels, the log has shown the refusals.
        if (options.Settings.Log.Level is LogDetail.Error or LogDetail.Off)
        {
            foreach (var refusal in refusals)
            {
                await NoteAsync(refusal.Text);
            }
        }

        if (command.HasRunUndisturbed && !hasRequest && refusals.Count == 0)
        {
            await NoteAsync(NoRequest);
        }
        else if (command.HasRunUndisturbed)
        {
            await clutter.NoteIfUnusedAsync(server.Cluster);
        }

        return (code, report);
    }

    public static Task NoteRemovedAsync(Dictionary<string, string?> variables) => CommandEnvironment.RemovedBy(variables) is [_, ..] removed
        ? NoteAsync($"The command does not get these variables of another cluster: {string.Join(", ", removed)}.")
        : Task.CompletedTask;

    public static Task NoteAsync(string text) => Console.Error.WriteLineAsync($"nomadnodes: note: {text}");
}
