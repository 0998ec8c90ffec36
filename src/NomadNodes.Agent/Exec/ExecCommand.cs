using System.CommandLine;
using NomadNodes.Emulator.Warnings;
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

    private const string About = """
        Starts an in-memory server on a free port, and runs the command that follows --.
        The command gets the server's address in NOMAD_ADDR, and a token in NOMAD_TOKEN if ACLs are enabled.
        When the command exits, NomadNodes prints warnings and hints about its requests, and returns its exit code.
        Example: nomadnodes exec --Seed empty -- pytest

        Use --sweep to test error handling. NomadNodes repeats the command, injects one failure into each run,
        and reports the runs that fail. In a sweep, the command gets no standard input.

        Use --script for a command without assertions. NomadNodes advances the clock while the command waits,
        and checks the cluster afterwards. Each warning and hint fails the run, unless --allow names its kind.
        A script that sends no request also fails.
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
        var script = CommandLine.Switch("--script", "Advance the clock while the command waits, and then check the cluster");
        var clutter = new ClutterFlags();
        var strict = CommandLine.Switch("--strict", "Exit with code 1 if the command succeeds but causes a warning");
        var strictHints = CommandLine.Switch("--strict-hints", "Exit with code 1 if the command succeeds but causes a warning or a hint");
        var allow = new Option<string[]>("--allow") { HelpName = "KIND,…", Description = "Ignore warnings and hints of these kinds" };
        // The names of settings are not options of the parser, because it would split them at the colon.
        var settings = new Argument<string[]>("--Key value... -- COMMAND") { Description = "The server's settings, and the command" };
        var sweep = new SweepFlags();
        var command = new Command(Name, About) { script, strict, strictHints, allow, settings };
        clutter.AddTo(command);
        sweep.AddTo(command);
        command.SetAction((parsed, _) =>
        {
            // A script has no assertions, so everything that the server has seen counts.
            var hintsFail = parsed.GetValue(strictHints) || parsed.GetValue(script);
            var rules = new MistakeRules(
                WarningsFail: hintsFail || parsed.GetValue(strict),
                HintsFail: hintsFail,
                Allowed: [.. (parsed.GetValue(allow) ?? []).SelectMany(kinds => kinds.Split(','))]);
            var errors = new List<string>();
            var plan = sweep.Read(parsed, parsed.GetValue(script), errors);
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

        // The command handles signals before the server starts, so that no signal ends the process while the server runs.
        using var command = new ChildCommand(words, Console.Error);
        var console = new ExecConsole();
        ICommandRunner runner = isScript
            ? new ScriptRunner(command, clutter, rules, console)
            : new TestRunner(command, clutter, rules, console);
        try
        {
            var defaults = OwnSettings.Defaults.Concat(runner.Defaults).ToDictionary();
            var (settings, errors) = SettingsSources.Read(arguments, OwnSettings with { Defaults = defaults });
            if (errors.Count > 0)
            {
                throw new SettingsException(errors);
            }

            return sweep is null
                ? await new SingleRun(command, runner, clutter, rules, console).RunAsync(settings)
                : await new CommandSweep(sweep, settings, command, runner, console).RunAsync();
        }
        catch (Exception error) when (ServeCommand.IsUserError(error))
        {
            await Console.Error.WriteLineAsync(ServeCommand.Describe(error));
            return Failure;
        }
    }
}
