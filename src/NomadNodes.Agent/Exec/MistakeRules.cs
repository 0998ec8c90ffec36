using NomadNodes.Emulator.Warnings;

namespace NomadNodes.Cli.Exec;

/// <summary>Which warnings and hints of a run are shown, and which of them fail it.</summary>
/// <param name="Allowed">The kinds that are left out.</param>
internal sealed record MistakeRules(bool WarningsFail, bool HintsFail, IReadOnlyList<string> Allowed)
{
    /// <summary>Prints the warnings and hints of a server.</summary>
    public async Task PrintAsync(WarningLists server, TextWriter output)
    {
        await PrintAsync(server.Warnings, "warning", output);
        await PrintAsync(server.Hints, "hint", output);
    }

    /// <summary>Gets the kinds of a server's warnings and hints that fail the run.</summary>
    public List<string> FailingKinds(WarningLists server)
    {
        Warning[] failing = [.. WarningsFail ? server.Warnings.Read() : [], .. HintsFail ? server.Hints.Read() : []];
        return [.. failing.Select(warning => warning.Kind).Except(Allowed)];
    }

    /// <param name="label">What the elements of the list are called.</param>
    private async Task PrintAsync(WarningList warnings, string label, TextWriter output)
    {
        var shown = warnings.Read().Where(warning => !Allowed.Contains(warning.Kind)).ToList();
        foreach (var warning in shown)
        {
            await output.WriteLineAsync($"nomadnodes: {label}: {warning.Line}");
        }

        if (shown.CountBy(warning => warning.Kind).Any(kind => kind.Value == WarningList.MaxOfKind) && warnings.Dropped > 0)
        {
            await output.WriteLineAsync($"nomadnodes: Only the first {WarningList.MaxOfKind} {label}s of each kind are shown.");
        }
    }
}
