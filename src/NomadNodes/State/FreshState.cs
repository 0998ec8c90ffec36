using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>
/// Creates the state of a new server. Nomad: the leader writes the built-in node pools and the default namespace at index 1, the autopilot
/// configuration at 4, the scheduler configuration at 5, and the signing key at 7. The next write has the index 8.
/// </summary>
internal static class FreshState
{
    private const ulong BuiltInIndex = 1;
    private const ulong LastSetUpIndex = 7;

    public static TableSet Tables { get; } = TableSet.Empty
        .With(Schemas.NodePools, Few(Schemas.NodePools, NodePool.BuiltIn, BuiltInIndex))
        .With(Schemas.Namespaces, Few(Schemas.Namespaces, [Namespace.BuiltIn], BuiltInIndex))
        .With(Schemas.SchedulerConfig, Few(Schemas.SchedulerConfig, [OperatorSchedulerConfiguration.Initial], SchedulerIndex))
        .With(
            Schemas.AutopilotConfig,
            Few(Schemas.AutopilotConfig, [AutopilotConfiguration.Initial], AutopilotConfiguration.Initial.ModifyIndex));

    /// <summary>Creates the state.</summary>
    /// <param name="identity">The IDs of the cluster.</param>
    /// <param name="scheduler">The scheduler configuration, or null for Nomad's default.</param>
    public static Snapshot Create(ClusterIdentity identity, OperatorSchedulerConfiguration? scheduler = null) => new()
    {
        Index = LastSetUpIndex,
        Identity = identity,
        Tables = scheduler is null
            ? Tables
            : Tables.With(
                Schemas.SchedulerConfig,
                Few(
                    Schemas.SchedulerConfig,
                    [scheduler with { CreateIndex = SchedulerIndex, ModifyIndex = SchedulerIndex }],
                    SchedulerIndex)),
        Acl = AclState.Of(Tables),
    };

    private static ulong SchedulerIndex => OperatorSchedulerConfiguration.Initial.ModifyIndex;

    // Tables.Of is for many records and would have to be compiled at the start. This method uses code that the first write needs, too.
    private static Table<TextKey, T> Few<T>(TableSchema<TextKey, T> schema, IReadOnlyList<T> records, ulong index)
        where T : class
    {
        var rows = SortedTree<TextKey, Row<T>>.Empty.Edit();
        foreach (var record in records)
        {
            rows.Set(schema.KeyOf(record), schema.RowOf(record));
        }

        return schema.TableOf(rows.ToTree(), index);
    }
}
