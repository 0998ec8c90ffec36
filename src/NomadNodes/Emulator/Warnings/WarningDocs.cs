using NomadNodes.Http;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints of the warnings.</summary>
internal static class WarningDocs
{
    private static readonly Example Warnings = new(
        """{"Warnings": [{"Kind": "ignored-parameter", "Count": 3, "Text": "Nomad ignores the parameter 'per-page'. First request: GET /v1/nodes?per-page=5. Did you mean per_page?", "Request": "GET /v1/nodes?per-page=5", "Time": "2026-01-01T00:00:00+00:00"}], "Dropped": 0}""",
        typeof(WarningsView));

    public static readonly EndpointDoc Read = ControlDocs.Call(
        "Show the mistakes of clients",
        $"What a real Nomad accepts silently, for the time that the history covers. The kinds are {string.Join(", ", WarningKind.All)}.",
        null,
        ControlDocs.Response("The warnings.", Warnings));

    public static readonly EndpointDoc Check = new("Check that there are no warnings")
    {
        Description = "The check fails with the text of each warning whose kind is not allowed.",
        Parameters = [ParameterDoc.Text("allow", "The kinds that the test intends, separated by commas.", WarningKind.ForcedDrain)],
        Responses =
        [
            ControlDocs.Response("There are no warnings, or only these allowed ones.", Warnings),
            ControlDocs.Unmet("Expected no warnings, but found 1:"),
            ControlDocs.Invalid("allow: 'x' is not one of busy-loop, …"),
            ControlDocs.Rejected,
        ],
    };
}
