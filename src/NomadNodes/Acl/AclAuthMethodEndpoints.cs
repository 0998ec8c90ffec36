using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Acl;

/// <summary>The endpoints of auth methods. See https://developer.hashicorp.com/nomad/api-docs/acl/auth-methods.</summary>
internal static class AclAuthMethodEndpoints
{
    public static void MapAclAuthMethods(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("ACL auth methods");
        group.MapGet("/acl/auth-methods", ListAsync).Describe(() => AclAuthMethodDocs.List);
        group.MapMethods(
                "/acl/auth-method",
                PutOrPost,
                (WriteRequest request, AclAuthMethodWriteService writes) => UpsertAsync(request, null, writes))
            .Describe(() => AclAuthMethodDocs.Create);
        group.MapGet("/acl/auth-method/{id}", FindAsync).Describe(() => AclAuthMethodDocs.Find);
        group.MapMethods(
                "/acl/auth-method/{id}",
                PutOrPost,
                (string id, WriteRequest request, AclAuthMethodWriteService writes) => UpsertAsync(request, id, writes))
            .Describe(() => AclAuthMethodDocs.Update);
        group.MapDelete("/acl/auth-method/{id}", DeleteAsync).Describe(() => AclAuthMethodDocs.Delete);
    }

    /// <summary>Nomad: login pages need the list, so every token is accepted, even an unknown one.</summary>
    private static async Task<Response> ListAsync(ReadRequest request, AclReadService acls) =>
        request.RequireAcl(out var error) && request.ValidateRegion(out error)
            ? await acls.AuthMethodsAsync(request.Options, request.Aborted)
            : error;

    private static async Task<Response> FindAsync(string id, UncheckedReadRequest request, AclReadService acls)
    {
        if ((id.Length == 0 ? AclLoginErrors.MissingMethodName : request.ParameterError) is { } invalid)
        {
            return invalid;
        }

        return request.RequireAcl(out var error) && request.Authorize(Permission.Management, out error)
            ? Response.Find(await acls.FindAuthMethodAsync(id, request.Options, request.Aborted), AclLoginErrors.MethodNotFound)
            : error;
    }

    /// <summary>Creates or replaces an auth method.</summary>
    /// <param name="name">The name in the path, which must match the name in the body. It is null if the path has no name.</param>
    private static async Task<Response> UpsertAsync(WriteRequest request, string? name, AclAuthMethodWriteService writes)
    {
        if (name is { Length: 0 })
        {
            return AclLoginErrors.MissingMethodName;
        }

        if (!(await request.ReadBodyAsync(ACLAuthMethodRequest.Form)).Succeeded(out var body, out var error)
            || !AclAuthMethodRules.Read(body).Succeeded(out var method, out error))
        {
            return error;
        }

        if (name is not null && name != method.Name)
        {
            return AclLoginErrors.MethodMismatch;
        }

        return request.RequireAcl(out error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.UpsertAsync(method), static written => written.Index)
            : error;
    }

    private static async Task<Response> DeleteAsync(string id, WriteRequest request, AclAuthMethodWriteService writes)
    {
        if (id.Length == 0)
        {
            return AclLoginErrors.MissingMethodName;
        }

        return request.RequireAcl(out var error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.DeleteAsync(id))
            : error;
    }
}
