using System.Collections.Concurrent;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Emulator.Replacements;

/// <summary>The named snapshots of a cluster. This type is thread-safe.</summary>
internal sealed class NamedSnapshots(ServerSettings settings) : IStatefulService
{
    private readonly Lock _saving = new();
    private readonly ConcurrentDictionary<string, NamedSnapshot> _snapshots = new(StringComparer.Ordinal);

    /// <summary>Gets the snapshots, sorted by name.</summary>
    public IEnumerable<NamedSnapshot> All => _snapshots.Values.OrderBy(snapshot => snapshot.Name, StringComparer.Ordinal);

    public Outcome<NamedSnapshot> Find(string name) => _snapshots.TryGetValue(name, out var snapshot) ? snapshot : Missing(name);

    /// <summary>Adds a snapshot, in place of one with the same name.</summary>
    public Outcome<NamedSnapshot> Add(NamedSnapshot snapshot)
    {
        lock (_saving)
        {
            return _snapshots.Count >= settings.Control.MaxSnapshots && !_snapshots.ContainsKey(snapshot.Name)
                ? SnapshotErrors.TooMany(settings.Control.MaxSnapshots)
                : _snapshots[snapshot.Name] = snapshot;
        }
    }

    /// <summary>Returns null if the snapshot has existed.</summary>
    public ApiError? Remove(string name) => _snapshots.TryRemove(name, out _) ? null : Missing(name);

    /// <summary>The snapshots stay, so that tests can return to them. A restart ends them, because each holds a state in memory.</summary>
    public void OnReplaced(Replacement replacement)
    {
    }

    private ApiError Missing(string name) => SnapshotErrors.Missing(name, [.. All.Select(snapshot => snapshot.Name)]);
}

/// <summary>
/// A named snapshot of a cluster. Its data is immutable and shared with the current state, so only later changes need memory.
/// </summary>
/// <param name="State">The stored data.</param>
/// <param name="Parts">What the services have saved with it.</param>
internal sealed record NamedSnapshot(string Name, Snapshot State, SavedParts Parts);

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
