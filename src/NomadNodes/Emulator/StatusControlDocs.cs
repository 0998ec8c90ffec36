using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of status and health.</summary>
internal static class StatusControlDocs
{
    public static readonly EndpointDoc Status = new("Show the server's version, mode and counts")
    {
        Responses =
        [
            ControlDocs.Response(
                "The server.",
                """{"Version": "0.3.0", "NomadVersion": "2.0", "Edition": "enterprise", "Simulation": "auto", "Acl": false, "Index": 21, "Counts": {"Nodes": 12, "NodePools": 4}, "Clock": {"Mode": "real", "Scale": 1, "Now": "2026-11-22T04:11:28+00:00", "Elapsed": "4s", "Waits": "real", "ResetUnixMs": 1795320688000}, "Uptime": "4.0s", "Requests": {"Count": 3, "Unknown": {}}, "Links": ["/v1/nodes"]}"""),
            ControlDocs.Rejected,
        ],
        Details = """
            `Requests.Unknown` counts the requests for each path under `/v1` that the server does not have or does not implement.
            """,
    };

    public static readonly EndpointDoc Health = new("Check that the server is ready")
    {
        Responses =
        [
            ControlDocs.Response("It is ready.", """{"Status": "ok"}"""),
            ControlDocs.Rejected,
            ControlDocs.Response(
                "Writes cannot be saved.",
                """{"Status": "failing", "Errors": ["The disk that holds '/data/nomadnodes.db' is full."]}""") with { Status = 503 },
        ],
        Details = """
            The status is 503, with a text for each part that has stopped. A part works again:

            * the storage, as soon as the cause is gone. Each check tries a write that changes nothing;
            * a component of the simulation, when its step succeeds. It tries every second;
            * a part that has missed a change because of an exception, after a reset. If it is the history, its calls return 500 until then;
            * the writer or the whole simulation, after a new start.
            """,
    };
}
