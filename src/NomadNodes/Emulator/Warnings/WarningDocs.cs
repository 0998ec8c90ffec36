using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Warnings;

/// <summary>The API document of the endpoints of the warnings.</summary>
internal static class WarningDocs
{
    private static readonly Example Warnings = new(
        """{"Warnings": [{"Kind": "ignored-parameter", "Count": 3, "Text": "Nomad ignores the parameter 'per-page'. First request: GET /v1/nodes?per-page=5. Did you mean per_page?", "Request": "GET /v1/nodes?per-page=5", "Time": "2026-01-01T00:00:00+00:00"}], "Dropped": 0, "Hints": [], "DroppedHints": 0}""",
        typeof(WarningsView));

    public static readonly EndpointDoc Read = ControlDocs.Call(
        "List the warnings and hints about the requests of your service",
        "A [warning](warnings.md#warnings) reports a mistake that a real Nomad accepts silently. "
            + $"The kinds of warnings are {string.Join(", ", WarningKind.All)}. "
            + $"A [hint](warnings.md#hints) reports a likely mistake. The kinds of hints are {string.Join(", ", HintKind.All)}.",
        null,
        ControlDocs.Response("The warnings and the hints.", Warnings)) with
    {
        Details = """
            The response covers the same time as the history. `Count` is the number of requests or nodes that have shown the mistake, and
            `Request` and `Time` describe the first of them. Each kind has at most ten warnings, one for each path or name. `Dropped` counts
            the further mistakes. `Hints` and `DroppedHints` have the same form and limits.

            The server ignores the calls of the .NET handles and of the dashboard, and requests with the header `X-Emulator-Unseen`.

            **Rules of `busy-loop` and `retry-without-pause`**

            * A request has failed if its status is 400 or higher, or if the server has closed its connection.
            * A *pause* is a time of at least 3 ms between a response and the next identical request, in real time or on the cluster's
              clock. A slow loop therefore gets no warning, because the server cannot distinguish it from several clients that pause.
              Examples are a script that starts curl for each request, and a loop over many paths.
            * If a read asks to block, a pause must last at least 50 ms. A read asks to block if it has an `index` above 0, or both `index`
              and `wait`.
            * A call of `POST /_emulator/clock/sleep` is a pause, unless your service closes it before its end. In Python and
              JavaScript, `nomad.sleep` sends it for any span that does not round to 0. Any other sleep of less than a millisecond, such as
              Go's `time.Sleep(1000)`, is not a pause.
            * Each millisecond that passes on a manual clock is also a pause, unless it passes in a step that the repeated requests have
              caused.
            * After a step with `AllTimersFollow`, real time does not count as a pause before a retry.
            * Requests are not a loop if they overlap, or if the cluster changes between them.
            * In two cases, a change of the cluster does not interrupt a loop. The first is a change during a step that the repeated
              requests have caused. The second is a read that asks to block, but sends an index below the index of its response.
            * A repetition does not count if another request came in between, unless that one is also repeated without a pause.
            * The count of a read that does not ask to block starts again at each new read, such as that of the next page. A read is new
              if your service has not sent it since the last change of the cluster, sleep, or advance of a manual clock. A read with a
              `next_token` is also new after ten times the shortest pause. A blocking query without one is never new.

            **Rules of `ignored-member` and `ignored-parameter`**

            * The server checks the names of fields and parameters in requests under `/v1/nodes` and `/v1/node/`. It checks bodies of up to
              64 KiB.
            * It does not report names that Nomad's own client sends, the fields of a response that your service sends back, or fields whose
              value is null.

            **Rules of `forced-drain` with quick clients**

            * If the clients do not use the times of jobs, a drain that completes also gets the warning if real clients cannot meet its
              deadline. The allocations of a group move in batches of `max_parallel`, and each batch but the first waits for at least
              `min_healthy_time`. The server warns if these waits alone are longer than the time from the start of the drain to its
              deadline.
            * Only the allocations count that the drain has moved from this node. A job that was changed or stopped meanwhile does not
              count. So real clients can miss a deadline that gets no warning, for example if several nodes drain together.

            **Rules of `removed-while-running` for machines**

            * The server checks a machine at the moment of its `terminate` or `reboot`, and warns only if the machine is
              [busy](checks.md#terminating-a-node-that-runs-jobs). A machine is busy if it runs service or batch jobs, is on, and
              sends heartbeats. If its heartbeats stopped during the current drain, it stays busy until its node is `down`.
              The end of the drain also excuses it, unless the drain expires or is forced while the node is `disconnected`.
            * On a `disconnected` node, only the `unknown` allocations count that Nomad has not stopped, and whose replacement neither runs
              nor has finished. This also applies to the purge of such a node while its machine is on.
            * The server warns about each busy machine, unless the call has `ByService` false.

            **Rules of the hints**

            * `abandoned-query`: Your service closes three blocking queries with the same index, one after another, and all three started
              within 1.8 times their `wait`. The count starts again if the cluster changes during a query, if a fault rule applies, or if
              your service sends the same read without an index.
            * `unread-page`: Three reads get the same next token, and no client has sent a `next_token` to this path. Reads with
              `per_page=1`, `reverse=true` or a `prefix` do not count. The server withdraws the hint when a client sends a `next_token`, or
              when the list fits on one page.
            * `stale-own-write`: While the server lags behind, your service makes a successful write. With the same token, it then sends a
              read with `stale` and without an index. That read is for the changed object, even if it gets 404, or for a list whose
              namespace and `prefix` include the object. A list with a `filter` counts only for a node that matches the filter. The server
              withdraws the hint when your service reads the object again without `stale`, or sends a blocking query for the same path. Your
              service must do so before it changes that object, or another object of that list.
            * `left-ineligible`: The hint applies only if the node was eligible before its drain, or had this hint. The server withdraws
              the hint when the eligibility of the node is set, or when the node drains again, goes down, is turned off or is removed.
            * `deadline-moved`: Your service sends the same drain a third time after two successful requests, and the deadline has moved by
              at least one second.
            * `purged-while-alive`: The purged node is neither down nor disconnected, its machine is not off, and its heartbeats have not
              been stopped.
            * `ended-while-stopping`: A machine is terminated or rebooted after a drain, and allocations of service or batch jobs that the
              drain has stopped are still running on it. If the call has `ByService` false, there is no hint.
            * `unstated-setting`, for `Edition`: The server accepts a pool with a `SchedulerConfiguration`, a namespace with a
              `NodePoolConfiguration`, or a job with [fields of that edition](compatibility.md#jobs) from your service.
            * `unstated-setting`, for `Http:Limits:MaxConnectionsPerClient`: One address has more than 100 blocking queries open in the
              cluster. Event streams do not count, and the queries to the address of each machine count separately.
            """,
    };

    public static readonly EndpointDoc Check = new("Check that there are no warnings and no hints")
    {
        Description = "The [check](checks.md#warnings) fails if there is a warning or a hint whose kind is not allowed, and its error "
            + "has the message of each.",
        Parameters =
        [
            ParameterDoc.Text("allow", "The kinds of warnings and hints that the test accepts, separated by commas.", "forced-drain"),
            ParameterDoc.Switch("hints", "Whether hints fail the check, too. The default is true.", "false"),
        ],
        Responses =
        [
            ControlDocs.Response("There are no warnings and hints, or only these allowed ones.", Warnings),
            ControlDocs.Unmet("Expected no warnings and no hints, but found 1:"),
            ControlDocs.Invalid("allow: 'x' is not one of busy-loop, …"),
            ControlDocs.Rejected,
        ],
    };
}
