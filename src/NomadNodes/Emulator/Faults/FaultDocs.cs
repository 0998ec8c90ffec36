using NomadNodes.Emulator.Binding;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Faults;

/// <summary>The API document of the endpoints that manage fault rules.</summary>
internal static class FaultDocs
{
    private const string Fields = """
        A cluster can have up to 100 rules. A `Name` must be unique, and can have up to 100 letters, digits, `-`, `_` and `.`. Rules never
        apply to `/_emulator`, `/openapi` and `/swagger`.

        The fields `Method`, `Path`, `Route`, `Token`, `Query`, `RequestHeaders`, `BodyPointer`, `EqualTo`, `Skip`, `Count`, `Probability`
        and `For` [select requests](inject-faults.md#which-requests-a-rule-selects). These details also apply:

        * `Method` and the names in `RequestHeaders` are case-insensitive.
        * `Path` matches the path as it was sent, or with its escapes decoded.
        * For a secret in `Query` or `RequestHeaders`, a rule can only require that it is present or absent.
        * `BodyPointer` and `EqualTo` work like `pointer` and `equals` of the journal, and have the same limit for the size of the body.
        * If `Skip`, `Count` or `Probability` lets a request pass, the next rule can apply to it.
        * `For` can be up to 8760h. Afterwards, the rule stays in the list, and selects no requests.

        The fields `Delay`, `Jitter`, `ResponseDelay`, `Status`, `Text`, `Drop`, `NoLeader`, `AfterWrite`, `BytesPerSecond`, `Truncate`,
        `Index`, `IndexOffset`, `KnownLeader`, `LastContact`, `Headers`, `Election` and `Condition` determine
        [what the rule does](inject-faults.md#what-a-rule-does). These details also apply:

        * A `Delay` or `ResponseDelay` is real time, unless it [follows the cluster's clock](time.md#what-follows-the-clock). It
          finishes early if the rule is removed, the client disconnects or the server stops. An event stream is delayed before it starts.
        * The default `Text` is the usual phrase of the `Status`. The status 429 also closes the connection, as in Nomad.
        * With `Status` or `Drop`, the server still reads the body of the request.
        * `NoLeader` fails a request at once, although a real server takes 5s. Requests that do not need the leader are neither delayed nor
          counted. A stale read gets `X-Nomad-Knownleader: false`, unless the rule has a `Probability` below 1, is still skipping requests,
          or has used up its `Count`.
        * `AfterWrite` does not apply to plans and validations.
        * `BytesPerSecond` does not delay the headers. If you remove the rule, the server sends the rest of the body at once.
        * `Truncate` counts the bytes after compression, and also applies to event streams. The request takes effect. `Content-Length` is
          the length of the whole body, and a chunked body lacks its last chunk.
        * `Index`, `IndexOffset`, `KnownLeader` and `LastContact` change their `X-Nomad-` header only if the response has it. The index is
          never below 0. Bodies and blocking queries use the true index.
        * `Headers` cannot change `Content-Length` and `Transfer-Encoding`.
        * `Election` works like `POST /_emulator/election`.
        * `Condition` has the fields of `PUT /_emulator/condition`. It adds to the current condition, and its `For` clears only what it has
          added.

        In these cases, a request gets its usual response, and does not use up the `Count`:

        * The rule has `AfterWrite`, and the server rejects the write.
        * The rule has `NoLeader`, and the request fails before it needs the leader.
        * The rule has `Truncate`, and the body is shorter.
        * The rule only changes `X-Nomad-` headers, and the response does not have them.
        * The rule only starts an election or a condition, and the server is already in that state.
        """;

    private static readonly BodyDoc Rules = new(
        "The body is one rule, a list of rules, or an object with the field Faults. A missing Name is generated.",
        new Example(
            """{"Name": "busy", "Method": "GET", "Path": "/v1/node/*", "Count": 3, "Status": 503, "Text": "busy", "Headers": {"Retry-After": "1"}}""",
            typeof(FaultRequest)))
    {
        Fields = FaultsRequest.Fields,
    };

    private static readonly ResponseDoc All = ControlDocs.Response(
        "All current rules.", """{"Faults": [{"Name": "slow", "Path": "/v1/nodes", "Delay": "250ms", "Matched": 4, "Applied": 4}]}""");

    public static readonly EndpointDoc List = ControlDocs.Call(
        "List the fault rules",
        "`Matched` counts the requests that have matched a rule, and `Applied` counts the requests that the rule has affected.",
        null,
        All);

    public static readonly EndpointDoc Replace = ControlDocs.Call(
        "Replace the fault rules", "The rules in the body replace all existing rules.", Rules, All, Fault) with
    {
        Details = Fields,
    };

    public static readonly EndpointDoc Add = ControlDocs.Call(
        "Add fault rules",
        "The new [fault rules](inject-faults.md) follow the existing ones. Only the first rule that applies to a request has an effect.",
        Rules,
        All,
        Fault) with
    {
        Details = Fields,
    };

    public static readonly EndpointDoc Clear = ControlDocs.Call(
        "Remove all fault rules", "Requests that a rule is delaying continue at once.", null, All);

    public static readonly EndpointDoc Check = new("Check that fault rules were applied")
    {
        Description = "The [check](inject-faults.md#check-that-a-rule-was-applied) fails for each rule that has not affected a request, "
            + "and its error lists the most similar requests. It also fails if there is no rule.",
        Parameters = [ParameterDoc.Text("name", "The name of one rule. The default is all rules.", "busy")],
        Responses =
        [
            All,
            ControlDocs.Unmet("The fault rule 'slow' for requests PUT /v1/node/* was never applied. The journal contains 0 requests."),
            ControlDocs.Rejected,
        ],
        Details = """
            When the server stops or the cluster is removed, the server logs a warning for each rule that was never applied.
            """,
    };

    public static readonly EndpointDoc Remove = new("Remove one fault rule")
    {
        Parameters = [ParameterDoc.Path("id", "The rule's name.", "busy")],
        Responses =
        [
            All,
            ControlDocs.Error(404, "The rule does not exist", "The rule 'slow' does not exist. There are no rules."),
            ControlDocs.Rejected,
        ],
    };

    private static string Fault => "Delay: 'soon' is not a valid duration. Use 0s to 24h, such as 250ms or 1m30s.";
}
