using Microsoft.AspNetCore.Http;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Acl;

/// <summary>The endpoints of tokens. See https://developer.hashicorp.com/nomad/api-docs/acl/tokens.</summary>
internal sealed class AclTokenEndpoints(AclServices acls)
{
    public void Map(EndpointMap map)
    {
        map.Write("/v1/acl/bootstrap", BootstrapAsync, () => AclTokenDocs.Bootstrap);
        map.Read("/v1/acl/tokens", ListAsync, () => AclTokenDocs.List);
        map.Write("/v1/acl/token", request => UpsertAsync(request, null), () => AclTokenDocs.Create);
        map.Read("/v1/acl/token/self", FindSelfAsync, () => AclTokenDocs.Self);
        map.Write("/v1/acl/token/onetime", CreateOneTimeAsync, () => AclTokenDocs.CreateOneTime);
        map.Write("/v1/acl/token/onetime/exchange", ExchangeAsync, () => AclTokenDocs.Exchange);
        map.Read("/v1/acl/token/{id}", ReadAccessor, FindAsync, () => AclTokenDocs.Find);
        map.Write("/v1/acl/token/{id}", request => UpsertAsync(request, request.Id), () => AclTokenDocs.Update);
        map.Delete("/v1/acl/token/{id}", DeleteAsync, () => AclTokenDocs.Delete);
    }

    private async ValueTask<Response> BootstrapAsync(WriteRequest request)
    {
        if (!(await ReadSecretAsync(request)).Succeeded(out var secret, out var error) || !request.RequireAcl(out error))
        {
            return error;
        }

        return Written(await acls.Bootstrap.RunAsync(secret));
    }

    /// <summary>Nomad: a body without a Content-Length is not read.</summary>
    private static async ValueTask<Outcome<string>> ReadSecretAsync(WriteRequest request)
    {
        if (request.Context.Request.ContentLength is null or 0)
        {
            return "";
        }

        return (await request.ReadBodyAsync(ACLBootstrapRequest.Form)).Succeeded(out var body, out var error)
            ? body.BootstrapSecret
            : AclErrors.UnreadableBootstrap(error.Text);
    }

    private async ValueTask<Response> ListAsync(ReadRequest request)
    {
        if (!request.RequireAcl(out var error) || !request.Authorize(Permission.Management, out error))
        {
            return error;
        }

        return await acls.Tokens.ListAsync(request.Prefix, request.Filter, request.List, request.Options, request.Aborted);
    }

    /// <summary>Nomad: this endpoint works even if ACLs are disabled.</summary>
    private async ValueTask<Response> FindSelfAsync(ReadRequest request) =>
        request.Identify(out var caller, out var error)
            ? Found(await acls.Tokens.FindSelfAsync(caller, request.Options, request.Aborted))
            : error;

    private static Outcome<string> ReadAccessor(HttpContext context) =>
        RouteId.Of(context) is { Length: > 0 } accessor ? accessor : AclErrors.MissingAccessor;

    private async ValueTask<Response> FindAsync(ReadRequest request, string accessor)
    {
        if (!request.RequireAcl(out var error)
            || !request.Identify(out var caller, out error)
            || !(await acls.Tokens.FindAsync(caller, accessor, request.Options, request.Aborted)).Succeeded(out var found, out error))
        {
            return error;
        }

        return Found(found);
    }

    /// <summary>Creates or changes a token.</summary>
    /// <param name="accessor">The accessor ID in the path, which must match the one in the body. It is null if the path has none.</param>
    private async ValueTask<Response> UpsertAsync(WriteRequest request, string? accessor)
    {
        if (accessor is { Length: 0 })
        {
            return AclErrors.MissingAccessor;
        }

        if (!(await request.ReadBodyAsync(ACLTokenRequest.Form)).Succeeded(out var body, out var error)
            || !AclTokenRules.Read(body).Succeeded(out var token, out error))
        {
            return error;
        }

        if (accessor is not null && accessor != token.AccessorID)
        {
            return AclErrors.AccessorMismatch;
        }

        return request.RequireAcl(out error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Written(await acls.TokenWrites.UpsertAsync(token))
            : error;
    }

    private async ValueTask<Response> DeleteAsync(WriteRequest request)
    {
        if (request.Id.Length == 0)
        {
            return AclErrors.MissingAccessor;
        }

        return request.RequireAcl(out var error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await acls.TokenWrites.DeleteAsync(request.Id))
            : error;
    }

    private async ValueTask<Response> CreateOneTimeAsync(WriteRequest request)
    {
        if (!request.RequireAcl(out var error))
        {
            return error;
        }

        if (request.Token.Length == 0)
        {
            return AclLoginErrors.MissingSecret;
        }

        if (!request.Authenticate(out var caller, out error))
        {
            return error;
        }

        if (caller.Token is not { } token)
        {
            return AclErrors.PermissionDenied;
        }

        var created = new CreatedOneTimeToken(await acls.OneTimeTokens.CreateAsync(token));
        return Response.Written(created.Token.ModifyIndex, WireBytes.Of(created));
    }

    /// <summary>Nomad: the one-time token authenticates the caller, so no other token is checked.</summary>
    private async ValueTask<Response> ExchangeAsync(WriteRequest request)
    {
        if (!(await request.ReadBodyAsync(OneTimeTokenExchangeRequest.Form)).Succeeded(out var body, out var error)
            || !request.RequireAcl(out error)
            || !request.ValidateRegion(out error))
        {
            return error;
        }

        return Response.Written(await acls.OneTimeTokens.ExchangeAsync(body.OneTimeSecretID), static exchanged => exchanged.Index);
    }

    /// <summary>Nomad: a whole token writes its own JSON.</summary>
    private static Response Found(RowResult token) => Response.Find(token.Index, token.Body, AclErrors.TokenNotFound).NeverPretty();

    private static Response Written(Outcome<ACLToken> token) =>
        Response.Written(token, static written => written.ModifyIndex).NeverPretty();
}

/// <summary>The body of PUT /v1/acl/bootstrap, which is optional.</summary>
internal sealed class ACLBootstrapRequest
{
    public static readonly GoObject<ACLBootstrapRequest> Form = new GoObject<ACLBootstrapRequest>("structs.ACLTokenBootstrapRequest")
        .String("BootstrapSecret", (r, v) => r.BootstrapSecret = v);

    /// <summary>Gets or sets the secret of the new token. If it is empty, the secret is generated.</summary>
    public string BootstrapSecret { get; set; } = "";
}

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
            + "contains the index of the latest bootstrap.",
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
        Body = Body,
        Responses = [.. WriteResponses, CommonDocs.Error("The body contains another AccessorID", AclErrors.AccessorMismatch)],
    };

    public static readonly EndpointDoc CreateOneTime = new("Create a one-time token")
    {
        Description = "The one-time token can be exchanged for the caller's token once, within 10 minutes.",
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
        Description = "Without a token, or if ACLs are disabled, the response is a placeholder token.",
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
        new Example(
            """{"Name": "ci", "Type": "client", "Policies": ["readonly"], "Roles": [{"Name": "ops"}], "ExpirationTTL": "1h"}""",
            typeof(ACLTokenRequest)));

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
