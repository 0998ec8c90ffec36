using System.Collections.Concurrent;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Saves and restores named snapshots of a cluster. They survive a reset, and are lost when the process ends.</summary>
/// <param name="gate">Pauses the simulation during a restore.</param>
/// <param name="agents">The states of the agents, which are part of a snapshot.</param>
/// <param name="random">
/// The generator of IDs. It continues at the index of the snapshot, so that the same requests after a restore have the same IDs.
/// </param>
/// <param name="clock">The clock, which is restored if it is manual.</param>
internal sealed class NamedSnapshots(
    StateStore store,
    StepGate gate,
    NodeAgentStates agents,
    CurrentMode mode,
    SeededRandom random,
    IResettableClock clock,
    ConditionChanges condition,
    ServerSettings settings)
{
    private readonly ConcurrentDictionary<string, NamedSnapshot> _snapshots = new(StringComparer.Ordinal);

    /// <summary>Gets the snapshots, sorted by name.</summary>
    public IEnumerable<NamedSnapshot> All => _snapshots.Values.OrderBy(snapshot => snapshot.Name, StringComparer.Ordinal);

    public Outcome<NamedSnapshot> Find(string name) => _snapshots.TryGetValue(name, out var snapshot) ? snapshot : Missing(name);

    /// <summary>Saves the current state. Replaces a snapshot with the same name.</summary>
    public async Task<Outcome<NamedSnapshot>> SaveAsync(string name)
    {
        using var pause = await gate.EnterAsync();
        if (_snapshots.Count >= settings.Control.MaxSnapshots && !_snapshots.ContainsKey(name))
        {
            return SnapshotErrors.TooMany(settings.Control.MaxSnapshots);
        }

        return _snapshots[name] = Capture(name);
    }

    /// <summary>Returns the current state without saving it.</summary>
    public async Task<NamedSnapshot> CaptureAsync(string name)
    {
        using var pause = await gate.EnterAsync();
        return Capture(name);
    }

    /// <summary>
    /// Restores a snapshot, including the options of the cluster and the states of the agents. Nomad: blocking queries continue to wait if
    /// the index is not above theirs. Returns the index.
    /// </summary>
    public async Task<Outcome<ulong>> RestoreAsync(string name) =>
        Find(name).Succeeded(out var snapshot, out var error) ? await RestoreAsync(snapshot) : error;

    /// <summary>Restores a state that can come from another cluster.</summary>
    public async Task<ulong> RestoreAsync(NamedSnapshot snapshot)
    {
        using var pause = await gate.EnterAsync();
        await store.ReplaceAsync((_, _) => snapshot.State, ReplacementKind.Restore, () => Follow(snapshot));
        // The simulation must receive the restored state before it receives the states of the agents.
        agents.NotifyAll();
        return snapshot.State.Index;
    }

    /// <summary>
    /// Restores only what the servers store, as <c>nomad operator snapshot restore</c> does. Nomad: the indexes of the data go back, but no
    /// index is used twice. The time and the agents go on. Returns the index of the snapshot.
    /// </summary>
    public async Task<Outcome<ulong>> RestoreAsNomadAsync(string name)
    {
        if (!Find(name).Succeeded(out var snapshot, out var error))
        {
            return error;
        }

        using var pause = await gate.EnterAsync();
        await store.ReplaceAsync(
            (_, time) => WithHashedPools(snapshot.State, time) with { Index = Math.Max(store.HighestIndex, snapshot.State.Index) },
            ReplacementKind.Restore,
            () =>
            {
                agents.Restore(agents.ToDictionary().Where(agent => snapshot.State.Nodes.Find(agent.Key) is not null));
                condition.OnRestored(store.Current.Index);
            });
        agents.NotifyAll();
        return snapshot.State.Index;
    }

    public Outcome<ulong> Remove(string name) => _snapshots.TryRemove(name, out _) ? store.Current.Index : Missing(name);

    /// <summary>Nomad: the node pools that the server has created itself get their hash in a restore.</summary>
    private static Snapshot WithHashedPools(Snapshot state, TimeProvider time)
    {
        var write = new WriteTransaction(state, time);
        foreach (var pool in Tables.RecordsOf(state.NodePools).Where(pool => pool.Hash is null))
        {
            write.NodePools.PutQuietly(pool with { Hash = NodePoolHash.Compute(pool) });
        }

        return write.ToSnapshot();
    }

    private NamedSnapshot Capture(string name) => new(name, store.Current, mode.Value, agents.ToDictionary(), clock.ManualTime);

    private void Follow(NamedSnapshot snapshot)
    {
        mode.Value = snapshot.Mode;
        var isThatTime = clock.ReturnTo(snapshot.ManualTime);
        agents.Restore(snapshot.AgentsAgain(isThatTime, clock.Now));
        random.BeginAt(snapshot.State.Index);
    }

    private ApiError Missing(string name) => SnapshotErrors.Missing(name, [.. All.Select(snapshot => snapshot.Name)]);
}

/// <summary>
/// A named snapshot of a cluster. Its data is immutable and shared with the current state, so only later changes need memory.
/// </summary>
/// <param name="State">The stored data.</param>
/// <param name="Mode">The options that were in effect.</param>
/// <param name="Agents">The states of agents that differ from the default.</param>
/// <param name="ManualTime">The time of a manual clock, or null if the clock was running.</param>
internal sealed record NamedSnapshot(
    string Name, Snapshot State, ClusterMode Mode, IReadOnlyDictionary<UuidKey, NodeAgentState> Agents, DateTimeOffset? ManualTime)
{
    /// <summary>Exports the snapshot.</summary>
    /// <param name="withSecrets">Whether to include the secrets of nodes and tokens.</param>
    public StateDocument Export(bool withSecrets) => ExportedState.ToDocument(State, withSecrets);

    /// <summary>Gets the states of the agents after a restore.</summary>
    /// <param name="isThatTime">Whether the clock has the time of the snapshot again. If not, the silence of agents begins now.</param>
    /// <param name="now">The current time.</param>
    public IEnumerable<KeyValuePair<UuidKey, NodeAgentState>> AgentsAgain(bool isThatTime, DateTimeOffset now) =>
        isThatTime
            ? Agents
            : Agents.Select(agent => KeyValuePair.Create(agent.Key, agent.Value.Silent ? agent.Value with { Since = now } : agent.Value));
}

/// <summary>The errors of named snapshots.</summary>
internal static class SnapshotErrors
{
    public static ApiError Missing(string name, IReadOnlyCollection<string> names) =>
        new(404, Suggestion.NotFound("snapshot", name, names));

    public static ApiError TooMany(int most) =>
        new(
            409,
            $"There are {most} snapshots, which is the limit. Delete one with DELETE /_emulator/snapshots/:name, "
                + "or raise Control:MaxSnapshots.");
}
