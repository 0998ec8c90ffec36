using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints that check the history.</summary>
internal static class HistoryCheckDocs
{
    private static readonly ParameterDoc Node =
        ParameterDoc.Text("node", "The ID of one node, in full. The default is all nodes.", ControlDocs.NodeId.Example);

    private static readonly ParameterDoc[] Groups =
    [
        ParameterDoc.Text("job", "The job's ID. Required.", "example").Prefilled(),
        ParameterDoc.Text("group", "The name of one task group. The default is each group of the job.", "cache"),
        ParameterDoc.Text("namespace", "The job's namespace.", "default"),
    ];

    private static readonly ParameterDoc[] Places =
    [
        ParameterDoc.Text("pool", "Counts only the nodes of this pool. With *, the limit applies to each pool.", "*"),
        ParameterDoc.Text("datacenter", "The same for a datacenter, in place of pool.", "*"),
    ];

    public static readonly EndpointDoc DrainedAtMost = Check(
        "Check how many nodes drained at a time",
        "Fails with the drains that were open together, and their requests.",
        "Expected at most 1 node(s) to drain at a time, but 2 drained at once at index 23:",
        [ParameterDoc.Number("count", "The highest number that is allowed. Required.", "1").Prefilled(), .. Places]);

    public static readonly EndpointDoc UnavailableAtMost = Check(
        "Check how many nodes were unavailable at a time",
        "A node counts while it drains, is ineligible or is not ready, and while its machine is off. "
            + "It does not count during its first boot, and after its removal. "
            + "In a seed or an import, an initializing node without allocations and without a LastDrain is in its first boot.",
        "Expected at most 1 node(s) to be unavailable at a time, but 2 were unavailable at once at index 23:",
        [ParameterDoc.Number("count", "The highest number that is allowed. Required.", "10").Prefilled(), .. Places]);

    public static readonly EndpointDoc AvailableAtLeast = Check(
        "Check how many nodes were always available",
        "A node counts while it is ready and eligible, and its machine runs. The check begins when there are that many for the first time, "
            + "and fails if there never were. After a restore of fewer nodes, it begins again.",
        "Expected at least 2 node(s) in web to stay available, but this change left 1:",
        [ParameterDoc.Number("count", "The lowest number that is allowed. Required.", "1").Prefilled(), .. Places]);

    public static readonly EndpointDoc RunAtLeast = Check(
        "Check how many allocations always ran",
        "The check of a group begins when all its allocations run for the first time. "
            + "It fails with the drains and lost nodes that stopped the allocations.",
        "Expected web.g never to run fewer than 3 allocation(s), but it has never run complete: 0 of 3 run.",
        [ParameterDoc.Number("count", "The lowest number that is allowed in each group. Required.", "1").Prefilled(), .. Groups]);

    public static readonly EndpointDoc BelowAtMost = Check(
        "Check for how long a job was below its count",
        "The check of a group begins when all its allocations run for the first time. "
            + "It fails with the longest times, their causes, and why no node had room.",
        "Expected web.g to be below its count for at most 1m0s, but it was for 2m0.5s. The longest times:",
        [ParameterDoc.Text("time", "The longest time that is allowed for each group, in total. Required.", "1m").Prefilled(), .. Groups]);

    public static readonly EndpointDoc DrainedBeforeRemoval = Check(
        "Check that nodes were drained before their removal",
        "A drain does not count if the service had ended the busy machine before it. "
            + "The check also fails if no node was removed, or if the history has dropped changes that could change the result.",
        "The node web-1 was removed before a drain of it was complete:",
        Node);

    public static readonly EndpointDoc DrainedWithoutForce = Check(
        "Check that no deadline and no force ended a drain",
        "It also fails if no drain has completed.",
        "Expected each drain to end by itself, but a deadline or force ended 1 of 4:",
        Node);

    public static readonly EndpointDoc InOrder = Check(
        "Check the order of a node's changes",
        "Each change must come in a later write. Other changes can come in between.",
        "The result is not known, because the history has dropped 3 change(s).",
        ParameterDoc.Text("node", "The node's ID, in full. Required.", ControlDocs.NodeId.Example).Prefilled(),
        ParameterDoc.Text("changes", "Values of Change, separated by commas. Required.", "drain-started,drain-completed").Prefilled());

    private static EndpointDoc Check(string summary, string description, string failure, params ParameterDoc[] parameters) => new(summary)
    {
        Description = description,
        Parameters = parameters,
        Responses =
        [
            ControlDocs.Index("The rule has held up to this index."),
            ControlDocs.Invalid("id: is not a known parameter."),
            ControlDocs.Unmet(failure),
            ControlDocs.Rejected,
        ],
    };
}
