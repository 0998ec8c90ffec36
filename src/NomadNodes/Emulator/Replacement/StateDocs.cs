using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Emulator;

/// <summary>The API document of export and import.</summary>
internal static class StateDocs
{
    public static readonly EndpointDoc Export = new("Export the whole state as one document")
    {
        Description =
            "Any server can import it. On import without secrets, existing nodes and tokens keep theirs, and others get new ones.",
        Parameters = [ControlDocs.Secrets],
        Responses =
        [
            ControlDocs.Response("The state.", new Example("""{"Index": 21, "NodePools": [], "Nodes": []}""", typeof(StateDocument))),
            ControlDocs.Invalid("secrets: is not true or false."),
            ControlDocs.Rejected,
        ],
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
    };
}
