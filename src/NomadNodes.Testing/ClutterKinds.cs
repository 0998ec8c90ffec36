namespace NomadNodes.Testing;

/// <summary>What <see cref="Handles.PoolsHandle.AddClutterAsync"/> can add to a node pool.</summary>
public static class ClutterKinds
{
    /// <summary>A system job, which also starts on nodes that join later.</summary>
    public const string SystemJob = "system-job";

    /// <summary>On each busy node, batch work that only the deadline of a drain ends, and that needs 25 s to stop.</summary>
    public const string LongBatch = "long-batch";

    /// <summary>A complete and a failed allocation on each node.</summary>
    public const string EndedWork = "ended-work";

    /// <summary>The disk becomes the scarcest resource of each node, while its work can still move.</summary>
    public const string FullDisk = "full-disk";

    /// <summary>Two nodes that are ready and eligible, but whose machines the service does not own.</summary>
    public const string Foreign = "foreign";

    /// <summary>Two nodes that are down.</summary>
    public const string Down = "down";

    /// <summary>Two nodes that are ineligible.</summary>
    public const string Ineligible = "ineligible";

    /// <summary>Two nodes whose drain does not end.</summary>
    public const string Draining = "draining";

    /// <summary>Two nodes that stay initializing.</summary>
    public const string Initializing = "initializing";

    /// <summary>A dead node with the name of a living one.</summary>
    public const string SameName = "same-name";

    /// <summary>Running work in another namespace, with the ID of one of the test's jobs. It is added only if it is named.</summary>
    public const string OtherNamespace = "other-namespace";

    /// <summary>A lost allocation whose node is gone. It is added only if it is named.</summary>
    public const string PurgedNode = "purged-node";

    /// <summary>
    /// Gets the default kinds, for a theory that runs a test with each. These are all but <see cref="OtherNamespace"/> and
    /// <see cref="PurgedNode"/>.
    /// </summary>
    public static IReadOnlyList<string> All { get; } =
        [SystemJob, LongBatch, EndedWork, FullDisk, Foreign, Down, Ineligible, Draining, Initializing, SameName];
}
