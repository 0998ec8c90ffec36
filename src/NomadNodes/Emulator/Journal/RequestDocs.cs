using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Journal;

/// <summary>The API document of the endpoints of the request journal.</summary>
internal static class RequestDocs
{
    private const string Found =
        """{"Requests": [{"Sequence": 1, "Time": "2026-11-22T09:45:00+00:00", "Method": "PUT", "Path": "/v1/node/f7476465-4d6e-c0de-26d0-e383c49be941/drain", "Query": "namespace=default", "Headers": {"Host": "localhost:4646"}, "Body": "{\"MarkEligible\": true}", "BodyTruncated": false, "Token": "", "Fault": "", "Condition": "", "Status": 200, "Error": "", "Index": 22, "Duration": "1.2ms", "Route": "/v1/node/:id/drain", "ClusterTime": "2026-01-01T00:10:00+00:00", "Accepted": true}], "Last": 1, "Dropped": 0}""";

    private const string Evidence = """
        The result can also be unknown because a request was redacted or truncated. If the journal has dropped requests, raise the setting
        `Journal:Capacity`, or use `after`.

        The journal keeps a summary of the dropped requests. The server uses it to exclude them by method, path, token, status, parameters
        and headers. The summary does not have their bodies, or values that differ between them. If there are more than 2,000 different
        paths, it has only their common prefix.

        The parameters are [selectors](checks.md#selectors).
        """;

    private static readonly ParameterDoc[] Filters =
    [
        ParameterDoc.Text(
            "method",
            "Selects requests with this method, which is case-insensitive. WRITE matches PUT and POST, and WATCH matches blocking queries "
                + "and streams.",
            "WRITE"),
        ParameterDoc.Text("path", "Selects these paths. * matches any string, and :id or {id} matches one segment.", "/v1/node/*"),
        ParameterDoc.Text("route", "Selects requests with this Route. An unknown route is an error.", "/v1/node/:id/drain"),
        ParameterDoc.Text(
            "query", "Selects by parameters, as a JSON object. * is any value, and null means absent.", """{"index": "*"}"""),
        ParameterDoc.Text(
            "headers", "Selects by headers, as a JSON object. * is any value, and null means absent.", """{"User-Agent": "*"}"""),
        ParameterDoc.Number("status", "Selects requests with this response status. 0 selects those without a response.", "200"),
        ParameterDoc.Text(
            "token", "Selects requests with the ACL token that has this accessor ID.", "7a5f1f4b-0f3c-4f6e-9a0a-0d8b6a4f2c11"),
        ParameterDoc.Text("pointer", "Selects requests whose JSON body has a value at this JSON pointer.", "/MarkEligible"),
        ParameterDoc.Text(
            "equals",
            "The value at the pointer. Write a string without quotes, and any other value as JSON. Field names are case-insensitive.",
            "true"),
        ParameterDoc.Number("after", "Selects requests with a higher Sequence.", "0"),
        ParameterDoc.Switch("pending", "True selects requests that are waiting for their response, and false selects the others.", "false"),
    ];

    private static readonly ResponseDoc Wrong = ControlDocs.Invalid("pending: 'x' is not true or false.");

    private static readonly ResponseDoc Off = ControlDocs.Error(
        409,
        "The request journal is off",
        "The request journal is off, because the setting Journal:Capacity is 0. Start the server with a larger one.");

    public static readonly EndpointDoc List = new("List the recorded requests")
    {
        Description = "The *journal* records each request to Nomad's API when it arrives. The response lists the requests that match all "
            + "[selectors](checks.md#selectors), oldest first.",
        Parameters = Filters,
        Responses = [ControlDocs.Response("The requests that match all selectors.", Found), Wrong, Off, ControlDocs.Rejected],
        Details = """
            The journal holds the latest 10,000 requests. If these requests need more than 64 MB, it drops the oldest ones, but it always
            keeps 1,000. If you set `Journal:Capacity`, the journal keeps that many requests, regardless of their size. `Dropped` counts the
            requests that it has dropped.

            An entry has these fields:

            * `Sequence` numbers the requests from 1, and continues after a reset. `Last` is the newest number. Send it as `after` to see
              only later requests.
            * `ClusterTime` is the time of arrival on the cluster's clock, with which you can check a back-off or a poll interval. `Time` is
              the time of arrival in real time.
            * `Duration` is real time. It is null until the response is complete.
            * `Method`, `Path`, `Query` and `Headers` describe the request. The journal keeps 8 KB of the path and the query, and up to 100
              headers with 16 KB in total.
            * `Route` is the path with a name instead of its variable part, such as `/v1/node/:id/drain`. It is empty if the API does not
              have the path.
            * `Body` is the part of the body that the server has read, up to 64 KB. `BodyTruncated` is true if the body was longer. A
              `pointer` finds values in the stored part, and its names are case-insensitive.
            * `Token` is the accessor ID of the ACL token, if the server knows the token.
            * `Fault` is the name of the fault rule that was applied.
            * `Condition` lists the injected failures that affected the request: `follower`, `lagging`, `no quorum`, `election`,
              `interrupted`, `machine off` or `connection limit`. After a restore with `AsNomad`, it has `restored` until the first write.
            * `Status` is null until the response starts, and is set before the client receives it. It is 0 if the connection closed without
              a response.
            * `Accepted` is true for a write that its endpoint has accepted, whatever the client received, and even if nothing had to
              change. It is false for a `GET`, a search, a plan and a validation, and while the endpoint has no result.
            * `Error` is the body of a response with a status of 400 or higher, up to 2 KB.
            * `Index` is the `X-Nomad-Index` that the server sent.

            The journal
            [redacts the values of headers, parameters and fields that have the name of a secret](checks.md#secrets-in-the-journal). It
            also shows `redacted` for these values:

            * The secret of a token or a node in a URL, even if the URL has only a part of it with eight or more digits.
            * A `filter` that refers to a field with the name of a secret.
            * A body that is not JSON, and contains such a name.
            """,
    };

    public static readonly EndpointDoc Wait = new("Wait for requests")
    {
        Description = "Returns when `count` requests match all [selectors](checks.md#selectors). Requests that arrived before this "
            + "call also count. The timeout is real time, even with a manual clock.",
        Parameters =
        [
            ParameterDoc.Number("count", "The number of requests.", "1"),
            ParameterDoc.Text("timeout", "The longest wait, up to 1h. The default is 30s.", "500ms").Prefilled(),
            .. Filters,
        ],
        Responses =
        [
            ControlDocs.Response("The requests have arrived.", Found),
            Wrong,
            ControlDocs.Error(
                408,
                "Too few requests arrived in time",
                "0 of 1 requests that match arrived within 5s. The journal contains 1 request:",
                "1: GET /v1/nodes: 200 (another path)"),
            Off,
            ControlDocs.Error(503, "The server is stopping", "The server is stopping."),
            ControlDocs.Rejected,
        ],
    };

    public static readonly EndpointDoc Count = new("Count the recorded requests")
    {
        Description = "The call fails if the journal has dropped requests that could match.",
        Parameters = Filters,
        Responses =
        [
            ControlDocs.Response("The number of requests that match all selectors.", """{"Count": 1}"""),
            Wrong,
            Off,
            ControlDocs.Unmet("The number of requests GET /v1/nodes is not known. The journal has dropped 3 requests."),
            ControlDocs.Rejected,
        ],
        Details = Evidence,
    };

    public static readonly EndpointDoc Check = new("Check that requests were sent")
    {
        Description = "If the [check](checks.md#requests) fails, the error lists the most similar requests, and the selectors that they do "
            + "not match. The check also fails if the journal has dropped requests that could change the result.",
        Parameters = [ParameterDoc.Number("count", "The exact number of requests. The default is at least one.", "1"), .. Filters],
        Responses =
        [
            ControlDocs.Response("The requests that match all selectors.", Found),
            Wrong,
            Off,
            ControlDocs.Unmet("Expected 1 request(s) WRITE /v1/node/*/drain, but found 0. The journal contains 0 requests."),
            ControlDocs.Rejected,
        ],
        Details = Evidence,
    };

    public static readonly EndpointDoc Interrupt = new("Close blocking queries and event streams")
    {
        Description = "Closes the connections of the blocking queries and event streams that are waiting and match all "
            + "[selectors](checks.md#selectors). They get no response, as if a proxy or a restart had closed them.",
        Parameters = Filters,
        Responses = [ControlDocs.Response("The number of closed connections.", """{"Interrupted": 2}"""), Wrong, Off, ControlDocs.Rejected],
        Details = """
            The call also finds requests that the journal has dropped. The HTTP clients of Go and .NET repeat such a read automatically.
            """,
    };

    public static readonly EndpointDoc Clear = new("Delete the recorded requests")
    {
        Description = "`Sequence` continues from its last value. Calls that are waiting for requests continue to wait.",
        Responses =
            [ControlDocs.Response("The empty journal.", """{"Requests": [], "Last": 17, "Dropped": 0}"""), Off, ControlDocs.Rejected],
    };
}
