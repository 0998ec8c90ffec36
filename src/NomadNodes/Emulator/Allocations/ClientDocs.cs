using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoint for the client of a node.</summary>
internal static class ClientDocs
{
    public static readonly EndpointDoc Move = ControlDocs.Node(
        "Advance the allocations of a node by one step",
        "run: pending allocations become running and healthy. stop: allocations that should stop become complete. "
            + "set: all allocations of a job on the node that have not ended report the ClientStatus. Index is 0 if nothing changed.",
        new BodyDoc("The step.", new Example("""{"Step": "set", "Job": "webapp", "ClientStatus": "failed"}""", typeof(ClientRequest))),
        ControlDocs.Index("Done.")) with
    {
        Details = """
            * The call is for tests with `Simulation:Mode` `manual`. It returns 400 while the node is down or disconnected.
            * `run` reports health only where a drain or a deployment waits for it.
            * `set` takes `pending`, `running`, `complete`, `failed`, `lost` or `unknown`. It also applies to lost allocations, and reports
              no health.
            """,
    };
}
