using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoint that waits for clients.</summary>
internal static class WatcherDocs
{
    public static readonly EndpointDoc Wait = new("Wait for clients that watch")
    {
        Description = "Returns when the given number of blocking queries have seen every earlier change and wait for the next one. "
            + "Call it after a change to let a watching client process it. The timeout is in real time, also with a manual clock.",
        Parameters =
        [
            ParameterDoc.Text("path", "Blocking queries for these paths; * matches any text, and :id or {id} one segment.", "/v1/nodes"),
            ParameterDoc.Number("count", "The number of clients.", "1"),
            ParameterDoc.Text("timeout", "How long to wait: 30s by default, at most 1h.", "500ms").Prefilled(),
        ],
        Responses =
        [
            ControlDocs.Response("The clients wait.", """{"Watchers": [{"Path": "/v1/nodes", "Query": "index=21"}]}"""),
            new ResponseDoc(
                400,
                "All validation errors",
                ResponseDoc.Json,
                new Example("""{"Errors": ["count: 'x' is not a whole number between 1 and 1000000."]}""", typeof(ErrorsResponse))),
            new ResponseDoc(
                408,
                "Too few clients wait",
                ResponseDoc.Json,
                new Example(
                    """{"Errors": ["0 of 1 clients had seen the present state and waited for changes within 5s. The journal contains 1 request:", "1: GET /v1/nodes: 200"]}""",
                    typeof(ErrorsResponse))),
            new ResponseDoc(
                503,
                "The server is stopping",
                ResponseDoc.Json,
                new Example("""{"Errors": ["The server is stopping."]}""", typeof(ErrorsResponse))),
            ControlDocs.Rejected,
        ],
        Details = """
            * The call also works with the journal off.
            * A watcher does not count while a condition keeps a change from it.
            * A query with `index=0` does not block. Clients of an empty cluster must send at least 1, as Nomad's own do.
            """,
    };
}
