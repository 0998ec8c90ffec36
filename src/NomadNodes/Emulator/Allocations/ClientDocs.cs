using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Allocations;

/// <summary>The API document of the endpoint for the client of a node.</summary>
internal static class ClientDocs
{
    public static readonly EndpointDoc Move = ControlDocs.Node(
        "Start, stop or fail the allocations of a node",
        "The call performs one step of the node's client, for tests with a [manual simulation](clients.md#manual-simulation). `Index` is 0 "
            + "if nothing has changed. The call returns 400 while the node is down or disconnected.",
        new BodyDoc("The step.", new Example("""{"Step": "set", "Job": "webapp", "ClientStatus": "failed"}""", typeof(ClientRequest))),
        ControlDocs.Index("Done.")) with
    {
        Details = """
            `Step` has one of these values:

            * `run` makes the pending allocations running and healthy. It reports their health only if a drain or a deployment is waiting
              for it.
            * `stop` completes the allocations that Nomad has marked to stop.
            * `set` reports the `ClientStatus` for all allocations of the `Job` on the node that have not finished, and for its lost
              allocations. The status is `pending`, `running`, `complete`, `failed`, `lost` or `unknown`. This step reports no health.

            `Namespace` selects the job's namespace. Without it, `Job` is the job in `default`. If `default` has no such job, it is the
            node's only job with that ID.
            """,
    };
}
