using NomadNodes.Http;

namespace NomadNodes.Agent;

/// <summary>The API document of the endpoint for profiles.</summary>
internal static class ProfileDocs
{
    public static readonly EndpointDoc Profile = new("Read a profile of the agent's process")
    {
        Description = "The response contains statistics of the process as text. It is the same for all profiles except cmdline. "
            + "The request requires agent:write or, if ACLs are disabled, enable_debug in the agent's configuration.",
        Parameters =
        [
            ParameterDoc.Path("id", "cmdline, profile, trace, heap, goroutine, allocs, block, mutex or threadcreate.", "heap"),
            .. AgentDocs.Target,
        ],
        Responses =
        [
            new ResponseDoc(200, "The statistics.", ResponseDoc.PlainText, "nomadnodes"),
            CommonDocs.Error("The profile does not exist", ServerErrors.NoProfile("x")),
            CommonDocs.Error("The server does not exist", ServerErrors.UnknownServer("x.global")),
            AgentDocs.BadToken,
        ],
    };
}
