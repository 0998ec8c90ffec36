using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Sweeps;

/// <summary>The API document of the endpoints for one run of a sweep.</summary>
internal static class SweepDocs
{
    private const string Planned = """{"Run": "WRITE /v1/node/:id/drain#1:lost", "RealTime": false}""";

    private static readonly ResponseDoc Crash = ControlDocs.Response("The state of the crash.", """{"Crash": false, "Cluster": ""}""");

    public static readonly EndpointDoc Show = new("List the requests that a sweep can fail")
    {
        Description = "The response lists the points that requests have reached in all clusters, the sweep runs for these points, and the "
            + "planned failure.",
        Parameters =
        [
            ParameterDoc.Text(
                "failures",
                "The failures for which the response lists runs. The default is all failures except crash-before, crash-after, cut, closed "
                    + "and gap. The name default stands for the same failures.",
                "error,lost"),
            ParameterDoc.Number(
                "depth",
                "The number of points for each method and route, up to 100. The default is 2 for writes, and 1 for other requests.",
                "2"),
        ],
        Responses =
        [
            ControlDocs.Response(
                "The state of the current sweep run.",
                """{"Points": [{"Name": "WRITE /v1/node/:id/drain#1", "Runs": ["WRITE /v1/node/:id/drain#1:lost"]}], "Run": "WRITE /v1/node/:id/drain#1:lost", "Injections": [{"Cluster": "", "Time": "2026-01-01T00:00:30+00:00", "Request": "PUT /v1/node/f7476465-4d6e-c0de-26d0-e383c49be941/drain", "Effect": "the write took effect, and the connection closed"}], "Clocks": ["manual"], "Steps": 12, "Story": "", "Course": {"Seconds": 10.5, "NeedsClock": false, "Requests": 0, "Waiting": 0, "Held": 0}, "Rounds": 1, "Mistakes": [{"Level": "warning", "Kind": "short-deadline", "Key": 1, "Text": "A drain has a deadline of 600ns."}]}"""),
            ControlDocs.Invalid("depth: '0' is not a whole number between 1 and 100."),
            ControlDocs.Rejected,
        ],
        Details = """
            A *point* is one request with a certain method and route. For example, `WRITE /v1/node/:id/drain#2` is the second drain request.
            See [points and failures](sweep-reference.md#points-and-failures).

            * The route is the `Route` in the journal. The method is `GET`, `WATCH`, `WRITE` or `DELETE`. Searches, plans and validations
              count as reads.
            * Hidden requests and requests for unknown paths are not points.
            * A [declared point](sweep-reference.md#declare-a-point) has a name such as `POINT after the launch#1`.
            * Each cluster counts requests from its last reset. The list has the points of all clusters, including those from before a
              reset.
            * If a request has reached the point of the planned failure, the list has that point regardless of `depth`.
            """,
    };

    public static readonly EndpointDoc Plan = ControlDocs.Call(
        "Plan the failure of a sweep run",
        "The server injects the [failure](sweep-reference.md#points-and-failures) when a request reaches its point. The call clears the "
            + "points and the injections of the previous run.",
        new BodyDoc("Run names a point and a failure. An empty object removes the plan.", new Example(Planned, typeof(PlanRequest))),
        ControlDocs.Response("The planned run.", Planned),
        "Run: 'lost' is not the name of a run.") with
    {
        Details = """
            * The plan applies to all clusters of the server, and survives resets and restarts. Each cluster gets the failure once, and
              again after each reset. This call does not reset the request counts.
            * The failure is applied before the fault rules of the test, and does not appear in their list. Its durations pass on the
              cluster's clock, regardless of `Waits`.
            * If a fault rule of the test rejects the request, then `lost`, `slow`, `crash-after`, `cut`, `closed` and `gap` apply to the
              next request.
            * `cut`, `closed` and `gap` [break an event stream](sweep-reference.md#break-an-event-stream). Until the break has happened,
              they also apply to later streams with the same topics. If all these streams have closed, they also apply to a stream with new
              topics.
            * With [`RealTime`](sweep-reference.md#timeouts-and-retries-in-real-time), no clock runs faster than real time while the failure
              lasts, and for up to 30 s afterwards.
            * A failure can have no effect, and the run then has no injection. Examples are `lost` and `crash-after` on a write that the
              server rejects, `slow` on a watch without a response, an outage that the server is already in, and the break of a stream with
              too few events.
            """,
    };

    public static readonly EndpointDoc WaitForCrash = new("Wait for a planned crash")
    {
        Description = "Returns when a request has reached the point of `crash-before` or `crash-after`. From then on, the server holds all "
            + "requests of your service. Cancel the service, and then send `POST /_emulator/sweep/crash`.",
        Parameters = [ParameterDoc.Text("timeout", "The longest wait in real time, up to 1h. The default is 30s.", "0s").Prefilled()],
        Responses = [Crash, ControlDocs.Invalid("timeout: 'soon' is not a valid duration."), ControlDocs.Rejected],
    };

    public static readonly EndpointDoc DropRequests = ControlDocs.Call(
        "Drop the requests of a crashed service",
        "Closes the connections of your service to this cluster, including those of its later requests, so that its shutdown code cannot "
            + "repair anything. Send `DELETE /_emulator/sweep/crash` before you start the service again. If no crash is in progress, the "
            + "call has no effect.",
        null,
        Crash);

    public static readonly EndpointDoc EndCrash = ControlDocs.Call(
        "Finish a crash", "The server responds to requests again.", null, Crash);

    public static readonly EndpointDoc DeclarePoint = ControlDocs.Call(
        "Declare a point at which a sweep crashes your service",
        "A fake calls this [after its effect](sweep-reference.md#declare-a-point). In the sweep run that crashes your service here, the "
            + "call returns only after the crash, and `Crash` is true. Outside a sweep, the call has no effect.",
        new BodyDoc(
            "Name says what has just happened. It has up to 100 characters, and no #. A sweep run can have 100 names.",
            new Example("""{"Name": "after the launch"}""", typeof(PointRequest))),
        Crash,
        "Name: must have 1 to 100 characters, without # and control characters, as in 'after the launch'.");
}
