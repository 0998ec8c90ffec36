using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The API document of the endpoint for the fleet.</summary>
internal static class FleetDocs
{
    public static readonly EndpointDoc Scale = ControlDocs.Call(
        "Set the size of the fleet",
        "The *fleet* is a group of numbered nodes. The call [adds or removes nodes](add-and-fail-nodes.md#add-many-nodes) until the fleet "
            + "has `Count` of them. A cluster has one fleet for all pools, so a second request changes the same fleet, and **a lower "
            + "`Count` removes nodes**. The nodes with the highest numbers are removed first. Nodes outside the fleet do not change. To "
            + "add nodes without removing any, use `PUT /_emulator/nodes`.",
        new BodyDoc(
            "The body has the size of the fleet, a template for new nodes, and the weights of their node pools.",
            new Example("""{"Count": 100, "Template": {"Datacenter": "dc2"}, "Pools": {"default": 3, "gpu": 1}}""", typeof(FleetPlan)))
        {
            Fields = ScaleRequest.Members,
        },
        ControlDocs.Response("Done.", new Example("""{"Index": 107, "Count": 100, "Added": 100, "Removed": 0}""", typeof(FleetChange))),
        "Count: -1 is not a whole number between 0 and 100000.") with
    {
        Details = """
            * `Count` is between 0 and 100,000. The nodes are numbered from 1, and a new node gets the lowest free number. The numbers
              can have gaps. Each new node gets a separate index, and the removed nodes share one.
            * A new node is a copy of `Template`, with the values that `Fill` adds. It is `ready`, unless the template has another status.
              The template cannot have an `ID` or a `SecretID`.
            * The name of a node consists of the name of the template, or `fleet`, and its number, as in `fleet-00017`. The ID is derived
              from the number. The server recognizes the nodes of the fleet by their ID and name, even after a restart.
            * `Pools` has the weights for a random choice of the pool of each node. With a `Simulation:Seed`, the choice is the same every
              time.
            * With `JoinAfter` and `ReadyAfter`, such as `90s`, the new machines
              [take time to boot](add-and-fail-nodes.md#add-a-node-that-takes-time-to-boot). The template can also have these fields.
            * Machines that are booting count toward the size of the fleet. If a lower `Count` removes such a machine, it never joins.
            """,
    };
}
