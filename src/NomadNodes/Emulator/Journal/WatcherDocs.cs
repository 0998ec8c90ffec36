using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>The API document of the endpoint that waits for clients.</summary>
internal static class WatcherDocs
{
    public static readonly EndpointDoc Wait = new("Wait until clients are watching")
    {
        Description = "Returns when `count` blocking queries have seen every earlier change, and are waiting for the next one. Call it "
            + "after a change, to [let a watching client process that change](checks.md#wait-until-a-watcher-has-seen-a-change). The "
            + "timeout is real time, even with a manual clock.",
        Parameters =
        [
            ParameterDoc.Text("path", "Selects these paths. * matches any string, and :id or {id} matches one segment.", "/v1/nodes"),
            ParameterDoc.Number("count", "The number of clients.", "1"),
            ParameterDoc.Text("timeout", "The longest wait, up to 1h. The default is 30s.", "500ms").Prefilled(),
        ],
        Responses =
        [
            ControlDocs.Response("The clients are waiting.", """{"Watchers": [{"Path": "/v1/nodes", "Query": "index=21"}]}"""),
            ControlDocs.Invalid("count: 'x' is not a whole number between 1 and 1000000."),
            ControlDocs.Error(
                408,
                "Too few clients are waiting",
                "0 of 1 clients had seen the present state and waited for changes within 5s. The journal contains 1 request:",
                "1: GET /v1/nodes: 200"),
            ControlDocs.Error(503, "The server is stopping", "The server is stopping."),
            ControlDocs.Rejected,
        ],
        Details = """
            * The call also works if the journal is off.
            * A watcher does not count while a condition, such as `Lagging`, hides a change from it.
            * A query with `index=0` does not block. The clients of an empty cluster must send at least 1, as Nomad's own clients do.
            """,
    };
}
