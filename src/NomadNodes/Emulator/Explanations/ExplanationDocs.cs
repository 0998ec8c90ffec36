using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Explanations;

/// <summary>The API document of the endpoint that explains a timeout.</summary>
internal static class ExplanationDocs
{
    public static readonly EndpointDoc Show = new("Explain why a test is waiting")
    {
        Description = "Add the field `Text` to the message of a [timeout](troubleshooting.md#the-test-times-out). It describes the "
            + "condition of the server, the failed and open requests, the jobs and drains that are waiting and their reasons, the warnings "
            + "and the hints. The other fields have most of this information as data.",
        Parameters = [ParameterDoc.Text("about", "The ID of a job or a node that the explanation lists first.", "web")],
        Responses =
        [
            ControlDocs.Response("The explanation.", new Example(
                """{"Text": "The journal has no request of a service.\nThese jobs wait:\n  web: 0 of 3 placed; 1 node evaluated, exhausted: cpu (1)", "Now": "2026-01-01T00:10:00+00:00", "ClockMode": "manual", "Simulation": "auto", "Condition": {"Follower": false, "Lagging": false, "NoQuorum": false, "Gradual": false, "Election": false}, "Errors": [], "PlannedFailure": null, "Disturbances": [], "Requests": {"Last": null, "Failed": [], "Stale": [], "Open": [], "Ended": [], "OpenCount": 0, "GaveUpAfter": null, "Dropped": 0, "Writes": [], "TimedOut": []}, "Jobs": [{"Namespace": "default", "ID": "web", "Blocked": true, "WaitsFor": ["web: 0 of 3 placed; 1 node evaluated, exhausted: cpu (1)"], "MissedBy": []}], "Drains": [], "Drained": [], "Warnings": [], "Hints": []}""",
                typeof(Explanation))),
            ControlDocs.Invalid("job: is not a known parameter. The parameters are about."),
            ControlDocs.Rejected,
        ],
        Details = """
            * `Text` shows up to five elements of each list. It ends with the drains that clutter has added, and the failure of a sweep.
            * Only `Text` names the lists whose next page your service has never requested, and says that a failed write took effect.
            * `Errors` lists the parts of the server that have failed.
            * `PlannedFailure` is the `Run` of `PUT /_emulator/sweep`, or null.
            * `Disturbances` lists the last 200 injected failures. These are applied fault rules, changes of the condition, interrupted
              watches, restarts, restores with `AsNomad`, and the failures and recoveries of drivers.
            * `Jobs` lists the jobs that lack allocations, or whose deployment has not succeeded. The `MissedBy` of a job names the lists
              that your service has read only for other namespaces.
            * `Drained` lists the nodes that are still ineligible after a complete drain, with the jobs that are running or stopping on
              them.

            `Requests` is null if the journal is off. It shows the repetitions of a request as one element with a `Count`.

            * `Writes` lists the last five successful writes one by one, oldest first.
            * `TimedOut` lists the blocking queries that your service keeps closing between 90% of `wait` and `wait` + `wait`/16.
            * `Stale` lists the stale reads that arrived while the server was lagging behind.
            * `GaveUpAfter` is the `Sequence` of a failed request after which your service has stopped sending requests.
            * `Ended` lists the streams that the server has closed and the blocking queries that have failed, if your service has not opened
              them again.
            """,
    };
}
