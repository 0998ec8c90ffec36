using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Rehearsals;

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
                """{"Filter": "NodePool == \"prod-eng\"", "Deadline": "1h", "IgnoreSystemJobs": false, "Longest": "24h", "Runs": 10}""",
                typeof(RehearseRequest))),
        ControlDocs.Response("The report.", new Example(
            """{"Nodes": 2, "Finished": true, "Duration": "12.5s", "Jobs": [{"Namespace": "default", "JobID": "web", "TaskGroup": "g", "Before": 3, "Lowest": 2, "After": 3, "TimeBelow": "500ms", "Unplaced": "", "Lost": 0, "Reason": "", "Judged": true, "StaysBelow": false}], "Timeline": [{"After": "0s", "Namespace": "default", "JobID": "web", "TaskGroup": "g", "Running": 3}], "Drains": [], "Passed": true, "Runs": 10, "RunsWithLoss": 0, "Verdict": "The rehearsal passed in 10 runs.", "Note": ""}""",
            typeof(RehearsalReport))),
        "Filter: selects no node, or reads metadata that an export has redacted.") with
    {
        Details = """
            * `Filter` selects the nodes with a [filter](filter-language.md), as in `GET /v1/nodes`. Alternatively, `Nodes` lists their full
              IDs. The example shows the defaults of the other fields.
            * `Runs` is at most 100. Above 100 selected nodes, its default is 1. The report shows the worst run: an unfinished one, or else
              the first that loses most. `RunsWithLoss` counts the runs that lost work. The runs start the drains in different orders.
            * `Passed` is true if each run has finished without a loss, and has judged all work. `Verdict` has the result in words.
            * The copy has the cluster's version and edition, and its clients obey the [times in the jobs](clients.md#times). Batch work of
              unknown length keeps running, unless `Simulation:BatchDuration` is set. `Note` says so, and names the jobs that were already
              waiting.
            * A run ends when all drains are complete, including earlier ones, and their allocations run again or have no place. It also
              ends when `Longest` has passed on the copy's clock since its last drain started. `Drains` lists the drains that are then
              still in progress. `Finished` and `Duration` concern only the selected nodes.
            * `Before`, `Lowest` and `After` count running allocations, including those that are stopping. `TimeBelow` is how long the group
              had fewer of them than before, until the end of the run. `StaysBelow` is true if it still had fewer at that end.
            * `Lost` counts the [lost allocations](commands.md#the-verdict) of a group, and groups with a loss come first. `Reason` explains
              the loss, why a change is none, or why `Judged` is false. `Unplaced` is the reason why allocations could not be placed.

            The command [`nomadnodes rehearse`](commands.md#nomadnodes-rehearse) rehearses without a running server.
            """,
    };
}
