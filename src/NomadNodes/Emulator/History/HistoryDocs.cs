using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.History;

/// <summary>The API document of the endpoints of the history.</summary>
internal static class HistoryDocs
{
    private static readonly ResponseDoc History = ControlDocs.Response("The history.", new Example(
        """{"MostDraining": 1, "MostDrainingByPool": {"default": 1}, "MostDrainingByDatacenter": {"dc1": 1}, "SinceIndex": 7, "Since": "2026-01-01T00:00:00+00:00", "Peaks": [{"NodePool": null, "Datacenter": null, "Count": 1, "Index": 22, "Time": "2026-01-01T00:00:01+00:00", "Drains": []}], "Groups": [{"Namespace": "default", "JobID": "web", "TaskGroup": "g", "Count": 3, "Running": 3, "Lowest": 2, "LowestAt": {"Index": 25, "Time": "2026-01-01T00:00:02+00:00", "Node": "nomad-4", "Drains": [], "Causes": []}, "TimeBelow": "500ms", "Shortages": [{"Index": 25, "Start": "2026-01-01T00:00:02+00:00", "Lowest": 2, "Count": 3, "LastCount": 3, "Duration": "500ms", "Causes": [], "Scaling": null, "Unplaced": null}], "DroppedShortages": 0}], "DroppedGroups": 0, "Changes": [{"Index": 22, "Time": "2026-01-01T00:00:01+00:00", "Kind": "node", "ID": "f7476465-4d6e-c0de-26d0-e383c49be941", "Name": "nomad-4", "Change": "drain-started", "Request": {"Sequence": 1, "Method": "PUT", "Path": "/v1/node/f7476465-4d6e-c0de-26d0-e383c49be941/drain"}}], "Dropped": 0}""",
        typeof(HistoryView)));

    public static readonly EndpointDoc Read = ControlDocs.Call(
        "Show the history of the cluster",
        "The history covers the time since the start, the last reset or the last DELETE. It has the highest number of nodes that were "
            + "draining at the same time, the lowest number of running allocations of each task group, and the changes of nodes and node "
            + "pools. The [history checks](checks.md#history) use this data.",
        null,
        History) with
    {
        Details = """
            `Peaks` has the time and the nodes for each value of `MostDraining`.

            `Groups` lists each task group. Of the groups of removed jobs, it keeps the newest 10,000. A group has these fields:

            * `Count` is the count of the group. For batch and system jobs, it is the number of allocations that have not finished.
              That includes lost batch work that waits for its replacement.
            * `TimeBelow` is how long the group had fewer running allocations than `Count`. `Shortages` has the worst such times, and
              `DroppedShortages` counts the others. If the count of a service rose in such a time, its `Scaling` has the counts before and
              after the first rise, and its `LastCount` is the latest count in it.
            * `Lowest` is the lowest number of running allocations since all allocations of the group were running for the first time.
              Before that time, it is null. An allocation that Nomad has marked to stop does not count, so `Lowest` becomes 0 if you stop
              the job.
            * `LowestAt` describes the first moment with that number. Its `Drains` are the drains that were in progress. Its `Causes` are
              the drains and the lost nodes that stopped the missing allocations.

            `Changes` lists the newest changes, oldest first. The setting `History:Capacity` limits their number, and `Dropped` counts the
            older ones. One write can cause several changes.

            * If `Kind` is `node`, then `Change` is `registered`, `removed`, `drain-started`, `drain-updated`, `drain-completed`,
              `drain-canceled`, `eligible`, `ineligible`, `driver-failed`, `driver-recovered`, or a status such as `down`. Any other
              change is `updated`.
            * If `Kind` is `pool`, then `Change` is `created`, `updated` or `deleted`.
            * If `Kind` is `cluster`, then `Change` is `restarted`, or `restored` for a snapshot or an import.
            * The change `removed` has the field `Drained`. It is true if the last drain of the node was complete, and the node has not been
              eligible since then. That drain can be older than the history.
            * The change `drain-completed` has the field `EndedBy`, which is `itself`, `force` or `deadline`. With `deadline`, it also has
              the requested `Deadline`.
            * `Request` is the request that caused the change. It has a `Sequence` if it is in the journal. It is null if the cluster made
              the change by itself.

            A restore keeps the highest and lowest numbers, and the history continues with the restored drains and groups. A group counts
            only from the moment when all its allocations are running if it had not reached that point in the snapshot, or has not started
            in an imported state.
            """,
    };

    public static readonly EndpointDoc Clear = ControlDocs.Call(
        "Clear the history", "The new history starts with the current state, including the drains that are in progress.", null, History);
}
