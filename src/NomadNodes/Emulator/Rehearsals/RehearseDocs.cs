using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of rehearsals.</summary>
internal static class RehearseDocs
{
    public static readonly EndpointDoc Rehearse = ControlDocs.Call(
        "Rehearse a drain",
        "Drains the selected nodes of a copy of the cluster whose clock does not wait, and reports the effect on the jobs. "
            + "The cluster itself does not change.",
        new BodyDoc(
            "The nodes, by a filter or by their IDs, and the options of the drain.",
            new Example(
                """{"Filter": "NodePool == \"prod-eng\"", "Deadline": "1h", "IgnoreSystemJobs": false, "Longest": "24h"}""",
                typeof(RehearseRequest))),
        ControlDocs.Response("The report.", new Example(
            """{"Nodes": 2, "Finished": true, "Duration": "12.5s", "Jobs": [{"Namespace": "default", "JobID": "web", "TaskGroup": "g", "Before": 3, "Lowest": 2, "After": 3, "TimeBelow": "500ms", "Unplaced": ""}], "Timeline": [{"After": "0s", "Namespace": "default", "JobID": "web", "TaskGroup": "g", "Running": 3}], "Drains": []}""",
            typeof(RehearsalReport))),
        "Filter: selects no node.") with
    {
        Details = """
            * `Filter` selects the nodes as in `GET /v1/nodes`. Alternatively, `Nodes` lists full IDs. The example shows the defaults of the
              other members.
            * The clients of the copy obey the times in the jobs. The rehearsal ends when the drains have ended and their allocations run
              again, or after `Longest` on the copy's clock.
            * `Before`, `Lowest` and `After` count running allocations, including those that are stopping. `TimeBelow` is the time with
              fewer of them than before.
            * `Unplaced` is the reason why allocations found no node. `Drains` has the drains that are still open.
            """,
    };
}
