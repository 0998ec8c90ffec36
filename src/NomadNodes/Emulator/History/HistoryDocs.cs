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
        History);

    public static readonly EndpointDoc Clear = ControlDocs.Call(
        "Begin the history again", "It begins with the present state, including its open drains.", null, History);
}
