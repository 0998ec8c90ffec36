using System.Text.Json.Nodes;
using NomadNodes.Testing.Control;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Handles;

/// <summary>Manages named snapshots of the state. A reset does not remove them.</summary>
public sealed class SnapshotsHandle
{
    private const string Path = "/_emulator/snapshots";

    private readonly ServerLink _link;
    private readonly Reseeding _reseeding;

    internal SnapshotsHandle(ServerLink link, Reseeding reseeding)
    {
        _link = link;
        _reseeding = reseeding;
    }

    /// <summary>Saves the current state. An existing snapshot with the same name is replaced.</summary>
    public Task<SnapshotInfo> SaveAsync(string name, CancellationToken cancellationToken = default) =>
        _link.PutAsync<SnapshotInfo>(PathOf(name), null, cancellationToken);

    /// <summary>Restores a snapshot, including its index. Blocking queries continue to wait for later changes.</summary>
    /// <exception cref="NomadControlException">The snapshot does not exist.</exception>
    public async Task RestoreAsync(string name, CancellationToken cancellationToken = default)
    {
        var path = PathOf(name) + "/restore";
        var date = _link.Clock.Provider is null ? null : await DateAfterRestoreAsync(name, cancellationToken);
        await _link.Clock.SetAsync(date, () => _link.SendAsync(HttpMethod.Post, path, null, cancellationToken));
        await _reseeding.EnsureTokenAsync(_link, cancellationToken);
    }

    /// <summary>
    /// Restores a snapshot as <c>nomad operator snapshot restore</c> does: the indexes of the data go back, and the next write gets one
    /// above every earlier index. The clock and the agents of nodes go on.
    /// </summary>
    /// <exception cref="NomadControlException">The snapshot does not exist.</exception>
    public async Task RestoreAsNomadAsync(string name, CancellationToken cancellationToken = default)
    {
        await _link.SendAsync(HttpMethod.Post, PathOf(name) + "/restore", new JsonObject { ["AsNomad"] = true }, cancellationToken);
        await _reseeding.EnsureTokenAsync(_link, cancellationToken);
    }

    /// <summary>Gets all snapshots.</summary>
    public async Task<IReadOnlyList<SnapshotInfo>> ListAsync(CancellationToken cancellationToken = default) =>
        (await _link.GetAsync<SnapshotList<SnapshotInfo>>(Path, cancellationToken)).Snapshots;

    /// <summary>Exports a snapshot as a document in the form of <see cref="StateHandle.ExportAsync"/>.</summary>
    public Task<string> ExportAsync(string name, bool withSecrets = false, CancellationToken cancellationToken = default) =>
        _link.ExportAsync(PathOf(name), withSecrets, cancellationToken);

    /// <summary>Removes a snapshot.</summary>
    /// <exception cref="NomadControlException">The snapshot does not exist.</exception>
    public Task RemoveAsync(string name, CancellationToken cancellationToken = default) =>
        _link.SendAsync(HttpMethod.Delete, PathOf(name), null, cancellationToken);

    private static string PathOf(string name) => $"{Path}/{LinkPath.Segment(name)}";

    private async Task<DateTimeOffset?> DateAfterRestoreAsync(string name, CancellationToken cancellationToken)
    {
        var list = await _link.GetAsync<SnapshotList<SnapshotDate>>(Path, cancellationToken);
        return list.Snapshots.FirstOrDefault(snapshot => snapshot.Name == name)?.AfterRestore;
    }

    private sealed record SnapshotList<T>(IReadOnlyList<T> Snapshots);

    private sealed record SnapshotDate(string Name, DateTimeOffset? AfterRestore);
}
