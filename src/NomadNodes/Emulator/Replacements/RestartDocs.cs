using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Replacements;

/// <summary>The API document of the endpoints that restart the server.</summary>
internal static class RestartDocs
{
    private static readonly ResponseDoc Count =
        ControlDocs.Response("The number of restarts.", new Example("""{"Restarts": 1}""", typeof(RestartCount)));

    public static readonly EndpointDoc Show = ControlDocs.Call(
        "Count the restarts", "A restart is complete when this call returns the number that the POST has returned.", null, Count);

    public static readonly EndpointDoc Restart = new("Restart the server on the same address")
    {
        Description = "The server sends the response, stops, and starts again from its data directory.",
        Body = new BodyDoc(
            "Downtime is the real time for which the port is closed, up to 1h.",
            new Example("""{"Downtime": "0s"}""", typeof(RestartRequest)),
            Required: false),
        Responses =
        [
            Count,
            ControlDocs.Invalid("Downtime: 'long' is not a valid duration. Use 0s to 1h, such as 500ms."),
            ControlDocs.Error(
                409, "The cluster is in memory, or the server is starting or stopping", RestartControlEndpoints.InMemory.Text),
            ControlDocs.Rejected,
        ],
        Details = """
            If the server cannot start again, the program prints the reason and exits. See
            [what survives a restart](control-api.md#what-survives-which-call).
            """,
    };
}
