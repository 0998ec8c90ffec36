using System.CommandLine;
using System.CommandLine.Help;
using NomadNodes.Model;

namespace NomadNodes.Cli;

/// <summary>Parses and runs the commands that Nomad does not have: exec, export, rehearse and probe.</summary>
internal static class CommandLine
{
    private const string ProgramName = "nomadnodes";

    // A value can begin with an at sign, and -from is one option.
    private static readonly ParserConfiguration Parser = new() { ResponseFileTokenReplacer = null, EnablePosixBundling = false };

    /// <summary>Creates an option with a value. If it is repeated, the last value is used.</summary>
    public static Option<string> Text(string name, string valueName, string description, bool isRequired = false) =>
        new(name) { HelpName = valueName, Description = description, Required = isRequired, AllowMultipleArgumentsPerToken = true };

    /// <summary>Creates an option without a value.</summary>
    public static Option<bool> Switch(string name, string description) =>
        new(name) { Description = description, Arity = ArgumentArity.Zero };

    /// <summary>Runs the action of a command, or prints its help. The exit code for arguments that are not valid is 1.</summary>
    /// <param name="args">The arguments after the name of the command.</param>
    /// <param name="output">Receives the help.</param>
    /// <param name="errors">Receives the errors of the arguments.</param>
    public static async Task<int> RunAsync(Command command, string[] args, TextWriter output, TextWriter errors)
    {
        command.Add(new HelpOption());
        var result = new Command(ProgramName) { command }.Parse([command.Name, .. Normalize(command, args)], Parser);
        if (result.Errors.Count == 0)
        {
            return await result.InvokeAsync(
                new() { Output = output, Error = errors, EnableDefaultExceptionHandler = false, ProcessTerminationTimeout = null });
        }

        // The parser's message for an unknown argument repeats it, and it can contain a secret.
        var messages = result.UnmatchedTokens is [var token, ..]
            ? [DescribeUnknown(command, args, token)]
            : result.Errors.Select(error => error.Message);
        foreach (var message in messages.Append($"Run {ProgramName} {command.Name} --help to list the options."))
        {
            await errors.WriteEscapedLineAsync(message);
        }

        return 1;
    }

    /// <summary>Writes a message as one line. It can contain text from users or from another server.</summary>
    public static Task WriteEscapedLineAsync(this TextWriter errors, string message) =>
        errors.WriteLineAsync(PrintableText.Escape(message));

    /// <summary>
    /// Rewrites the spellings of Go's flags that the parser does not know: one dash, <c>--name=</c> for an empty value, and a value that
    /// looks like an option.
    /// </summary>
    private static List<string> Normalize(Command command, string[] args)
    {
        var normalized = new List<string>();
        for (var i = 0; i < args.Length; i++)
        {
            var parts = args[i].Split('=', 2);
            var option = FindOption(command, parts[0]);
            var value = parts.Length == 2 ? parts[1] : option is Option<string> && i + 1 < args.Length ? args[++i] : null;
            normalized.AddRange((option, value) switch
            {
                (not null, null) => [option.Name],
                (Option<string>, "") => [option.Name, ""],
                // The parser would split such a name at its colon.
                (Option<string>, { } text) when option.Name.Contains(':', StringComparison.Ordinal) => [option.Name, text],
                (not null, _) => [$"{option.Name}={value}"],
                _ => [args[i]],
            });
        }

        return normalized;
    }

    private static Option? FindOption(Command command, string name) =>
        name.StartsWith('-') ? command.Options.FirstOrDefault(option => option.Name == "--" + name.TrimStart('-')) : null;

    private static string DescribeUnknown(Command command, string[] args, string token)
    {
        // The parser takes the value of a switch for a separate token.
        var argument = args.Contains(token) ? token : args.FirstOrDefault(one => one.EndsWith(token, StringComparison.Ordinal)) ?? token;
        var name = argument.StartsWith('-') ? argument.Split('=', ':')[0] : Credentials.HideIn(argument);
        if (FindOption(command, name) is { } known)
        {
            return known.Arity.MaximumNumberOfValues > 0
                ? $"{name}: has a value that is not valid. Use true or false."
                : $"{name}: is a switch and has no value. Write {known.Name}.";
        }

        var nearest = Suggestion.Nearest(name.TrimStart('-'), [.. command.Options.Select(option => option.Name.TrimStart('-'))]);
        return $"{name}: is not an option of {ProgramName} {command.Name}.{(nearest is null ? "" : $" Did you mean --{nearest}?")}";
    }
}
