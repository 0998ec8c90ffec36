using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Api;

/// <summary>The API document of the endpoint that finds misspelled fields.</summary>
internal static class SpellingDocs
{
    public static readonly EndpointDoc Check = ControlDocs.Call(
        "Find misspelled fields",
        "Nomad ignores unknown fields. This call lists the unknown fields whose names are similar to known ones. It changes nothing.",
        new BodyDoc(
            "The body can have the fields Node, NodePool, Job and Token. Each is an object or a list.",
            """{"Node": {"NodeClas": "large"}, "NodePool": {}, "Job": {}, "Token": {}}""")
        {
            Fields = SpellingRequest.Fields,
        },
        ControlDocs.Response(
            "The misspelled fields.",
            """{"Misspelled": ["Node.NodeClas: is not a known field and was ignored. Did you mean NodeClass?"]}"""),
        "Nod: is not a known field. Did you mean Node?");
}
