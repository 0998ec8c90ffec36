using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Clutter;

/// <summary>The API document of the endpoint for clutter.</summary>
internal static class ClutterDocs
{
    public static readonly EndpointDoc Add = ControlDocs.Call(
        "Add clutter to a node pool",
        "[Clutter](clutter.md) is what real pools contain besides your nodes and jobs, such as dead nodes and system jobs. "
            + $"The [kinds of clutter](clutter.md#kinds-of-clutter) are {string.Join(", ", ClutterKind.All)}.",
        new BodyDoc(
            "The fields are Pool, Kinds and Like. Without Kinds, the call adds all kinds except other-namespace and purged-node.",
            new Example("""{"Pool": "default", "Kinds": ["system-job", "same-name"]}""", typeof(ClutterRequest))),
        ControlDocs.Response(
            "The nodes and jobs that were added.",
            new Example(
                """{"Index": 24, "Nodes": [{"ID": "00000000-c1a7-8e12-8c1a-5d1f0c7be2a4", "Name": "nomad-4", "Kind": "same-name"}], "Jobs": [{"ID": "clutter-default-system-job", "Namespace": "default", "Kind": "system-job"}], "Skipped": []}""",
                typeof(AddedClutter))),
        "The node pool 'wbe' does not exist. Did you mean web?") with
    {
        Details = """
            * The server adds all clutter in one write, and its allocations are running at once. The clock does not advance.
            * `Like` is the ID of a node in any pool. The added nodes
              [copy its class, datacenter and metadata](clutter.md#nodes-like-yours).
            * `Skipped` lists the kinds that the pool already has, and those that found no suitable node. A node is suitable if it is ready,
              is eligible or busy, is not draining, and sends heartbeats.
            * `same-name` uses the name of the oldest suitable node, or the name of the node in `Like` if that node is suitable.
            * The tasks request no CPU and no memory. Only the tasks of `full-disk` request disk space, and the amount depends on the node.
            * `full-disk` fills at least 80% of a disk, and a larger share than is used of the CPU and the memory. It fills less if the
              other work of the pool could otherwise not move to the node. Nodes that join later keep an empty disk.
            * The added nodes have none of the usual drivers, and nearly all their resources are reserved.
            * The job of `other-namespace` gets the ID of the oldest job in the pool, or of another job if the pool has none. In a cluster
              without jobs, it gets a separate ID.
            * `Nodes` does not list the node of `purged-node`.
            * The metadata key `nomadnodes_clutter` of each added node and job contains its kind.
            * Only a purge or `/v1/system/gc` removes the dead nodes. The garbage collection removes finished allocations as usual.
            """,
    };
}
