using NomadNodes.Emulator.Sweeps;
using NomadNodes.Hosting;
using NomadNodes.Settings;

namespace NomadNodes.Cli.Exec;

/// <summary>Runs the command of <c>exec</c> as a test or as a script. All that differs between the two is behind this interface.</summary>
internal interface ICommandRunner
{
    /// <summary>Gets the settings that have another default for this kind of command.</summary>
    IReadOnlyDictionary<string, string?> Defaults { get; }

    /// <inheritdoc cref="SweepSetup.ComparesWithCleanRun"/>
    bool ComparesWithCleanRun { get; }

    /// <summary>Gets the note for a run outside a sweep in which nothing has contacted the server, or null for no note.</summary>
    string? NoteOfUnusedServer { get; }

    /// <inheritdoc cref="SweepSetup.HowToCrash"/>
    string? HowToCrash(SweepPlan plan);

    ServerOptions OptionsFor(ServerSettings settings);

    /// <summary>Makes a run outside a sweep, with the streams of this process.</summary>
    Task<CommandResult> RunAloneAsync(ServerApp server, ServerOptions options, IReadOnlyDictionary<string, string?> variables);

    /// <summary>Makes one run of a sweep, with a new server.</summary>
    /// <exception cref="OperationCanceledException">This process has received a signal.</exception>
    Task<(SweepOutcome Outcome, string Output)> RunSweptAsync(RunOrder order, SweepPlan plan, ServerSettings settings);
}

/// <summary>The result of a run outside a sweep.</summary>
/// <param name="Code">The command's exit code.</param>
internal sealed record CommandResult(int Code)
{
    /// <summary>Gets whether the run fails also with the exit code 0.</summary>
    public bool HasFailed { get; init; }

    /// <summary>Gets the lines with which the run ends.</summary>
    public IReadOnlyList<string> Lines { get; init; } = [];
}
