using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints of the request journal.</summary>
internal static class RequestDocs
{
    private const string Found =
        """{"Requests": [{"Sequence": 1, "Time": "2026-11-22T09:45:00+00:00", "Method": "PUT", "Path": "/v1/node/f7476465-4d6e-c0de-26d0-e383c49be941/drain", "Query": "namespace=default", "Headers": {"Host": "localhost:4646"}, "Body": "{\"MarkEligible\": true}", "BodyTruncated": false, "Token": "", "Fault": "", "Condition": "", "Status": 200, "Error": "", "Index": 22, "Duration": "1.2ms", "Route": "/v1/node/:id/drain", "ClusterTime": "2026-01-01T00:10:00+00:00"}], "Last": 1, "Dropped": 0}""";

    private const string Evidence = """
        A request that was redacted or cut off can make the result unknown, too. Raise `Journal:Capacity`, or use `after`.

        The journal keeps a summary of the dropped requests, which rules them out by method, path, token, status, parameters and headers. It
        does not have their bodies, or values that differ between them. Beyond 2,000 different paths, it knows only their common start.
        """;

    private static readonly ParameterDoc[] Filters =
    [
        ParameterDoc.Text(
            "method", "Requests with this method, in any letter case. WRITE is PUT or POST; WATCH is a blocking query or stream.", "WRITE"),
        ParameterDoc.Text("path", "Requests for these paths; * matches any text, and :id or {id} one segment.", "/v1/node/*"),
        ParameterDoc.Text("route", "Requests with this Route. A route that does not exist is an error.", "/v1/node/:id/drain"),
        ParameterDoc.Text("query", "Parameters as a JSON object. * is any value, and null is absent.", """{"index": "*"}"""),
        ParameterDoc.Text("headers", "Headers as a JSON object. * is any value, and null is absent.", """{"User-Agent": "*"}"""),
        ParameterDoc.Number("status", "Requests with this response status; 0 for requests without a response.", "200"),
        ParameterDoc.Text("token", "Requests with the ACL token that has this accessor ID.", "7a5f1f4b-0f3c-4f6e-9a0a-0d8b6a4f2c11"),
        ParameterDoc.Text("pointer", "Requests whose JSON body has a value at this JSON pointer.", "/MarkEligible"),
        ParameterDoc.Text("equals", "The value at the pointer: a text as it is, anything else as JSON.", "true"),
        ParameterDoc.Number("after", "Requests with a higher Sequence.", "0"),
        ParameterDoc.Switch("pending", "Requests that wait for their response (true) or do not (false).", "false"),
    ];

    private static readonly ResponseDoc Wrong = new(
        400,
        "All validation errors",
        ResponseDoc.Json,
        new Example("""{"Errors": ["pending: 'x' is not true or false."]}""", typeof(ErrorsResponse)));

    private static readonly ResponseDoc Off = new(
        409,
        "The request journal is off",
        ResponseDoc.Json,
        new Example(
            """{"Errors": ["The request journal is off, because the setting Journal:Capacity is 0. Start the server with a larger one."]}""",
            typeof(ErrorsResponse)));

    public static readonly EndpointDoc List = new("List the recorded requests")
    {
        Description = "The newest requests to Nomad's API, oldest first, recorded from their arrival on: "
            + "Status is null until the response begins, Duration until it ends. Values with the name of a secret are replaced.",
        Parameters = Filters,
        Responses = [ControlDocs.Response("The requests that match all filters.", Found), Wrong, Off, ControlDocs.Rejected],
        Details = """
            * `Sequence` counts the requests from 1, also across resets. `Last` is the newest one; send it as `after` to see only new
              requests. `Dropped` counts the requests that did not fit into the journal.
            * `ClusterTime` is the arrival on the cluster's clock. `Time` and `Duration` are real time.
            * `Route` is the path with a name in place of its variable part. It is empty for a path that the API does not have.
            * The journal keeps 8 KB of the request target, and 100 headers of 16 KB in total.
            * `Body` is the part that the server has read, up to 64 KB. `BodyTruncated` is true if there was more. A `pointer` matches names
              in any letter case, and finds values in the stored part.
            * `Token` is the accessor ID of a known token, and `Fault` the name of the applied rule.
            * `Condition` lists the trouble that the request met: `follower`, `lagging`, `no quorum`, `election`, `interrupted`,
              `machine off` or `connection limit`. It has `restored` until the first write after a restore with `AsNomad`.
            * `Status` is set before the client receives it. It is 0 if the connection closed without a response; a write can still have
              taken effect.
            * `Error` is the text of a response with status 400 or more, up to 2 KB. `Index` is its `X-Nomad-Index`, as sent.

            `X-Nomad-Token` shows the accessor ID. The text `redacted` replaces:

            * the secret of a token or a node in a URL, also if the URL has only eight or more of its digits;
            * headers, parameters and JSON members whose names contain `token`, `secret`, `password`, `passwd`, `passphrase`,
              `authorization`, `cookie`, `credential`, `api-key`, `access-key` or `private-key`, in any spelling, except for `next_token`
              and `idempotency_token`;
            * a `filter` that refers to such a member, and a body that is not JSON and contains such a word.

            Everything else stays, such as the text of a template, or a password inside the value of `DATABASE_URL`.
            """,
    };

    public static readonly EndpointDoc Wait = new("Wait for requests")
    {
        Description = "Returns when the given number of requests match all filters, including earlier ones. "
            + "The timeout is in real time, also with a manual clock.",
        Parameters =
        [
            ParameterDoc.Number("count", "The number of requests.", "1"),
            ParameterDoc.Text("timeout", "How long to wait: 30s by default, at most 1h.", "500ms").Prefilled(),
            .. Filters,
        ],
        Responses =
        [
            ControlDocs.Response("The requests arrived.", Found),
            Wrong,
            new ResponseDoc(
                408,
                "Too few requests arrived in time",
                ResponseDoc.Json,
                new Example(
                    """{"Errors": ["0 of 1 requests that match arrived within 5s. The journal contains 1 request:", "1: GET /v1/nodes: 200 (another path)"]}""",
                    typeof(ErrorsResponse))),
            Off,
            new ResponseDoc(
                503,
                "The server is stopping",
                ResponseDoc.Json,
                new Example("""{"Errors": ["The server is stopping."]}""", typeof(ErrorsResponse))),
            ControlDocs.Rejected,
        ],
    };

    public static readonly EndpointDoc Count = new("Count the recorded requests")
    {
        Description = "Fails if the journal has dropped requests that could match.",
        Parameters = Filters,
        Responses =
        [
            ControlDocs.Response("The number of requests that match all filters.", """{"Count": 1}"""),
            Wrong,
            Off,
            ControlDocs.Unmet("The number of requests GET /v1/nodes is not known. The journal has dropped 3 requests."),
            ControlDocs.Rejected,
        ],
        Details = Evidence,
    };

    public static readonly EndpointDoc Check = new("Check that requests were sent")
    {
        Description = "Fails with the nearest requests and the conditions that they do not meet. "
            + "It also fails if the journal has dropped requests that could change the result.",
        Parameters = [ParameterDoc.Number("count", "The exact number of requests. The default is at least one.", "1"), .. Filters],
        Responses =
        [
            ControlDocs.Response("The requests that match all filters.", Found),
            Wrong,
            Off,
            ControlDocs.Unmet("Expected 1 request(s) WRITE /v1/node/*/drain, but found 0. The journal contains 0 requests."),
            ControlDocs.Rejected,
        ],
        Details = Evidence,
    };

    public static readonly EndpointDoc Interrupt = new("Close blocking queries and event streams")
    {
        Description = "Closes the connections of those that wait and match all filters, without a response, as a proxy or a restart does.",
        Parameters = Filters,
        Responses = [ControlDocs.Response("The number of closed connections.", """{"Interrupted": 2}"""), Wrong, Off, ControlDocs.Rejected],
        Details = """
            The call also finds requests that the journal has dropped. The HTTP clients of Go and .NET repeat such a read by themselves.
            """,
    };

    public static readonly EndpointDoc Clear = new("Delete the recorded requests")
    {
        Description = "Sequence continues from its last value. Calls that wait for requests continue to wait.",
        Responses =
            [ControlDocs.Response("The empty journal.", """{"Requests": [], "Last": 17, "Dropped": 0}"""), Off, ControlDocs.Rejected],
    };
}
