using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Exports and imports the whole state as a document.</summary>
internal sealed class ClusterStates(StateStore store, StepGate gate, NodeAgentStates agents, SeededRandom random, CurrentMode mode)
{
    /// <summary>Exports the state.</summary>
    /// <param name="withSecrets">Whether to include the secrets of nodes and tokens.</param>
    public StateDocument Export(bool withSecrets) => ExportedState.ToDocument(store.Current, withSecrets);

    /// <summary>
    /// Replaces the state. As after the restore of a snapshot, blocking queries continue to wait if the new index is not above theirs. A
    /// document without an Index is a seed and is applied to an empty state. Missing secrets are taken from the same nodes and tokens in
    /// the current state, or generated.
    /// </summary>
    /// <param name="document">The document, which must be valid (<see cref="StateDocumentReader"/>).</param>
    /// <returns>The index of the new state.</returns>
    public async Task<ulong> ImportAsync(StateDocument document)
    {
        // The snapshot is created here and not inside the write, where it would delay other writes.
        var whole = document.Index is null
            ? null
            : ExportedState.ToSnapshot(ExportedStateSecrets.Complete(document, store.Current, random.NewId));
        using var pause = await gate.EnterAsync();
        var snapshot = await store.ReplaceAsync(
            (previous, clock) => whole ?? SeededState.Create(document, previous, clock, random.NewId, mode.Settings),
            ReplacementKind.Restore,
            Forget);
        return snapshot.Index;
    }

    private void Forget()
    {
        agents.Clear();
        random.BeginAt(store.Current.Index);
    }
}
