using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Acl;

/// <summary>The endpoints of roles. See https://developer.hashicorp.com/nomad/api-docs/acl/roles.</summary>
internal static class AclRoleEndpoints
{
    // Nomad: /v1/acl/role/name/x is the role with the name x, and /v1/acl/role/name is the role with the ID "name".
    private const string ByName = "name/";

    public static void MapAclRoles(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("ACL roles");
        group.MapGet("/acl/roles", ListAsync).Describe(() => AclRoleDocs.List);
        group.MapMethods("/acl/role", PutOrPost, (WriteRequest request, AclRoleWriteService writes) => UpsertAsync(request, null, writes))
            .Describe(() => AclRoleDocs.Create);
        group.MapGet("/acl/role/{id}", FindAsync).Describe(() => AclRoleDocs.Find);
        group.MapMethods(
                "/acl/role/{id}",
                PutOrPost,
                (string id, WriteRequest request, AclRoleWriteService writes) => UpsertAsync(request, id, writes))
            .Describe(() => AclRoleDocs.Update);
        group.MapDelete("/acl/role/{id}", DeleteAsync).Describe(() => AclRoleDocs.Delete);
    }

    private static async Task<Response> ListAsync(ReadRequest request, AclReadService acls)
    {
        if (!request.RequireAcl(out var error) || !request.Authenticate(out var caller, out error))
        {
            return error;
        }

        return caller.Token is null ? AclErrors.NoToken : await acls.RolesAsync(caller, request.Prefix, request.Options, request.Aborted);
    }

    private static async Task<Response> FindAsync(string id, UncheckedReadRequest request, AclReadService acls)
    {
        if ((Validate(id) ?? request.ParameterError) is { } invalid)
        {
            return invalid;
        }

        if (!request.RequireAcl(out var error) || !request.Authenticate(out var caller, out error))
        {
            return error;
        }

        var role = id.StartsWith(ByName, StringComparison.Ordinal)
            ? await acls.FindRoleByNameAsync(caller, id[ByName.Length..], request.Options, request.Aborted)
            : await acls.FindRoleAsync(caller, id, request.Options, request.Aborted);
        return Response.Find(role, AclErrors.RoleNotFound);
    }

    /// <summary>Creates or replaces a role.</summary>
    /// <param name="id">The ID in the path, which must match the ID in the body. It is null if the path has no ID.</param>
    private static async Task<Response> UpsertAsync(WriteRequest request, string? id, AclRoleWriteService writes)
    {
        if (id is not null && ValidateWrite(id) is { } pathError)
        {
            return pathError;
        }

        if (!(await request.ReadBodyAsync(ACLRoleRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (id is not null && id != body.ID)
        {
            return AclErrors.RoleMismatch;
        }

        return request.RequireAcl(out error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.UpsertAsync(body.ToRole()), static written => written.Index)
            : error;
    }

    private static async Task<Response> DeleteAsync(string id, WriteRequest request, AclRoleWriteService writes)
    {
        if (ValidateWrite(id) is { } pathError)
        {
            return pathError;
        }

        return request.RequireAcl(out var error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.DeleteAsync(id))
            : error;
    }

    private static ApiError? Validate(string path)
    {
        if (path.Length == 0)
        {
            return AclErrors.MissingRoleId;
        }

        if (path == ByName)
        {
            return AclErrors.MissingRoleName;
        }

        var rest = path.StartsWith(ByName, StringComparison.Ordinal) ? path[ByName.Length..] : path;
        return rest.Contains('/') ? AclErrors.InvalidUri : null;
    }

    /// <summary>Nomad: a role can only be written by its ID.</summary>
    private static ApiError? ValidateWrite(string path) =>
        path.StartsWith(ByName, StringComparison.Ordinal) ? RequestErrors.InvalidMethod : Validate(path);
}
