using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints that restart the server.</summary>
internal static class RestartDocs
{
    private static readonly ResponseDoc Count =
        ControlDocs.Response("The number of restarts.", new Example("""{"Restarts": 1}""", typeof(RestartCount)));

    public static readonly EndpointDoc Show = ControlDocs.Call(
        "Count the restarts", "A restart is complete when this call returns the number that POST has returned.", null, Count);

    public static readonly EndpointDoc Restart = new("Restart the server on the same address")
    {
        Description = "The server responds, stops, and starts again from its data directory.",
        Body = new BodyDoc(
            "The real time for which the port is closed.", new Example("""{"Downtime": "0s"}""", typeof(RestartRequest)), Required: false),
        Responses =
        [
            Count,
            ControlDocs.Invalid("Downtime: 'long' is not a valid duration. Use 0s to 1h, such as 500ms."),
            new ResponseDoc(
                409,
                "The cluster is in memory, or the server is starting or stopping",
                ResponseDoc.Json,
                new Example($$"""{"Errors": ["{{RestartControlEndpoints.InMemory.Text}}"]}""", typeof(ErrorsResponse))),
            ControlDocs.Rejected,
        ],
        Details = """
            `Downtime` is at most 1h. If the new start fails, the program ends with the reason.
            """,
    };
}
