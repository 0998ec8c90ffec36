using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator.Replacements;

/// <summary>The API document of export and import.</summary>
internal static class StateDocs
{
    public static readonly EndpointDoc Export = new("Export the whole state as one document")
    {
        Description = "Any NomadNodes server can [import the document](control-api.md#export-and-import). If the document has no secrets, "
            + "the nodes and tokens that exist on that server keep their secrets, and the others get new ones.",
        Parameters = [ControlDocs.Secrets],
        Responses =
        [
            ControlDocs.Response("The state.", new Example("""{"Index": 21, "NodePools": [], "Nodes": []}""", typeof(StateDocument))),
            ControlDocs.Invalid("secrets: is not true or false."),
            ControlDocs.Rejected,
        ],
        Details = """
            * If you import the document and export it again, you get the same bytes.
            * Pools are sorted by name, jobs by namespace and ID, and all other objects by ID. Fields such as `Variables` and `ACL` are
              present only if the cluster has such objects.
            * Without `secrets`, the `SecretID` of nodes and tokens is empty, the `Items` of variables are null, and auth methods have no
              client secrets. The tokens then do not work on another server, or after a reset.
            * Jobs and metadata are always complete, including any password in an environment variable or for a registry.
            * The document does not contain one-time tokens, the behaviour of agents, or machines that are booting. It also does not contain
              the settings, such as whether ACLs are on.
            """,
    };

    public static readonly EndpointDoc Import = new("Replace the whole state")
    {
        Description = "The body is an exported state, or a [seed](seed-a-cluster.md#seed-files) with node pools, nodes, namespaces, jobs "
            + "and allocations. See [what survives an import](control-api.md#what-survives-which-call).",
        Body = new BodyDoc(
            "The state.",
            new Example(
                """{"NodePools": [{"Name": "gpu"}], "Nodes": [{"ID": "1ac61e33-a465-2ace-f63f-cffa1285e7eb", "Name": "mew", "Datacenter": "dc1", "NodePool": "gpu"}]}""",
                typeof(StateDocument)))
        {
            Fields = StateDocumentReader.Members,
        },
        Responses = [ControlDocs.Index("Done."), ControlDocs.Invalid("Nodes[0].ID: 'x' is not a valid UUID."), ControlDocs.Rejected],
        Details = """
            * A document without an `Index` is a seed. `{}` gives the state of a new server.
            * A document with an `Index` is an exported state, and is restored exactly. It must contain `Identity`, `TableIndexes`, the
              built-in pools, the pool of each node, and every value that a registration would generate. No index can be higher than the
              index of the object that contains it.
            * The [rules for a node's CPU](add-and-fail-nodes.md#fields-of-new-nodes) apply to both forms.
            * If the document has no secrets, `Warnings` reports that a variable stays empty, or that a token gets a new secret.
            * A blocking query continues to wait if the new index is not above its own, as after a restore on a real server.
            """,
    };
}
