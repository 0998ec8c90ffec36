using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints that manage fault rules.</summary>
internal static class FaultDocs
{
    private const string Members = """
        A cluster has up to 100 rules. A `Name` has up to 100 letters, digits, `-`, `_` and `.`, and must be new. Rules never apply to
        `/_emulator`, `/openapi` and `/swagger`.

        These members select requests:

        * `Method`, in any letter case. `WRITE` is PUT or POST. `WATCH` is a read with an `index` above 0, or a stream.
        * `Path`, as sent or with its escapes decoded. `*` matches any text, and `:id` or `{id}` one segment. The default is every
          path of Nomad's API.
        * `Route`, as the request journal shows it, such as `/v1/node/:id/drain`.
        * `Token`, an accessor ID.
        * `Query` and `RequestHeaders`. `*` is any value, and null is absent. A secret can only be present or absent. Names of headers are
          not case-sensitive.
        * `BodyPointer` with `EqualTo`, as `pointer` and `equals` of the request journal, and with its limit for the size.
        * `Skip`, `Count` and `Probability`. With a `Simulation:Seed`, a probability selects the same requests after each reset. A rule that
          lets a request pass leaves it to the next rule.
        * `For`, a span on the cluster's clock, of at most 8760h. It begins when the rule is added, or with `Skip`, at the first request
          that is not skipped. Afterwards, the rule stays in the list and selects nothing.

        These members change the response:

        * `Delay` and a random part of `Jitter`: 24h at most. The delay ends when the rule is removed, the client disconnects or the server
          stops. An event stream is delayed before it begins. The time is real. If the clock's `Waits` is `virtual`, the delay ends on the
          cluster's clock, or after the same span of real time without steps, whichever is first.
        * `ResponseDelay` lets the request take effect, and then holds its response back. Its time passes like that of `Delay`.
        * `Status` (200 to 599) with `Text`, by default the usual phrase of the status. 429 also closes the connection, as in Nomad.
        * `Drop` closes the connection. As with `Status`, the server reads the body, and the request has no effect.
        * `NoLeader` fails a request that needs the leader at once; a real server takes 5s. Other requests are neither delayed nor counted.
          A stale read gets `X-Nomad-Knownleader: false`, unless the rule has a `Probability` below 1, still skips requests, or is used up.
        * `AfterWrite` applies only to writes, not to plans and validations. The write takes effect before it fails.
        * `BytesPerSecond` slows the body down, in real time. The headers are sent at once, and so is the rest when the rule is removed.
        * `Truncate` counts the bytes after compression, also of an event stream. The request takes effect. `Content-Length` is that of the
          whole body, and a chunked body has no last chunk.
        * `Index` or `IndexOffset`, `KnownLeader` and `LastContact` change their `X-Nomad-` header if the response has it. The index is
          never below 0. Bodies and blocking queries use the true index.
        * `Headers` sets headers, and an empty value removes one. `Content-Length` and `Transfer-Encoding` cannot be changed.

        These members start trouble before the request is served:

        * `Election`, as `POST /_emulator/election` does.
        * `Condition`, with the members of `PUT /_emulator/condition`. It adds to the present condition, and its `For` ends only what it
          has added.

        These requests get their usual response, and do not use up the `Count`:

        * with `AfterWrite`, a write that the server rejects;
        * with `NoLeader`, a request that fails before it needs the leader;
        * with `Truncate`, a shorter body;
        * with a rule that only changes `X-Nomad-` headers, a response without them;
        * with a rule that only starts trouble, a request that finds the server in that trouble.
        """;

    private static readonly BodyDoc Rules = new(
        "One rule, a list of rules, or an object with Faults. Name is generated if it is left out.",
        new Example(
            """{"Name": "busy", "Method": "GET", "Path": "/v1/node/*", "Count": 3, "Status": 503, "Text": "busy", "Headers": {"Retry-After": "1"}}""",
            typeof(FaultRequest)));

    private static readonly ResponseDoc All = ControlDocs.Response(
        "All current rules.", """{"Faults": [{"Name": "slow", "Path": "/v1/nodes", "Delay": "250ms", "Matched": 4, "Applied": 4}]}""");

    public static readonly EndpointDoc List = ControlDocs.Call(
        "List the fault rules", "With the number of requests that matched each rule (Matched) and that it affected (Applied).", null, All);

    public static readonly EndpointDoc Replace = ControlDocs.Call(
        "Replace the fault rules", "These rules replace all others.", Rules, All, Fault) with
    {
        Details = Members,
    };

    public static readonly EndpointDoc Add = ControlDocs.Call(
        "Add fault rules",
        "They come after the existing ones. Only the first rule that applies to a request has an effect.",
        Rules,
        All,
        Fault) with
    {
        Details = Members,
    };

    public static readonly EndpointDoc Clear = ControlDocs.Call(
        "Remove all fault rules", "Requests that a rule delays continue at once.", null, All);

    public static readonly EndpointDoc Check = new("Check that fault rules were applied")
    {
        Description = "Fails for each rule that has affected no request, with the nearest requests. It also fails if there is no rule.",
        Parameters = [ParameterDoc.Text("name", "The name of one rule. The default is all rules.", "busy")],
        Responses =
        [
            All,
            ControlDocs.Unmet("The fault rule 'slow' for requests PUT /v1/node/* was never applied. The journal contains 0 requests."),
            ControlDocs.Rejected,
        ],
        Details = """
            When the server stops or the cluster is removed, the log has a warning for each rule that was never applied.
            """,
    };

    public static readonly EndpointDoc Remove = new("Remove one fault rule")
    {
        Parameters = [ParameterDoc.Path("id", "The rule's name.", "busy")],
        Responses =
        [
            All,
            new ResponseDoc(
                404,
                "The rule does not exist",
                ResponseDoc.Json,
                new Example("""{"Errors": ["The rule 'slow' does not exist. There are no rules."]}""", typeof(ErrorsResponse))),
            ControlDocs.Rejected,
        ],
    };

    private static string Fault => "Delay: 'soon' is not a valid duration. Use 0s to 24h, such as 250ms or 1m30s.";
}
