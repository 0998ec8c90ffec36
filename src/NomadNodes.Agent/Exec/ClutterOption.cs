using NomadNodes.Emulator.Clutter;
using NomadNodes.Emulator.Requests;
using NomadNodes.Hosting;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Cli.Exec;

/// <summary><c>exec --clutter POOL</c>: adds clutter to the default cluster of each server.</summary>
/// <param name="pool">The node pool, or null without the option.</param>
/// <param name="kinds">The kinds, or null for the default ones.</param>
/// <param name="like">The ID of the node that the added ones resemble, or null.</param>
internal sealed class ClutterOption(string? pool, IReadOnlyList<string>? kinds = null, string? like = null)
{
    public const string Name = "--clutter";

    private const string Unused = "The command has reset the cluster with the clutter, or has sent no request to it. "
        + "A test with a fixture has its own cluster: add clutter there with add_clutter, AddClutter or AddClutterAsync.";

    public bool IsGiven => pool is not null;

    /// <exception cref="SettingsException">The seed has no such pool or node.</exception>
    public async Task AddAsync(Cluster cluster, ExecConsole console)
    {
        if (pool is null)
        {
            return;
        }

        var outcome = await cluster.Get<PoolClutter>().AddAsync(pool, kinds, like, CancellationToken.None);
        if (!outcome.Succeeded(out var added, out var error))
        {
            throw new SettingsException([$"{Name}: {error.Text}"]);
        }

        if (added.Skipped.Count > 0)
        {
            var skipped = string.Join(", ", added.Skipped);
            console.Note($"The pool {pool} has no node for this clutter, or has it already: {skipped}.");
        }
    }

    /// <summary>Call it after the command, which would otherwise seem to have passed with clutter that it never met.</summary>
    public void NoteIfUnused(Cluster cluster, ExecConsole console)
    {
        if (pool is not null && !WasUsed(cluster))
        {
            console.Note(Unused);
        }
    }

    private static bool WasUsed(Cluster cluster) => cluster.Get<OpenRequests>().Begun > 0 && HasClutter(cluster.Store.Current);

    private static bool HasClutter(Snapshot state) =>
        Tables.RecordsOf(state.Jobs).Any(job => ClutterMarks.KindOf(job) is not null)
        || Tables.RecordsOf(state.Nodes).Any(node => ClutterMarks.KindOf(node) is not null);
}
