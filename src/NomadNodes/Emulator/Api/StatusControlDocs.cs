using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Api;

/// <summary>The API document of status and health.</summary>
internal static class StatusControlDocs
{
    public static readonly EndpointDoc Status = new("Show the server's version, mode and counts")
    {
        Responses =
        [
            ControlDocs.Response(
                "The status of the server.",
                """{"Version": "0.23.0", "NomadVersion": "2.0", "Edition": "enterprise", "Simulation": "auto", "Acl": false, "Index": 21, "Counts": {"Nodes": 12, "NodePools": 4}, "Clock": {"Mode": "real", "Scale": 1, "Now": "2026-11-22T04:11:28+00:00", "Elapsed": "4s", "Waits": "real", "ResetUnixMs": 1795320688000}, "Uptime": "4.0s", "Requests": {"Count": 3, "Unknown": {}}, "Links": ["/v1/nodes"]}"""),
            ControlDocs.Rejected,
        ],
        Details = """
            `Requests.Unknown` counts the requests for each path under `/v1` that the server does not have or does not implement.

            All control endpoints have the same [rules for bodies and errors](control-api.md#bodies-and-errors). Unlike Nomad's endpoints,
            they distinguish PUT from POST. A rejected request changes nothing. Its response lists all errors in the field `Errors`, and has
            one of these statuses:

            * 400: The request is not valid, or the state of the cluster does not allow it.
            * 403: The caller is not [allowed to use the control API](control-api.md#who-can-use-it).
            * 404: The object or the endpoint does not exist, or the control API is off.
            * 405: The method is wrong. The header `Allow` lists the allowed methods.
            * 408: A wait has timed out.
            * 409: There is a conflict, such as a name that is in use or too many snapshots.
            * 413: The body is larger than the setting `Http:Limits:MaxBodyBytes`.
            * 417: A check has failed.
            * 500: The change [could not be saved](back-up-data.md#when-writes-fail), or the simulation
              [makes no progress](troubleshooting.md#the-simulation-makes-no-progress).
            """,
    };

    public static readonly EndpointDoc Health = new("Check that the server is ready")
    {
        Responses =
        [
            ControlDocs.Response("The server is ready.", """{"Status": "ok"}"""),
            ControlDocs.Rejected,
            ControlDocs.Response(
                "A part of the server has failed, such as the storage.",
                """{"Status": "failing", "Errors": ["The disk that holds '/data/nomadnodes.db' is full."]}""") with { Status = 503 },
        ],
        Details = """
            If a part of the server has failed, the status is 503, and `Errors` has a message for each such part. The parts recover as
            follows:

            * The storage recovers as soon as the cause is gone. Each health check tries a write that changes nothing.
            * A component of the simulation recovers when its step succeeds. It tries the step again every second.
            * A part that has missed a change because of an exception recovers after a reset. If that part is the history, its endpoints
              return 500 until the reset.
            * The writer and the simulation as a whole recover only when you start the server again.
            """,
    };
}
