using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoint that finds misspelled members.</summary>
internal static class SpellingDocs
{
    public static readonly EndpointDoc Check = ControlDocs.Call(
        "Find misspelled members",
        "Nomad ignores unknown members. This call lists those whose names are similar to known ones. It changes nothing.",
        new BodyDoc("Node, NodePool, Job or Token, each an object or a list.", """{"Node": {"NodeClas": "large"}}"""),
        ControlDocs.Response(
            "The misspelled members.",
            """{"Misspelled": ["Node.NodeClas: is not a known member and was ignored. Did you mean NodeClass?"]}"""),
        "Nod: is not a known member. Did you mean Node?");
}
