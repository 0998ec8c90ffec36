using NomadNodes.Storage;

namespace NomadNodes.State;

/// <summary>
/// Creates a storage batch that replaces the whole state. It contains all new rows, and the removal of the rows that only the old state
/// had.
/// </summary>
internal static class WholeState
{
    public static readonly IReadOnlyDictionary<string, string> NoMeta = new Dictionary<string, string>();

    public static StorageBatch ToBatch(Snapshot? old, Snapshot next)
    {
        var before = old?.Tables ?? TableSet.Empty;
        var rows = Schemas.All.SelectMany(schema => schema.Replace(before[schema], next.Tables[schema]));
        var indexes = Schemas.All.Select(schema => new TableIndex(schema.StorageName, next.Tables[schema].Index)).ToList();
        indexes.Add(new TableIndex(AclState.BootstrapName, next.Acl.BootstrapIndex));
        indexes.Add(new TableIndex(Snapshot.PluginsName, next.PluginsIndex));
        return new StorageBatch(next.Index, rows, indexes, ToMeta(next.Identity));
    }

    /// <summary>Gets the IDs of the cluster.</summary>
    /// <exception cref="StorageException">The stored state does not contain them.</exception>
    public static ClusterIdentity ToIdentity(StoredState stored) =>
        new(Meta(stored, MetaKeys.ServerId), Meta(stored, MetaKeys.SigningKeyId));

    private static string Meta(StoredState stored, string key) => stored.Meta.TryGetValue(key, out var value)
        ? value
        : throw StorageFailures.Damaged(stored.Source, $"it has no {key}");

    private static Dictionary<string, string> ToMeta(ClusterIdentity identity) => new()
    {
        [MetaKeys.ServerId] = identity.ServerId,
        [MetaKeys.SigningKeyId] = identity.SigningKeyId,
    };
}
