using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the feed.</summary>
internal static class FeedDocs
{
    public static readonly EndpointDoc Follow = ControlDocs.Call(
        "Follow the cluster",
        "JSON lines: first the whole cluster, then the changes, collected for 100 ms. Members that have not changed are left out. "
            + "The response goes on until the client closes it.",
        null,
        ControlDocs.Response("The lines.", new Example(
            """{"Index": 22, "Clock": {"Mode": "real", "Scale": 1, "Now": "2026-11-22T04:11:28+00:00"}, "Nodes": [{"ID": "f7476465-4d6e-c0de-26d0-e383c49be941", "Name": "nomad-4", "NodePool": "prod-eng", "Datacenter": "dc1", "NodeClass": "", "State": "draining", "Silent": false, "Off": false, "Allocs": 2, "Load": 0.25}]}""",
            typeof(FeedLine)))) with
    {
        Details = """
            * A node's `State` is its status, or `ineligible` or `draining` for a `ready` node.
            * `Booting` has the `Count` of the machines that have not joined, and the `Next` 20 of them.
            * `RemovedNodes` and `RemovedJobs` name removed objects. `Pools`, `Drains`, `Warnings`, `Hints`, `Faults`, `Condition`,
              `Snapshots` and `Clusters` are always complete.
            * A drain counts the allocations that have left the node (`Moved`), those of them that run elsewhere (`Replaced`), and the
              `Remaining` ones.
            * `WaitsFor` says why a drain or a job waits.
            """,
    };
}
