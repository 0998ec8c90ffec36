using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>The API document of export and import.</summary>
internal static class StateDocs
{
    public static readonly EndpointDoc Export = new("Export the whole state as one document")
    {
        Description =
            "Any server can import it. Where it lacks their secrets, existing nodes and tokens keep theirs, and others get new ones.",
        Parameters = [ControlDocs.Secrets],
        Responses =
        [
            ControlDocs.Response("The state.", new Example("""{"Index": 21, "NodePools": [], "Nodes": []}""", typeof(StateDocument))),
            ControlDocs.Invalid("secrets: is not true or false."),
            ControlDocs.Rejected,
        ],
        Details = """
            * Exporting, importing and exporting again gives the same bytes.
            * Pools are sorted by name, jobs by namespace and ID, and all other objects by ID. Members such as `Variables` and `ACL` are
              there only if the cluster has such objects.
            * Without `secrets`, the `SecretID` of nodes and tokens is empty, the `Items` of variables are null, and auth methods have no
              client secrets. Tokens then do not work on another server, or after a reset. Jobs and metadata are always whole,
              also a password in an environment variable or for a registry.
            * The document has no one-time tokens, no behaviour of agents, no machines that boot, and no settings, such as whether ACLs are
              on.
            """,
    };

    public static readonly EndpointDoc Import = new("Replace the whole state")
    {
        Description = "An exported document, or a seed with node pools, nodes, namespaces, jobs and allocations.",
        Body = new BodyDoc(
            "The state.",
            new Example(
                """{"NodePools": [{"Name": "gpu"}], "Nodes": [{"ID": "1ac61e33-a465-2ace-f63f-cffa1285e7eb", "Name": "mew", "Datacenter": "dc1", "NodePool": "gpu"}]}""",
                typeof(StateDocument))),
        Responses = [ControlDocs.Index("Done."), ControlDocs.Invalid("Nodes[0].ID: 'x' is not a valid UUID."), ControlDocs.Rejected],
        Details = """
            * Without an `Index`, the document is a seed. `{}` is a fresh server.
            * With an `Index`, it is an exported state, and is restored exactly. It needs `Identity`, `TableIndexes`, the built-in pools,
              each node's pool, and everything that a registration would generate. No index can be above that of the object around it.
            * `Warnings` says if a variable is left empty, or a token gets a new secret, because the document has no secrets.
            * Blocking queries continue to wait if the new index is not above theirs, as after a restore on a real server.
            """,
    };
}
