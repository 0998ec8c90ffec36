using NomadNodes.Emulator.Seeding;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Replacements;

/// <summary>
/// The one way to replace the state of a cluster: by a reset, an import, a restore or a restart. It pauses the simulation, swaps the
/// stored state, and tells each <see cref="IStatefulService"/>.
/// </summary>
/// <param name="services">The services in the order in which they are told.</param>
internal sealed class StateReplacer(
    StateStore store,
    StepGate gate,
    SimulatedClock clock,
    SeededRandom random,
    IdSequence ids,
    CurrentMode mode,
    ServerSettings settings,
    FailedParts failed,
    IEnumerable<IStatefulService> services)
{
    /// <summary>Tells the services of the first state. Call it before the first write.</summary>
    /// <param name="handover">The result of <see cref="SaveForRestart"/> before a restart, or null at a start.</param>
    /// <param name="isFromSeed">Whether the state is new, and was not loaded from the data directory.</param>
    public void Begin(SavedParts? handover, bool isFromSeed)
    {
        if (handover is not null)
        {
            Notify(ReplacementKind.Restart, handover, store.Current);
            return;
        }

        var agents = isFromSeed ? SavedAgents.None : SavedAgents.InferFrom(store.Current, clock.GetUtcNow());
        Notify(ReplacementKind.Start, SavedParts.None.With(agents), store.Current);
    }

    /// <summary>Collects what outlives a restart. Call it after the cluster has stopped.</summary>
    public SavedParts SaveForRestart() => Save(ReplacementKind.Restart);

    /// <summary>Returns the present state with what a restore brings back.</summary>
    public async Task<NamedSnapshot> CaptureAsync(string name)
    {
        using var pause = await gate.EnterAsync();
        return new NamedSnapshot(name, store.Current, Save(ReplacementKind.Restore));
    }

    /// <summary>Returns to a seed. Returns the index of the new state, like the following methods.</summary>
    /// <param name="secret">The secret of the management token, or null if the reset creates none.</param>
    /// <param name="isSent">Whether the seed was in the body. It then gets the IDs that an import into an empty cluster gives.</param>
    public Task<ulong> ResetAsync(
        ModeOverrides overrides, StateDocument seed, ClockWaits? waits = null, string? secret = null, bool isSent = false)
    {
        var next = overrides.ApplyTo(ClusterMode.From(settings));
        return ReplaceAsync(ReplacementKind.Reset, SavedParts.None.With(next).With(new SavedWaits(waits)), (previous, _) =>
        {
            IdSequence.BeginForSeed(random, isSent ? new StateDocument() : seed);
            var (time, newId) = (clock.ResetTime(), ids.Beside(seed));
            var state = SeededState.Create(seed, previous, time, newId, settings.Reporting(next.Version), settings.AgentFile.Scheduler);
            if (isSent)
            {
                random.BeginAt(state.Index);
            }

            return KeptToken.Bootstrap(state, secret, time, newId);
        });
    }

    /// <summary>
    /// Loads a valid document. One without an Index is a seed, and is applied to an empty state. Missing secrets are taken from the same
    /// nodes and tokens in the present state, or generated.
    /// </summary>
    public Task<ulong> ImportAsync(StateDocument document)
    {
        var newId = ids.Beside(document);
        // The snapshot is created here and not inside the write, where it would delay other writes.
        var whole = document.Index is null ? null : SeededState.Restore(document, store.Current, newId, mode.Settings);
        return ReplaceAsync(
            ReplacementKind.Import,
            SavedParts.None,
            (previous, time) => whole ?? SeededState.Create(document, previous, time, newId, mode.Settings));
    }

    /// <summary>Returns to a snapshot, which can come from another cluster.</summary>
    public Task<ulong> RestoreAsync(NamedSnapshot snapshot) =>
        ReplaceAsync(ReplacementKind.Restore, snapshot.Parts, (_, _) => snapshot.State);

    /// <summary>
    /// Restores only what the servers store, and returns the index of the snapshot. Nomad: the indexes of the data go back, but no index
    /// is used twice.
    /// </summary>
    public async Task<ulong> RestoreAsNomadAsync(NamedSnapshot snapshot)
    {
        await ReplaceAsync(
            ReplacementKind.RestoreAsNomad,
            snapshot.Parts,
            (previous, time) => WithWaitingMetadata(WithHashedPools(snapshot.State, time), previous, time) with
            {
                Index = Math.Max(store.HighestIndex, snapshot.State.Index),
            });
        return snapshot.State.Index;
    }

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

    /// <summary>The clients do not notice the restore, so the changes that they have yet to send stay stored.</summary>
    private static Snapshot WithWaitingMetadata(Snapshot state, Snapshot previous, TimeProvider time)
    {
        var write = new WriteTransaction(state, time);
        foreach (var node in Tables.RecordsOf(previous.Nodes).Where(ClientMetadata.WaitsIn))
        {
            if (write.Nodes.Find(UuidKey.Of(node.ID)) is { } restored)
            {
                write.Nodes.PutHidden(ClientMetadata.Of(node).KeepIn(restored));
            }
        }

        return write.ToSnapshot();
    }

    private async Task<ulong> ReplaceAsync(ReplacementKind kind, SavedParts saved, Func<Snapshot, TimeProvider, Snapshot> make)
    {
        using var pause = await gate.EnterAsync();
        try
        {
            Snapshot? replaced = null;
            var next = await store.ReplaceAsync(
                (previous, time) =>
                {
                    replaced = previous;
                    return make(previous, time);
                },
                kind,
                published: () => Notify(kind, saved, replaced!));
            return next.Index;
        }
        catch
        {
            // The old state stays, so its sequence of IDs must continue. A reset has already begun the sequence for the new state.
            ids.Resume();
            throw;
        }
    }

    private SavedParts Save(ReplacementKind kind) =>
        new(clock.GetUtcNow(), [.. services.Select(service => service.SaveFor(kind)).OfType<object>()]);

    private void Notify(ReplacementKind kind, SavedParts saved, Snapshot previous)
    {
        var replacement = new Replacement(kind, store.Current, saved, clock.GetUtcNow(), previous);
        foreach (var service in services)
        {
            failed.Notify(service, replacement, static (service, replacement) => service.OnReplaced(replacement));
        }
    }
}
