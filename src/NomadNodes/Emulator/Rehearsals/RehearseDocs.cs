using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of rehearsals.</summary>
internal static class RehearseDocs
{
    public static readonly EndpointDoc Rehearse = ControlDocs.Call(
        "Rehearse a drain",
        "Drains the selected nodes in a copy of the cluster, and reports the effect on the jobs. The clock of the copy does not wait for "
            + "real time. The cluster itself does not change.",
        new BodyDoc(
            "The body selects the nodes with a filter or by their IDs, and has the options of the drain.",
            new Example(
                """{"Filter": "NodePool == \"prod-eng\"", "Deadline": "1h", "IgnoreSystemJobs": false, "Longest": "24h"}""",
                typeof(RehearseRequest))),
        ControlDocs.Response("The report.", new Example(
            """{"Nodes": 2, "Finished": true, "Duration": "12.5s", "Jobs": [{"Namespace": "default", "JobID": "web", "TaskGroup": "g", "Before": 3, "Lowest": 2, "After": 3, "TimeBelow": "500ms", "Unplaced": ""}], "Timeline": [{"After": "0s", "Namespace": "default", "JobID": "web", "TaskGroup": "g", "Running": 3}], "Drains": []}""",
            typeof(RehearsalReport))),
        "Filter: selects no node.") with
    {
        Details = """
            * `Filter` selects the nodes with a [filter](filter-language.md), as in `GET /v1/nodes`. Alternatively, `Nodes` lists their full
              IDs. The example shows the defaults of the other fields.
            * The clients of the copy obey the [times in the jobs](clients.md#times). The rehearsal finishes when the drains are complete
              and their allocations are running again, or when `Longest` has passed on the clock of the copy.
            * `Before`, `Lowest` and `After` count running allocations, including those that are stopping. `TimeBelow` is how long the group
              had fewer of them than before.
            * `Unplaced` is the reason why allocations could not be placed. `Drains` lists the drains that are still in progress.

            The command [`nomadnodes rehearse`](commands.md#nomadnodes-rehearse) does the same without a running server.
            """,
    };
}
