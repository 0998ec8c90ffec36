using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.State;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Acl;

/// <summary>The endpoints of tokens. See https://developer.hashicorp.com/nomad/api-docs/acl/tokens.</summary>
internal static class AclTokenEndpoints
{
    public static void MapAclTokens(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("ACL tokens");
        group.MapMethods("/acl/bootstrap", PutOrPost, BootstrapAsync).Describe(() => AclTokenDocs.Bootstrap);
        group.MapGet("/acl/tokens", ListAsync).Describe(() => AclTokenDocs.List);
        group.MapMethods("/acl/token", PutOrPost, (WriteRequest request, AclTokenWriteService writes) => UpsertAsync(request, null, writes))
            .Describe(() => AclTokenDocs.Create);
        group.MapGet("/acl/token/self", FindSelf).Describe(() => AclTokenDocs.Self);
        group.MapMethods("/acl/token/onetime", PutOrPost, CreateOneTimeAsync).Describe(() => AclTokenDocs.CreateOneTime);
        group.MapMethods("/acl/token/onetime/exchange", PutOrPost, ExchangeAsync).Describe(() => AclTokenDocs.Exchange);
        group.MapGet("/acl/token/{id}", FindAsync).Describe(() => AclTokenDocs.Find);
        group.MapMethods(
                "/acl/token/{id}",
                PutOrPost,
                (string id, WriteRequest request, AclTokenWriteService writes) => UpsertAsync(request, id, writes))
            .Describe(() => AclTokenDocs.Update);
        group.MapDelete("/acl/token/{id}", DeleteAsync).Describe(() => AclTokenDocs.Delete);
    }

    private static async Task<Response> BootstrapAsync(WriteRequest request, AclBootstrap bootstrap)
    {
        if (!(await ReadSecretAsync(request)).Succeeded(out var secret, out var error)
            || !request.RequireAcl(out error)
            || !request.ReachLeader(out error))
        {
            return error;
        }

        return Written(await bootstrap.RunAsync(secret));
    }

    /// <summary>Nomad: the body is optional, but one that comes in chunks must not be empty.</summary>
    private static async ValueTask<Outcome<string>> ReadSecretAsync(WriteRequest request)
    {
        if (request.Context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: false })
        {
            return "";
        }

        return (await request.ReadBodyAsync(ACLBootstrapRequest.Form)).Succeeded(out var body, out var error)
            ? body.BootstrapSecret
            : AclErrors.UnreadableBootstrap(error.Text);
    }

    private static async Task<Response> ListAsync(ReadRequest request, AclTokenReadService tokens)
    {
        if (!request.RequireAcl(out var error) || !request.Authorize(Permission.Management, out error))
        {
            return error;
        }

        return await tokens.ListAsync(request.Prefix, request.Filter, request.List, request.Options, request.Aborted);
    }

    /// <summary>Nomad: this endpoint works even if ACLs are disabled.</summary>
    private static Response FindSelf(ReadRequest request, AclTokenReadService tokens) =>
        request.Identify(out var caller, out var error) ? Found(tokens.FindSelf(caller)) : error;

    private static async Task<Response> FindAsync(string id, UncheckedReadRequest request, AclTokenReadService tokens)
    {
        if ((id.Length == 0 ? AclErrors.MissingAccessor : request.ParameterError) is { } invalid)
        {
            return invalid;
        }

        if (!request.RequireAcl(out var error)
            || !request.Identify(out var caller, out error)
            || !(await tokens.FindAsync(caller, id, request.Options, request.Aborted)).Succeeded(out var found, out error))
        {
            return error;
        }

        return Found(found);
    }

    /// <summary>Creates or changes a token.</summary>
    /// <param name="accessor">The accessor ID in the path, which must match the one in the body. It is null if the path has none.</param>
    private static async Task<Response> UpsertAsync(WriteRequest request, string? accessor, AclTokenWriteService writes)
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
            ? Written(await writes.UpsertAsync(token))
            : error;
    }

    private static async Task<Response> DeleteAsync(string id, WriteRequest request, AclTokenWriteService writes)
    {
        if (id.Length == 0)
        {
            return AclErrors.MissingAccessor;
        }

        return request.RequireAcl(out var error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.DeleteAsync(id))
            : error;
    }

    private static async Task<Response> CreateOneTimeAsync(WriteRequest request, OneTimeTokens oneTimeTokens)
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

        var created = new CreatedOneTimeToken(await oneTimeTokens.CreateAsync(token));
        return Response.Written(created.Token.ModifyIndex, WireBytes.Of(created));
    }

    /// <summary>Nomad: the one-time token authenticates the caller, so no other token is checked.</summary>
    private static async Task<Response> ExchangeAsync(WriteRequest request, OneTimeTokens oneTimeTokens)
    {
        if (!(await request.ReadBodyAsync(OneTimeTokenExchangeRequest.Form)).Succeeded(out var body, out var error)
            || !request.RequireAcl(out error)
            || !request.ValidateRegion(out error))
        {
            return error;
        }

        return Response.Written(await oneTimeTokens.ExchangeAsync(body.OneTimeSecretID), static exchanged => exchanged.Index);
    }

    /// <summary>Nomad: a whole token writes its own JSON.</summary>
    private static Response Found(RowResult token) => Response.Find(token.Index, token.Body, AclErrors.TokenNotFound).NeverPretty();

    private static Response Written(Outcome<ACLToken> token) =>
        Response.Written(token, static written => written.ModifyIndex).NeverPretty();
}
