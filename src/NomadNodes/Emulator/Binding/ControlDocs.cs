using NomadNodes.Http;

namespace NomadNodes.Emulator.Binding;

/// <summary>
/// The parts of the API document that all control endpoints share. A description links to a section of the manual as a page of docs/
/// does: <c>[selectors](checks.md#selectors)</c>.
/// </summary>
internal static class ControlDocs
{
    public static readonly ParameterDoc Secrets = ParameterDoc.Switch(
        "secrets",
        "Whether to include the secrets of nodes, tokens and auth methods, and the items of variables. The default is false.",
        "false");

    public static readonly ParameterDoc NodeId =
        ParameterDoc.Path("id", "The full ID of the node.", "f7476465-4d6e-c0de-26d0-e383c49be941");

    public static ResponseDoc Rejected => Error(
        403, "The caller is not allowed to use the control API", "The control API accepts requests from this machine only.") with
    {
        SharedAs = "ControlDenied",
    };

    public static EndpointDoc Node(string summary, string description, BodyDoc? body, ResponseDoc done) => new(summary)
    {
        Description = description,
        Parameters = [NodeId],
        Body = body,
        Responses =
        [
            done,
            Invalid("'x' is not a full node ID."),
            Error(404, "The node does not exist", "node not found"),
            Rejected,
        ],
    };

    public static EndpointDoc Call(string summary, string description, BodyDoc? body, ResponseDoc done, string? error = null) =>
        new(summary)
        {
            Description = description,
            Body = body,
            Responses = error is null ? [done, Rejected] : [done, Invalid(error), Rejected],
        };

    /// <summary>Describes an endpoint for an object that the path names and that may not exist.</summary>
    public static EndpointDoc Named(
        string summary, string description, string what, string example, ResponseDoc done, string missing, BodyDoc? body = null) =>
        new(summary)
        {
            Description = description,
            Parameters = [ParameterDoc.Path("name", what, example)],
            Body = body,
            Responses =
            [
                done,
                Invalid("'x y' is not a valid name."),
                Error(404, "The name does not exist", missing),
                Rejected,
            ],
        };

    public static ResponseDoc Index(string description) => Response(description, new Example("""{"Index": 22}""", typeof(IndexResponse)));

    public static ResponseDoc Response(string description, Example example) => new(200, description, ResponseDoc.Json, example);

    public static ResponseDoc Unmet(string error) => Error(417, "The check has failed", error);

    public static ResponseDoc Invalid(string error) => Error(400, "All validation errors", error);

    public static ResponseDoc Error(int status, string description, params string[] errors) => new(
        status,
        description,
        ResponseDoc.Json,
        new Example($$"""{"Errors": ["{{string.Join("\", \"", errors)}}"]}""", typeof(ErrorsResponse)));
}
