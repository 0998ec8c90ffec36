using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints of the warnings.</summary>
internal static class WarningDocs
{
    private static readonly Example Warnings = new(
        """{"Warnings": [{"Kind": "ignored-parameter", "Count": 3, "Text": "Nomad ignores the parameter 'per-page'. First request: GET /v1/nodes?per-page=5. Did you mean per_page?", "Request": "GET /v1/nodes?per-page=5", "Time": "2026-01-01T00:00:00+00:00"}], "Dropped": 0, "Hints": [], "DroppedHints": 0, "NotImplemented": ["POST /v1/jobs/parse (jobs written in HCL)"]}""",
        typeof(WarningsView));

    public static readonly EndpointDoc Read = ControlDocs.Call(
        "Show the mistakes of clients",
        $"What a real Nomad accepts silently, for the time that the history covers. The kinds are {string.Join(", ", WarningKind.All)}. "
            + $"Hints are likely mistakes. Their kinds are {string.Join(", ", HintKind.All)}.",
        null,
        ControlDocs.Response("The warnings and the hints.", Warnings)) with
    {
        Details = """
            `Count` is the number of requests or nodes that have shown the mistake. `Request` and `Time` are those of the first one. A kind
            has at most ten warnings, one for each path or name; `Dropped` counts the mistakes beyond them.

            * The calls of the .NET handles, of the dashboard, and those with the header `X-Emulator-Unseen` do not count. With
              `Journal:Capacity` 0, their drains and purges do.
            * A failure is a status of 400 or more, or a connection that the server has closed.
            * A pause is 3 ms or more between a response and the next identical request, in real time or on the cluster's clock. So a slow
              loop has no warning, such as a script that starts curl, or a round over many paths. The server cannot tell it from several
              clients that pause.
            * A `clock/sleep` is a pause. So is each millisecond that passes on a manual clock, except in a `clock/step` that the
              repetitions have caused. After a step with `AllTimersFollow`, real time is no pause before a retry.
            * If a read asks to block, a pause is 50 ms or more. It asks with an `index` above 0, or with `index` and `wait`.
            * Requests are not a loop if they overlap, if the service sends other, new requests between them, or if the cluster changes
              between them. Changes do not matter in such a step, or for a read that asks to block with an index that it has seen passed.
            * `removed-while-running` judges a busy machine at its `terminate` or `reboot`. It is busy if services or batch jobs run on it,
              and it is neither off, disconnected nor silent. A silence that began during its open drain is no excuse.
              `ByService` true always warns, and false never. Without the member, the end warns if the drain of a client is open, or if its
              last drain request has had no effect. It also warns if a client has made the node ineligible before the end, and purges it
              while it is still ready.
            * Names are checked under `/v1/nodes` and `/v1/node/`, in bodies of up to 64 KiB. What Nomad's own client sends, members of a
              response that is sent back, and null values do not count.

            `Hints` and `DroppedHints` have the same form and limits. The rules of hints:

            * `abandoned-query`: the client closes three queries with the same index, one after another, that all began within 1.8 times
              their `wait`. A change of the cluster during a query, a fault rule, or the same read without an index begins the count again.
              With a limit on the connections of a client, a closed query goes on, and has no hint.
            * `unread-page`: three reads get the same next token, and no client has sent a `next_token` to this path. `per_page=1`,
              `reverse=true` and a `prefix` do not count. The hint is withdrawn when a client sends a token, or when the list fits into one
              page.
            * `stale-own-write`: while the server is behind, a read with `stale` and without an index follows a successful write with the
              same token. It reads the changed object, also as a 404, or a list whose namespace and `prefix` include it. A list with a
              `filter` counts only for a node that matches it. The hint is withdrawn when the client reads the object again without
              `stale`, or blocks on the same path, before it changes the object or another one of that list.
            * `left-ineligible`: the node was eligible before its drain. The hint is withdrawn when the eligibility is set, or when the
              node drains again, goes down, is turned off or is removed.
            * `deadline-moved`: a third equal drain follows two successful ones, and the deadline has moved by a second or more.
            * `purged-while-alive`: the node is neither down nor disconnected, and its agent is neither off nor silenced.
            * `ended-while-stopping`: `terminate` or `reboot` follows the drain of a client, while allocations of services or batch jobs
              that the drain has stopped are still running. With `ByService` true, any drain counts, and with false, none.
            """,
    };

    public static readonly EndpointDoc Check = new("Check that there are no warnings")
    {
        Description = "The check fails with the text of each warning whose kind is not allowed. Hints fail it only on request.",
        Parameters =
        [
            ParameterDoc.Text("allow", "The kinds of warnings and hints that the test intends, separated by commas.", "forced-drain"),
            ParameterDoc.Switch("hints", "Whether hints fail the check, too. The default is false.", "true"),
        ],
        Responses =
        [
            ControlDocs.Response("There are no warnings, or only these allowed ones.", Warnings),
            ControlDocs.Unmet("Expected no warnings, but found 1:"),
            ControlDocs.Invalid("allow: 'x' is not one of busy-loop, …"),
            ControlDocs.Rejected,
        ],
    };
}
