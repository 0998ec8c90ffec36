using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoint that explains a timeout.</summary>
internal static class ExplanationDocs
{
    public static readonly EndpointDoc Show = new("Explain why a test still waits")
    {
        Description = "Add the Text to the message of a timeout. It names the condition of the server, failed and open requests, "
            + "the jobs and drains that wait, with their reasons, the warnings and the hints. The other members have the same as data.",
        Parameters = [ParameterDoc.Text("about", "The ID of a job or a node that is listed first.", "web")],
        Responses =
        [
            ControlDocs.Response("The explanation.", new Example(
                """{"Text": "The journal has no request of a service.\nThese jobs wait:\n  web: 0 of 3 placed; 1 node evaluated, exhausted: cpu (1)", "Now": "2026-01-01T00:10:00+00:00", "ClockMode": "manual", "Simulation": "auto", "Condition": {"Follower": false, "Lagging": false, "NoQuorum": false, "Gradual": false, "Election": false}, "Errors": [], "PlannedFailure": null, "Disturbances": [], "Requests": {"Last": null, "Failed": [], "Stale": [], "Open": [], "Ended": [], "OpenCount": 0, "GaveUpAfter": null, "Dropped": 0}, "Jobs": [{"Namespace": "default", "ID": "web", "Blocked": true, "WaitsFor": ["web: 0 of 3 placed; 1 node evaluated, exhausted: cpu (1)"], "MissedBy": []}], "Drains": [], "Drained": [], "Warnings": [], "Hints": [], "NotImplemented": []}""",
                typeof(Explanation))),
            ControlDocs.Invalid("job: is not a known parameter. The parameters are about."),
            ControlDocs.Rejected,
        ],
        Details = """
            * The `Text` shows five elements of each list. It ends with the drains of clutter and the failure of a sweep.
            * `Errors` has the parts of the server that have failed.
            * `PlannedFailure` is the `Run` of `PUT /_emulator/sweep`, or null.
            * `Disturbances` has the last 200 applied fault rules, changes of the condition, interrupts, restarts and restores as Nomad.
            * `Requests` is null if the journal is off. Repetitions of a request are one element with a `Count`. `Stale` has the stale reads
              while the server was behind. `GaveUpAfter` is the `Sequence` of a failed request after which the service has become silent.
              `Ended` has the streams that the server has ended and the blocking queries that have failed, if none has followed them.
            * `Jobs` has the jobs that lack allocations, or whose deployment has not succeeded. `MissedBy` has the lists that the service
              has read only for other namespaces.
            * `Drained` has the nodes that are still ineligible since a complete drain, with the jobs that run or stop on them.
            """,
    };
}
