using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.History;

/// <summary>The API document of the endpoints that check the history.</summary>
internal static class HistoryCheckDocs
{
    private const string GroupRules = """
        * The check of a group starts when all its allocations are running for the first time.
        * An allocation that Nomad has marked to stop does not count as running.
        * If your service terminates or reboots a [busy machine](checks.md#terminating-a-node-that-runs-jobs), its allocations of
          service and batch jobs stop counting at once. They count again when the client reports them after its next start. If a machine
          turns off for another reason, they count until Nomad notices.
        * A group whose count has always been 0 is skipped, as long as the check covers another group.
        """;

    private const string SeeManual = "See the [rules of the history checks](checks.md#rules-of-the-history-checks).";

    private static readonly ParameterDoc Node =
        ParameterDoc.Text("node", "The full ID of one node. The default is all nodes.", ControlDocs.NodeId.Example);

    private static readonly ParameterDoc[] Groups =
    [
        ParameterDoc.Text("job", "The job's ID. Required.", "example").Prefilled(),
        ParameterDoc.Text("group", "The name of one task group. The default is each group of the job.", "cache"),
        ParameterDoc.Text("namespace", "The job's namespace.", "default"),
    ];

    private static readonly ParameterDoc[] Places =
    [
        ParameterDoc.Text("pool", "Counts only the nodes of this pool. With *, the limit applies to each pool.", "*"),
        ParameterDoc.Text("datacenter", "Works like pool, but for a datacenter. Send it instead of pool.", "*"),
    ];

    public static readonly EndpointDoc DrainedAtMost = Check(
        "Check how many nodes drained at a time",
        "The check fails if more than `count` nodes were draining at the same time. The error lists these drains and the requests that "
            + "started them.",
        "Expected at most 1 node(s) to drain at a time, but 2 drained at once at index 23:",
        [ParameterDoc.Number("count", "The highest number that is allowed. Required.", "1").Prefilled(), .. Places]);

    public static readonly EndpointDoc UnavailableAtMost = Check(
        "Check how many nodes were unavailable at a time",
        "A node is unavailable while it is draining, ineligible or not ready, while its machine is off, and while it has a "
            + "[failed driver](add-and-fail-nodes.md#break-a-driver). A node does not count during its first boot or after its removal. "
            + "In a seed or an import, an `initializing` node is in its first boot if it has no allocations and no `LastDrain`.",
        "Expected at most 1 node(s) to be unavailable at a time, but 2 were unavailable at once at index 23:",
        [ParameterDoc.Number("count", "The highest number that is allowed. Required.", "10").Prefilled(), .. Places]);

    public static readonly EndpointDoc AvailableAtLeast = Check(
        "Check how many nodes were always available",
        "A node is available while it is ready and eligible, its machine is running, and it has no "
            + "[failed driver](add-and-fail-nodes.md#break-a-driver). The check starts when `count` nodes are available for the first "
            + "time, and fails if that never happens. After a restore of a state with fewer nodes, the check starts again.",
        "Expected at least 2 node(s) in web to stay available, but this change left 1:",
        [ParameterDoc.Number("count", "The lowest number that is allowed. Required.", "1").Prefilled(), .. Places]);

    public static readonly EndpointDoc RunAtLeast = Check(
        "Check how many allocations always ran",
        "The check fails if a group had fewer than `count` running allocations. The error lists the drains and the lost nodes that "
            + $"stopped the allocations.\n\n{GroupRules}",
        "Expected web.g never to run fewer than 3 allocation(s), but it has never run complete: 0 of 3 run.",
        [ParameterDoc.Number("count", "The lowest number that is allowed in each group. Required.", "1").Prefilled(), .. Groups]);

    public static readonly EndpointDoc BelowAtMost = Check(
        "Check for how long a job was below its count",
        "The check fails if a group was below its count for longer than `time` in total. The error lists the longest periods, their "
            + $"causes, and the reason why no node had capacity for a replacement.\n\n{GroupRules}\n"
            + "* Lost batch work counts as missing until it is replaced. Other allocations of batch and system jobs that wait for a node "
            + "do not.",
        "Expected web.g to be below its count for at most 1m0s, but it was for 2m0.5s. The longest times:",
        [ParameterDoc.Text("time", "The longest time that is allowed for each group, in total. Required.", "1m").Prefilled(), .. Groups]);

    public static readonly EndpointDoc DrainedBeforeRemoval = Check(
        "Check that nodes were drained before their removal",
        "The check fails if a node was removed without a complete drain, or was eligible again after its drain. It also fails if no node "
            + "was removed, or if the history has dropped changes that could change the result. The check ignores a drain that starts "
            + "while the machine is off because your service terminated it while it ran jobs. It also ignores a drain during which your "
            + "service terminates the busy machine.",
        "The node web-1 was removed before a drain of it was complete:",
        Node);

    public static readonly EndpointDoc DrainedWithoutForce = Check(
        "Check that no deadline or force ended a drain",
        "The check also fails if no drain was completed.",
        "Expected each drain to end by itself, but a deadline or force ended 1 of 4:",
        Node);

    public static readonly EndpointDoc InOrder = Check(
        "Check the order of a node's changes",
        "The node must have had the changes in this order, each in a separate write. Other changes can occur between them. "
            + $"The names of the changes are {string.Join(", ", HistoryChange.OfNodes)}.",
        "The result is not known, because the history has dropped 3 change(s).",
        ParameterDoc.Text("node", "The full ID of the node. Required.", ControlDocs.NodeId.Example).Prefilled(),
        ParameterDoc.Text("changes", "The names of the changes, separated by commas. Required.", "drain-started,drain-completed")
            .Prefilled());

    private static EndpointDoc Check(string summary, string description, string failure, params ParameterDoc[] parameters) => new(summary)
    {
        Description = description,
        Details = SeeManual,
        Parameters = parameters,
        Responses =
        [
            ControlDocs.Index("The check has passed. It covers the writes up to this index."),
            ControlDocs.Invalid("id: is not a known parameter."),
            ControlDocs.Unmet(failure),
            ControlDocs.Rejected,
        ],
    };
}
