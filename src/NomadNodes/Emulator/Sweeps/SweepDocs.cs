using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints for one run of a sweep.</summary>
internal static class SweepDocs
{
    private const string Planned = """{"Run": "WRITE /v1/node/:id/drain#1:lost", "RealTime": false}""";

    private static readonly ResponseDoc Crash = ControlDocs.Response("The state of the crash.", """{"Crash": false, "Cluster": ""}""");

    public static readonly EndpointDoc Show = new("List the points of a run")
    {
        Description = "The points that requests have reached in all clusters, the runs of a sweep at them, and the planned failure.",
        Parameters =
        [
            ParameterDoc.Text(
                "failures",
                "The failures for which runs are listed. The default, and the word default, is all except crashes, cut, closed and gap.",
                "error,lost"),
            ParameterDoc.Number("depth", "The number of points of each shape, up to 100. The default is 2 for writes, and else 1.", "2"),
        ],
        Responses =
        [
            ControlDocs.Response(
                "The run so far.",
                """{"Points": [{"Name": "WRITE /v1/node/:id/drain#1", "Runs": ["WRITE /v1/node/:id/drain#1:lost"]}], "Run": "WRITE /v1/node/:id/drain#1:lost", "Injections": [{"Cluster": "", "Time": "2026-01-01T00:00:30+00:00", "Request": "PUT /v1/node/f7476465-4d6e-c0de-26d0-e383c49be941/drain", "Effect": "the write took effect, and the connection closed"}], "Clocks": ["manual"], "Steps": 12, "Story": "", "Course": {"Seconds": 10.5, "NeedsClock": false, "Requests": 0, "Waiting": 0, "Held": 0}, "Rounds": 1, "Mistakes": [{"Level": "warning", "Kind": "short-deadline", "Key": 1, "Text": "A drain has a deadline of 600ns."}], "NotImplemented": []}"""),
            ControlDocs.Invalid("depth: '0' is not a whole number between 1 and 100."),
            ControlDocs.Rejected,
        ],
        Details = """
            A point is the nth request of a shape. A shape is the `Route` of the journal with `GET`, `WATCH` (an `index` above 0, or a
            stream), `WRITE` (PUT or POST) or `DELETE`. Hidden requests and unknown paths are no points. Searches, plans and validations
            count as reads. Each cluster counts from its last reset, and the list has the points of all clusters and counts.
            The point of the planned failure is listed at any depth, if a request has reached it.
            """,
    };

    public static readonly EndpointDoc Plan = ControlDocs.Call(
        "Plan the failure of a run",
        "The failure begins when a request reaches its point. The call forgets the points and injections of the earlier run.",
        new BodyDoc("An empty object plans no failure.", new Example(Planned, typeof(PlanRequest))),
        ControlDocs.Response("The planned run.", Planned),
        "Run: 'lost' is not the name of a run.") with
    {
        Details = """
            * The plan belongs to the server. It outlives resets and restarts, and applies in every cluster, once for each count from a
              reset. This call does not reset the counts.
            * The failure goes before the fault rules of the test, and is not in their list. Its times pass on the cluster's clock,
              whatever `Waits` is. If a rule of the test refuses the request, `lost`, `slow`, `crash-after`, `cut`, `closed` and `gap`
              take the next one.
            * `cut`, `closed` and `gap` apply only to `WATCH /v1/event/stream`. They count the lines whose events came after the request.
              Until the break has happened, later streams with the same topics get it, too. After the end of all these streams, so does
              one with new topics.
            * With `RealTime`, every clock goes no faster than real time while the failure lasts, and for at most 30 s after it, so that
              the client can repeat its request. `slow` ends when the client gives up.
            * A failure can have no effect: `lost` and `crash-after` on a write that the server rejects, `slow` on a watch without a
              response, trouble that the server is already in, and the break of a stream with too few events. The run then has no
              injection.
            """,
    };

    public static readonly EndpointDoc WaitForCrash = new("Wait for a planned crash")
    {
        Description = "Returns when a request has reached the point of crash-before or crash-after. From then on, the server holds all "
            + "requests of the service. Cancel the service, and send POST.",
        Parameters = [ParameterDoc.Text("timeout", "The longest wait in real time, up to 1h. The default is 30s.", "0s").Prefilled()],
        Responses = [Crash, ControlDocs.Invalid("timeout: 'soon' is not a valid duration."), ControlDocs.Rejected],
    };

    public static readonly EndpointDoc DropRequests = ControlDocs.Call(
        "Drop the requests of a crashed service",
        "Closes its connections in this cluster, and those of its further requests, so that a clean shutdown repairs nothing. "
            + "Before the service starts again, send DELETE. Without a crash, the call has no effect.",
        null,
        Crash);

    public static readonly EndpointDoc EndCrash = ControlDocs.Call("End a crash", "The server responds to requests again.", null, Crash);
}
