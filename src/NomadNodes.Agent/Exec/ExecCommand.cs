using System.CommandLine;
using NomadNodes.Emulator;
using NomadNodes.Hosting;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Cli.Exec;

/// <summary>
/// <c>nomadnodes exec [SETTINGS] -- COMMAND…</c>: runs a command with a server of its own, prints the warnings and hints of the whole run,
/// and ends with the command's exit code. Standard input and output belong to the command alone.
/// </summary>
internal static class ExecCommand
{
    public const string Name = "exec";

    private const int Failure = 1;

    private const string NoRequest = "No request has reached the server. Check that the command uses NOMAD_ADDR. "
        + "With go test, add -count=1, because a cached result runs no test.";

    private const string About = """
        Starts a server in memory on a free port, and runs the command after -- with NOMAD_ADDR (and NOMAD_TOKEN, if ACLs are enabled).
        Prints the warnings and hints of the run, and ends with the command's exit code. Example: nomadnodes exec --Seed empty -- pytest
        """;

    // The environment can describe a permanent server, as that of the container image does. Only the command line overrides the values.
    private static readonly NomadSettings OwnSettings = new(
        Defaults: new Dictionary<string, string?> { ["Log:Level"] = "off" },
        Values: new Dictionary<string, string?> { ["Http:Address"] = "127.0.0.1", ["Http:Port"] = "0", ["Data:Directory"] = "" });

    /// <param name="args">The arguments after the name of the command.</param>
    public static Task<int> RunAsync(string[] args)
    {
        var end = Array.IndexOf(args, "--");
        var (own, words) = end < 0 ? (args, []) : (args[..end], args[(end + 1)..]);
        var strict = CommandLine.Switch("--strict", "End with the exit code 1 if the command succeeds, but there is a warning");
        var strictHints = CommandLine.Switch("--strict-hints", "The same for a warning or a hint");
        var allow = new Option<string[]>("--allow") { HelpName = "KIND,…", Description = "Leave out warnings and hints of these kinds" };
        // The names of settings are not options of the parser, because it would split them at the colon.
        var settings = new Argument<string[]>("--Key value... -- COMMAND") { Description = "Settings of the server, and the command" };
        var command = new Command(Name, About) { strict, strictHints, allow, settings };
        command.SetAction((parsed, _) => RunAsync(
            parsed.GetValue(settings) ?? [],
            words,
            parsed.GetValue(strict) || parsed.GetValue(strictHints),
            parsed.GetValue(strictHints),
            [.. (parsed.GetValue(allow) ?? []).SelectMany(kinds => kinds.Split(','))]));
        return CommandLine.RunAsync(command, own, Console.Out, Console.Error);
    }

    private static async Task<int> RunAsync(string[] arguments, string[] words, bool isStrict, bool hintsFail, string[] allowed)
    {
        var mistake = words.Length == 0
            ? "The command is missing. Write it after two hyphens, as in nomadnodes exec -- pytest."
            : allowed.Except(WarningKind.Allowable)
                .Select(kind => Suggestion.NotOneOf("--allow", kind, WarningKind.Allowable))
                .FirstOrDefault();
        if (mistake is not null)
        {
            await Console.Error.WriteEscapedLineAsync(mistake);
            return Failure;
        }

        try
        {
            var (settings, errors) = SettingsSources.Read(arguments, OwnSettings);
            var options = errors.Count == 0 ? new ServerOptions(settings) : throw new SettingsException(errors);
            // It receives the signals from before the start, so that none of them ends the process while the server runs.
            using var command = new ChildCommand(words, Console.Error);
            var code = await RunWithServerAsync(options, command);
            var hasWarned = await PrintAsync(options.Warnings, "warning", allowed);
            var hasHinted = await PrintAsync(options.Hints, "hint", allowed);
            await command.RepeatInterruptAsync(code);
            var hasFailed = (isStrict && hasWarned) || (hintsFail && hasHinted);
            return code == 0 && hasFailed ? Failure : code;
        }
        catch (Exception error) when (ServeCommand.IsUserError(error))
        {
            await Console.Error.WriteLineAsync(ServeCommand.Describe(error));
            return Failure;
        }
    }

    private static async Task<int> RunWithServerAsync(ServerOptions options, ChildCommand command)
    {
        var hasRequest = false;
        await using var server = await ProgramHost.StartAsync(options, logsToErrors: true, onRequest: () => hasRequest = true);
        var variables = await CommandEnvironment.CreateAsync(server);
        if (CommandEnvironment.RemovedBy(variables) is { Count: > 0 } removed)
        {
            await NoteAsync($"The command does not get these variables of another cluster: {string.Join(", ", removed)}.");
        }

        var code = await command.RunAsync(variables);
        var refusals = options.Refusals.Read();
        // At the other levels, the log has shown them.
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

        return code;
    }

    private static Task NoteAsync(string text) => Console.Error.WriteLineAsync($"nomadnodes: note: {text}");

    /// <summary>Returns whether the list has a kind that is not allowed.</summary>
    /// <param name="label">What the elements of the list are called.</param>
    private static async Task<bool> PrintAsync(WarningList warnings, string label, string[] allowed)
    {
        var shown = warnings.Read().Where(warning => !allowed.Contains(warning.Kind)).ToList();
        foreach (var warning in shown)
        {
            await Console.Error.WriteLineAsync($"nomadnodes: {label}: {warning.Line}");
        }

        if (shown.CountBy(warning => warning.Kind).Any(kind => kind.Value == WarningList.MaxOfKind) && warnings.Dropped > 0)
        {
            await Console.Error.WriteLineAsync($"nomadnodes: Only the first {WarningList.MaxOfKind} {label}s of each kind are shown.");
        }

        return shown.Count > 0;
    }
}
