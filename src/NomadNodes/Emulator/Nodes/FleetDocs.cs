using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoint for the fleet.</summary>
internal static class FleetDocs
{
    public static readonly EndpointDoc Scale = ControlDocs.Call(
        "Set the size of the fleet",
        "Adds or removes numbered nodes until the fleet has Count of them. New nodes follow Template; "
            + "nodes with the highest numbers are removed first. Other nodes do not change. "
            + "There is one fleet for all pools; PUT /_emulator/nodes adds nodes without removing any. "
            + "With JoinAfter and ReadyAfter, such as 90s, new nodes are absent, then initializing, and then ready.",
        new BodyDoc(
            "The size, a template for new nodes, and their node pools by weight.",
            new Example("""{"Count": 100, "Template": {"Datacenter": "dc2"}, "Pools": {"default": 3, "gpu": 1}}""", typeof(FleetPlan))),
        ControlDocs.Response("Done.", new Example("""{"Index": 107, "Count": 100, "Added": 100, "Removed": 0}""", typeof(FleetChange))),
        "Count: -1 is not a whole number between 0 and 100000.") with
    {
        Details = """
            * `Count` is 0 to 100,000. The nodes are numbered from 1. Each new node gets its own index, and the removed ones share one.
            * A new node is a filled copy of `Template`, which cannot have an `ID` or a `SecretID`. It is `ready` unless the template has
              another status. A template can have its own `JoinAfter` and `ReadyAfter`.
            * The name of a node is that of the template, or `fleet`, and its number: `fleet-00017`. The ID follows from the number. ID and
              name identify the nodes of the fleet, also after a restart.
            * `Pools` are weights for a random choice of each node's pool. With a `Simulation:Seed`, the choice is the same every time.
            * The fleet counts its machines that boot. One that a lower `Count` removes never joins.
            """,
    };
}
