using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Feed;

/// <summary>The API document of the feed.</summary>
internal static class FeedDocs
{
    public static readonly EndpointDoc Follow = ControlDocs.Call(
        "Stream the changes of the cluster",
        "The response is a stream of JSON lines. The first line describes the whole cluster. Each further line has the changes of 100 ms, "
            + "and omits the fields that have not changed. The stream stays open until the client closes it.",
        null,
        ControlDocs.Response("The lines.", new Example(
            """{"Index": 22, "Clock": {"Mode": "real", "Scale": 1, "Now": "2026-11-22T04:11:28+00:00"}, "Nodes": [{"ID": "f7476465-4d6e-c0de-26d0-e383c49be941", "Name": "nomad-4", "NodePool": "prod-eng", "Datacenter": "dc1", "NodeClass": "", "State": "draining", "Silent": false, "Off": false, "Allocs": 2, "Load": 0.25}]}""",
            typeof(FeedLine)))) with
    {
        Details = """
            * `Cluster.Name` is the cluster that the request has selected. It is empty for the default cluster.
            * The `State` of a node is its status. For a `ready` node, it can also be `ineligible` or `draining`.
              A node has `FailedDrivers` only if a driver has failed.
            * `Booting` has the `Count` of the machines that have not joined yet, and lists the `Next` 20 of them. Its `Names` are those
              of all nodes that machines can still register, including purged ones.
            * `RemovedNodes` and `RemovedJobs` name the objects that were removed.
            * `Pools`, `Drains`, `Warnings`, `Hints`, `Faults`, `SpentFaults`, `Condition`, `Snapshots` and `Clusters` are always complete
              if a line has them.
            * In a drain, `Moved` counts the allocations that have left the node, and `Replaced` counts those of them that run on another
              node. `Remaining` counts the allocations that are still on the node.
            * `WaitsFor` explains why a drain or a job is waiting.
            """,
    };
}
