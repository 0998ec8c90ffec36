using NomadNodes.Authentication;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Acl;

/// <summary>The API document of the endpoints of tokens.</summary>
internal static class AclTokenDocs
{
    private static Example Token => new(
        """{"ExpirationTTL":"","AccessorID":"d1a5e04c-0606-48b2-8fbd-874f885088d4","SecretID":"62e19d4b-65ab-bb90-3d94-250efd8a0f85","Name":"ci","Type":"client","Policies":["readonly"],"Roles":null,"Global":false,"Hash":"EDfJuQd4KhXX58eZsffLXQpI9kckZ3cRvUGBW4ADT7U=","CreateTime":"2026-11-22T01:40:01.865563301Z","ExpirationTime":null,"CreateIndex":9,"ModifyIndex":9}""",
        typeof(ACLToken));
    private static Example Stub => new(
        """[{"AccessorID":"d1a5e04c-0606-48b2-8fbd-874f885088d4","Name":"ci","Type":"client","Policies":["readonly"],"Roles":null,"Global":false,"Hash":"EDfJuQd4KhXX58eZsffLXQpI9kckZ3cRvUGBW4ADT7U=","CreateTime":"2026-11-22T01:40:01.865563301Z","ExpirationTime":null,"CreateIndex":9,"ModifyIndex":9}]""",
        typeof(ACLTokenStub),
        "ACLTokenListStub");

    public static readonly EndpointDoc Bootstrap = new("Create the first management token")
    {
        AcceptsAnyRegion = true,
        AcceptsAnyToken = true,
        Description = "The request does not require a token. It succeeds once, unless the file acl-bootstrap-reset in the data directory "
            + "or its folder `server` contains the index of the latest bootstrap.",
        Body = new BodyDoc(
            "The secret of the token. Without a body, the secret is generated.",
            new Example("""{"BootstrapSecret": "2b778dd9-f5f1-6f29-b4b4-9a5fa948757a"}""", typeof(ACLBootstrapRequest)),
            Required: false),
        Responses =
        [
            ResponseDoc.Written("The token, with its secret.", Token),
            CommonDocs.Error("The ACLs are already bootstrapped", AclErrors.BootstrapDone(8)),
            CommonDocs.Error("The secret is not a UUID", AclErrors.InvalidBootstrapSecret),
            CommonDocs.Error("The body cannot be parsed", AclErrors.UnreadableBootstrap("unexpected EOF")),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
    };

    public static readonly EndpointDoc List = new("List tokens")
    {
        Description = "The tokens without their secrets, in the order of their creation. The request requires a management token.",
        Parameters =
        [
            ParameterDoc.Text("prefix", "The beginning of the accessor ID. The number of hexadecimal digits must be even.", "d1a5"),
            .. CommonDocs.Page,
        ],
        Responses =
        [
            ResponseDoc.Read("The tokens.", Stub, HeaderDoc.NextToken),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
            CommonDocs.Error("The prefix is not valid", AclErrors.LookupFailed("Input (without hyphens) must be even length")),
            .. CommonDocs.PageErrors,
        ],
    };

    public static readonly EndpointDoc Create = new("Create a token")
    {
        Description =
            "If the body contains the AccessorID of an existing token, the token is changed. The request requires a management token.",
        Body = Body,
        Responses = WriteResponses,
    };

    public static readonly EndpointDoc Update = new("Change a token")
    {
        Description = "The AccessorID in the body must match the path. The secret, the times and Global cannot change. "
            + "The request requires a management token.",
        Parameters = [Accessor],
        Body = Body with
        {
            Example = new Example(
                $$"""{"AccessorID": "{{Accessor.Example}}", "Name": "deploy", "Type": "client", "Policies": ["readonly"]}""",
                typeof(ACLTokenRequest)),
        },
        Responses = [.. WriteResponses, CommonDocs.Error("The body contains another AccessorID", AclErrors.AccessorMismatch)],
    };

    public static readonly EndpointDoc CreateOneTime = new("Create a one-time token")
    {
        Description = "The one-time token can be exchanged for the caller's token once, within 10 minutes. "
            + "It replaces the caller's earlier one-time token.",
        Responses =
        [
            ResponseDoc.Written("The one-time token.", """
                {"OneTimeToken": {"OneTimeSecretID": "c782d039-8127-f48f-28ea-e61f6a2754d7", "AccessorID": "d1a5e04c-0606-48b2-8fbd-874f885088d4", "ExpiresAt": "2026-01-01T00:10:00Z",
                "CreateIndex": 11, "ModifyIndex": 11}, "Index": 11}
                """),
            CommonDocs.Error("The request has no token", AclLoginErrors.MissingSecret),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
    };

    public static readonly EndpointDoc Exchange = new("Exchange a one-time token")
    {
        Body = new(
            "The secret of the one-time token.",
            new Example("""{"OneTimeSecretID": "c782d039-8127-f48f-28ea-e61f6a2754d7"}""", typeof(OneTimeTokenExchangeRequest))),
        Responses =
        [
            ResponseDoc.Written("The token, with its secret.", $$"""{"Token": {{Token.Json}}, "Index": 12}"""),
            CommonDocs.Error("The secret is missing in the body", AclLoginErrors.MissingOneTimeSecret),
            CommonDocs.Error("The secret is not a UUID", AclLoginErrors.OneTimeLookupFailed("UUID must be 36 characters")),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
            .. CommonDocs.BodyErrors,
        ],
    };

    public static readonly EndpointDoc Self = new("Read the caller's token")
    {
        Description = "Without a token, or if ACLs are disabled, the response is a placeholder token. Unlike on a real server, all "
            + "malformed signed tokens get the same error message. The request never waits, whatever its index is.",
        Responses =
        [
            ResponseDoc.Read("The token, with its secret.", Token),
            CommonDocs.Error("The token has expired", AclErrors.TokenExpired),
            CommonDocs.Error("The secret belongs to a node", AclErrors.TokenNotFound) with { Headers = HeaderDoc.ReadMeta },
        ],
    };

    public static readonly EndpointDoc Find = new("Read a token")
    {
        Description = "A management token can read all tokens, and other tokens only themselves.",
        Parameters = [Accessor],
        Responses =
        [
            ResponseDoc.Read("The token, with its secret.", Token),
            CommonDocs.Error("The token does not exist", AclErrors.TokenNotFound) with { Headers = HeaderDoc.ReadMeta },
            CommonDocs.Error("The AccessorID is not a UUID", AclErrors.LookupFailed("UUID must be 36 characters")),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
    };

    public static readonly EndpointDoc Delete = new("Delete a token")
    {
        AcceptsAnyRegion = true,
        Description = "The request requires a management token.",
        Parameters = [Accessor],
        Responses =
        [
            ResponseDoc.WrittenEmpty("Done."),
            CommonDocs.Error("The token does not exist", AclErrors.MissingOnDelete("d1a5e04c-0606-48b2-8fbd-874f885088d4")),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
    };

    private static ParameterDoc Accessor => ParameterDoc.Path("id", "The AccessorID of the token.", "d1a5e04c-0606-48b2-8fbd-874f885088d4");

    private static BodyDoc Body => new(
        "Type is client or management. A client token has Policies or Roles, which are specified by ID or Name. "
            + "ExpirationTTL is a Go duration or a number of nanoseconds, from 1m to 24h.",
        new Example("""{"Name": "ci", "Type": "client", "Policies": ["readonly"]}""", typeof(ACLTokenRequest)));

    private static IReadOnlyList<ResponseDoc> WriteResponses =>
    [
        ResponseDoc.Written("The token, with its secret.", Token),
        CommonDocs.Error("The token is not valid", AclErrors.Invalid("token", ["token type must be client or management"])),
        CommonDocs.Error("The token does not exist", AclErrors.CannotFindToken("d1a5e04c-0606-48b2-8fbd-874f885088d4")),
        CommonDocs.Error("The role does not exist", AclErrors.CannotFindRole("ops")),
        CommonDocs.Error("The AccessorID is not a UUID", AclErrors.LookupFailedByWrite(500, "UUID must be 36 characters")),
        CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        .. CommonDocs.BodyErrors,
    ];
}
