using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>
/// A component of the simulation, which acts without a request. The <see cref="SimulationLoop"/> never calls its methods concurrently, so
/// it needs no locks. It first passes every commit to the component and then calls one step after another. A component stores what it has
/// to check, but no copy of the state. It decides with the latest snapshot, and changes the state only with services whose writes validate
/// the decision again.
/// </summary>
internal interface ISimulationComponent
{
    /// <summary>Gets the name for the log.</summary>
    string Name { get; }

    /// <summary>Gets whether the settings of the cluster let the component run.</summary>
    bool IsEnabled => true;

    /// <summary>
    /// Records what a commit may have changed for the component. All commits arrive in order, including those of the component itself, but
    /// possibly with a delay. Decisions belong to <see cref="StepAsync"/>.
    /// </summary>
    /// <param name="snapshot">The state after the commit. There can already be a newer one.</param>
    /// <param name="changes">The changes of the commit.</param>
    void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes);

    /// <summary>
    /// Called after the whole state was replaced by a start, a reset or an import. Everything that the component has recorded is outdated.
    /// </summary>
    void OnReplaced(Snapshot snapshot);

    /// <summary>
    /// Called after the state of a node's agent has changed (<see cref="Nodes.NodeAgentStates"/>), for example when it becomes silent.
    /// </summary>
    void OnAgentChanged(UuidKey node)
    {
    }

    /// <summary>Called after an election or a loss of the quorum has ended. There were no steps meanwhile.</summary>
    void OnLeaderElected(DateTimeOffset now)
    {
    }

    /// <summary>
    /// Executes at most one write, or returns the time of the next step. If it throws, nothing was saved. The loop then logs the exception
    /// and calls the method again later, so recorded work must be removed only after it was saved.
    /// </summary>
    ValueTask<StepResult> StepAsync(SimulationContext context);
}

/// <summary>The result of a step.</summary>
/// <param name="HasActed">Whether the component did something. There can be more work.</param>
/// <param name="Next">The time of the next step if there is no commit before, or null to wait for a commit.</param>
internal readonly record struct StepResult(bool HasActed, DateTimeOffset? Next)
{
    /// <summary>Gets the result of a component that did something.</summary>
    public static StepResult Acted { get; } = new(true, null);

    /// <summary>Gets the object on which the component has worked, or the first of several.</summary>
    public StepSubject? Subject { get; private init; }

    /// <summary>Returns the result of a component that did something to an object.</summary>
    /// <param name="kind">The name of the object's type in messages.</param>
    /// <param name="id">The key of the object.</param>
    public static StepResult ActedOn(string kind, object id) => Acted with { Subject = new StepSubject(kind, id) };

    /// <summary>Gets the result of a component that waits for a commit.</summary>
    public static StepResult Idle { get; } = new(false, null);

    /// <summary>
    /// Returns the result of a component that waits for a time of the cluster's clock or for a commit. Null has the same effect as
    /// <see cref="Idle"/>.
    /// </summary>
    public static StepResult Until(DateTimeOffset? next) => new(false, next);
}

/// <summary>The object of a step.</summary>
internal sealed record StepSubject(string Kind, object Id)
{
    public override string ToString() => PrintableText.Escape($"the {Kind} {Id}");
}

/// <summary>What a component knows in one step.</summary>
/// <param name="Snapshot">The state at the beginning of the step.</param>
/// <param name="Now">The cluster's time, which is the same for all components of a round.</param>
/// <param name="TimeStandsStill">Whether the clock is manual, or held while it is being advanced.</param>
/// <param name="Mode">The mode of the server's settings or of the last reset.</param>
/// <param name="SeededRandom">The generator of IDs and jitter.</param>
internal readonly record struct SimulationContext(
    Snapshot Snapshot, DateTimeOffset Now, bool TimeStandsStill, SimulationMode Mode, SeededRandom SeededRandom)
{
    /// <summary>Gets whether clients obey the times in jobs.</summary>
    public bool UseJobTimes { get; init; }

    /// <summary>Gets the version of Nomad whose rules apply.</summary>
    public required ApiVersion Version { get; init; }

    /// <summary>Gets a token that cancels a long step, which is then repeated.</summary>
    public CancellationToken Cancellation { get; init; }
}

/// <summary>Selects the changes of a commit that a component needs.</summary>
internal static class Changes
{
    private const int UsualChanges = 256;

    /// <summary>Empties a set of changed IDs. A set that stays large would keep its memory and clear all of it after each commit.</summary>
    public static void ClearAndShrink(this HashSet<UuidKey> ids)
    {
        ids.Clear();
        if (ids.Capacity > UsualChanges)
        {
            ids.TrimExcess();
        }
    }

    /// <summary>Gets the IDs of the rows of a table that were written or removed.</summary>
    public static IEnumerable<UuidKey> IdsIn(this IReadOnlyList<StateChange> changes, StateTable table)
    {
        for (var i = 0; i < changes.Count; i++)
        {
            if (changes[i] is { Space: WatchSpace.Key, Key: { } hex } change && change.Table == table)
            {
                yield return UuidKey.FromHex(hex);
            }
        }
    }
}
