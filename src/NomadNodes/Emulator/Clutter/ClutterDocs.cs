using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoint for clutter.</summary>
internal static class ClutterDocs
{
    public static readonly EndpointDoc Add = ControlDocs.Call(
        "Make a node pool as untidy as a real one",
        $"Adds jobs to the nodes of the pool, and further nodes. The kinds are {string.Join(", ", ClutterKind.All)}.",
        new BodyDoc(
            "The pool and the kinds. Without Kinds, all but other-namespace and purged-node are added.",
            new Example("""{"Pool": "default", "Kinds": ["system-job", "same-name"]}""", typeof(ClutterRequest))),
        ControlDocs.Response(
            "What was added.",
            new Example(
                """{"Index": 24, "Nodes": [{"ID": "00000000-c1a7-8e12-8c1a-5d1f0c7be2a4", "Name": "nomad-4", "Kind": "same-name"}], "Jobs": [{"ID": "clutter-default-system-job", "Namespace": "default", "Kind": "system-job"}], "Skipped": []}""",
                typeof(AddedClutter))),
        "The node pool 'wbe' does not exist. Did you mean web?") with
    {
        Details = """
            * Everything is added in one write, and runs at once. The clock does not advance.
            * `Skipped` lists the kinds that the pool has already, and those that found no node. Work goes to the ready nodes that are
              eligible or busy, unless they drain or are silent. `same-name` takes the name of the oldest one, or of `Like` if it is one.
            * The tasks request no CPU and no memory. Only those of `full-disk` occupy disk space, each as much as suits its node.
            * `full-disk` occupies at least 80 % of a disk, and more than the share of CPU and memory. It occupies less if the other work of
              the pool could not move to the node otherwise. Nodes that join later keep an empty disk.
            * The added nodes have none of the usual drivers. Nearly all their resources are reserved.
            * Without `Like`, they have no class, and the datacenter of the pool's oldest node. The node of `Like` can be in any pool.
            * `other-namespace` is a service job in the namespace `clutter`. It takes the ID of the oldest job of the pool, else that of
              another job. In a cluster without jobs, it has an ID of its own.
            * `Nodes` does not list the node of `purged-node`.
            * Nodes and jobs have their kind in the metadata `nomadnodes_clutter`.
            * Only a purge or `/v1/system/gc` removes the dead nodes. Ended allocations are collected as usual.
            """,
    };
}
