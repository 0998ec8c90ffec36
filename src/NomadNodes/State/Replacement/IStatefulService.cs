namespace NomadNodes.State;

/// <summary>
/// A service of a cluster that has state of its own, beside the stored state. It says here what a reset, an import, a restore and a restart
/// do to that state. docs/control-api.md has the result as a table.
/// </summary>
internal interface IStatefulService
{
    /// <summary>
    /// Returns what the service wants to find again in <see cref="Replacement.Saved"/>, or null. It must be plain data of a type of its
    /// own: a reference to a service would keep the whole earlier cluster in memory.
    /// </summary>
    /// <param name="kind"><see cref="ReplacementKind.Restore"/> for a named snapshot, or <see cref="ReplacementKind.Restart"/>.</param>
    object? SaveFor(ReplacementKind kind) => null;

    /// <summary>Called after the new state is visible, and before any reader wakes or any write runs.</summary>
    void OnReplaced(Replacement replacement);
}

/// <summary>A replacement of the whole state.</summary>
/// <param name="Kind">The call that has replaced the state.</param>
/// <param name="State">The new state.</param>
/// <param name="Saved">What the services have saved with the snapshot or before the restart, or the options of a reset.</param>
/// <param name="Before">The cluster's time just before the replacement, which can set the clock back.</param>
/// <param name="Previous">The replaced state. At a start or a restart, it is the new one.</param>
internal sealed record Replacement(ReplacementKind Kind, Snapshot State, SavedParts Saved, DateTimeOffset Before, Snapshot Previous);

internal enum ReplacementKind
{
    /// <summary>The first state of a cluster, from its seed or its data directory.</summary>
    Start,

    Reset,

    Import,

    /// <summary>The return to a named snapshot.</summary>
    Restore,

    /// <summary>The same for the stored state alone, as <c>nomad operator snapshot restore</c> does it.</summary>
    RestoreAsNomad,

    /// <summary>The first state after a restart by the control API. All services are new.</summary>
    Restart,
}

/// <summary>The results of <see cref="IStatefulService.SaveFor"/>.</summary>
/// <param name="Time">The cluster's time at which they were saved, or null.</param>
/// <param name="Parts">The results. Of two with the same type, the first one counts.</param>
internal sealed record SavedParts(DateTimeOffset? Time, IReadOnlyList<object> Parts)
{
    public static SavedParts None { get; } = new(null, []);

    public T? Find<T>()
        where T : class => Parts.OfType<T>().FirstOrDefault();

    public SavedParts With(object part) => this with { Parts = [part, .. Parts] };
}
