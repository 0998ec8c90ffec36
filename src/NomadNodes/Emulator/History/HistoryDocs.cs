using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints of the history.</summary>
internal static class HistoryDocs
{
    private static readonly ResponseDoc History = ControlDocs.Response("The history.", new Example(
        """{"MostDraining": 1, "MostDrainingByPool": {"default": 1}, "MostDrainingByDatacenter": {"dc1": 1}, "SinceIndex": 7, "Since": "2026-01-01T00:00:00+00:00", "Peaks": [{"NodePool": null, "Datacenter": null, "Count": 1, "Index": 22, "Time": "2026-01-01T00:00:01+00:00", "Drains": []}], "Groups": [{"Namespace": "default", "JobID": "web", "TaskGroup": "g", "Count": 3, "Running": 3, "Lowest": 2, "LowestAt": {"Index": 25, "Time": "2026-01-01T00:00:02+00:00", "Node": "nomad-4", "Drains": [], "Causes": []}, "TimeBelow": "500ms"}], "DroppedGroups": 0, "Changes": [{"Index": 22, "Time": "2026-01-01T00:00:01+00:00", "Kind": "node", "ID": "f7476465-4d6e-c0de-26d0-e383c49be941", "Name": "nomad-4", "Change": "drain-started", "Request": {"Sequence": 1, "Method": "PUT", "Path": "/v1/node/f7476465-4d6e-c0de-26d0-e383c49be941/drain"}}], "Dropped": 0}""",
        typeof(HistoryView)));

    public static readonly EndpointDoc Read = ControlDocs.Call(
        "Show the history of the run",
        "What has happened since the start, the last reset or the last DELETE: the most nodes that drained at once, "
            + "the fewest running allocations of each task group, and the changes of nodes and node pools.",
        null,
        History) with
    {
        Details = """
            `Peaks` has the time and the nodes of each `MostDraining`. `Groups` has each task group; of removed jobs, the newest 10,000
            stay.

            * `Count` is the group's count. For batch and system jobs, it is the number of allocations that have not ended. `TimeBelow` is
              the time with fewer running allocations.
            * `Lowest` is the fewest running allocations after all of the group had first been running, or null. An allocation that
              should stop does not count, so stopping the job makes it 0.
            * `LowestAt` is the first such moment. It has the open `Drains`, and the `Causes`: the drains and lost nodes that stopped the
              missing allocations.

            `Changes` has the newest `History:Capacity` changes, oldest first. `Dropped` counts the others. One write can be several
            changes.

            * For the `Kind` `node`, `Change` is `registered`, `removed`, `drain-started`, `drain-updated`, `drain-completed`,
              `drain-canceled`, `eligible`, `ineligible`, a status such as `down`, or else `updated`.
            * For `pool`, it is `created`, `updated` or `deleted`. For `cluster`, it is `restarted`, or `restored` for a snapshot or an
              import.
            * `removed` has `Drained`: whether the node's last drain was complete, and it has not been eligible since. The drain can be
              older than the history.
            * `drain-completed` has `EndedBy`: `itself`, `force`, or `deadline` with the requested `Deadline`.
            * `Request` has caused the change. It has a `Sequence` if it is in the journal, and is null if the cluster acted by itself.

            After a restore, the extremes stay, and the history follows the restored drains and groups. A group that had not run complete in
            the snapshot, or has not started in an imported state, counts when it is complete.
            """,
    };

    public static readonly EndpointDoc Clear = ControlDocs.Call(
        "Begin the history again", "It begins with the present state, including its open drains.", null, History);
}
