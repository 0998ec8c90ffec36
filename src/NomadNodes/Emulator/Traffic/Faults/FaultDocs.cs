using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints that manage fault rules.</summary>
internal static class FaultDocs
{
    private const string Members =
        "Requests to match: Method (WRITE is PUT or POST), Path (* matches any text; the default is every path of Nomad's API), "
        + "Token (an accessor ID), Query and RequestHeaders (* is any value, null is absent), BodyPointer with EqualTo, "
        + "Probability, Skip, Count. "
        + "Effects: Delay, Jitter, Status with Text, NoLeader, Drop, AfterWrite, Truncate, BytesPerSecond, "
        + "Index or IndexOffset, KnownLeader, LastContact, Headers.";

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
        "Replace the fault rules", "These rules replace all others. " + Members, Rules, All, Fault);

    public static readonly EndpointDoc Add = ControlDocs.Call(
        "Add fault rules",
        "They come after the existing ones. Only the first rule that applies to a request has an effect. " + Members,
        Rules,
        All,
        Fault);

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
