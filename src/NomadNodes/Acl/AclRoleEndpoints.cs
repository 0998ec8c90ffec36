using Microsoft.AspNetCore.Http;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Acl;

/// <summary>The endpoints of roles. See https://developer.hashicorp.com/nomad/api-docs/acl/roles.</summary>
internal sealed class AclRoleEndpoints(AclReads acls, AclRoleWrites writes)
{
    // Nomad: /v1/acl/role/name/x is the role with the name x, and /v1/acl/role/name is the role with the ID "name".
    private const string ByName = "name/";

    public void Map(EndpointMap map)
    {
        map.Read("/v1/acl/roles", ListAsync, () => AclRoleDocs.List);
        map.Write("/v1/acl/role", request => UpsertAsync(request, null), () => AclRoleDocs.Create);
        map.Read("/v1/acl/role/{id}", ReadPath, FindAsync, () => AclRoleDocs.Find);
        map.Write("/v1/acl/role/{id}", request => UpsertAsync(request, request.Id), () => AclRoleDocs.Update);
        map.Delete("/v1/acl/role/{id}", DeleteAsync, () => AclRoleDocs.Delete);
    }

    private async ValueTask<Response> ListAsync(ReadRequest request)
    {
        if (!request.RequireAcl(out var error) || !request.Authenticate(out var caller, out error))
        {
            return error;
        }

        return caller.Token is null ? AclErrors.NoToken : await acls.RolesAsync(caller, request.Prefix, request.Options, request.Aborted);
    }

    private static Outcome<string> ReadPath(HttpContext context)
    {
        var path = RouteId.Of(context);
        return Validate(path) is { } error ? error : path;
    }

    private async ValueTask<Response> FindAsync(ReadRequest request, string path)
    {
        if (!request.RequireAcl(out var error) || !request.Authenticate(out var caller, out error))
        {
            return error;
        }

        var role = path.StartsWith(ByName, StringComparison.Ordinal)
            ? await acls.FindRoleByNameAsync(caller, path[ByName.Length..], request.Options, request.Aborted)
            : await acls.FindRoleAsync(caller, path, request.Options, request.Aborted);
        return Response.Find(role, AclErrors.RoleNotFound);
    }

    /// <summary>Creates or replaces a role.</summary>
    /// <param name="id">The ID in the path, which must match the ID in the body. It is null if the path has no ID.</param>
    private async ValueTask<Response> UpsertAsync(WriteRequest request, string? id)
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
            ? Response.Written(await writes.UpsertAsync(body.ToRole()), static role => role.ModifyIndex)
            : error;
    }

    private async ValueTask<Response> DeleteAsync(WriteRequest request)
    {
        if (ValidateWrite(request.Id) is { } pathError)
        {
            return pathError;
        }

        return request.RequireAcl(out var error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.DeleteAsync(request.Id))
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

/// <summary>The API document of the endpoints of roles.</summary>
internal static class AclRoleDocs
{
    private static Example Role => new(
        """{"ID":"7e765a82-445d-d3ac-ac0a-2e975001740d","Name":"ops","Description":"","Policies":[{"Name":"readonly"}],"Hash":"/kcgCQW58BPflncmZ5gmdqzVRxn6I4X5dwQsY+J2bI4=","CreateIndex":13,"ModifyIndex":13}""",
        typeof(ACLRole));

    public static readonly EndpointDoc List = new("List roles")
    {
        Description = "The roles, ordered by ID. A management token can read all roles, and other tokens only their own.",
        Parameters = [ParameterDoc.Text("prefix", "The beginning of the role ID.", "7e76")],
        Responses = [ResponseDoc.Read("The roles.", Role.AsList()), CommonDocs.Error("ACLs are disabled", AclErrors.Disabled)],
    };

    public static readonly EndpointDoc Find = new("Read a role")
    {
        Description = "With `name/ops` in place of the ID, the role with the name ops is returned. "
            + "The caller must have the role or a management token.",
        Parameters = [Id],
        Responses =
        [
            ResponseDoc.Read("The role.", Role),
            CommonDocs.Error("The role does not exist", AclErrors.RoleNotFound) with { Headers = HeaderDoc.ReadMeta },
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
    };

    public static readonly EndpointDoc Create = new("Create a role")
    {
        Description = "If the body contains the ID of an existing role, the role is replaced. The request requires a management token.",
        Body = Body,
        Responses = WriteResponses,
    };

    public static readonly EndpointDoc Update = new("Replace a role")
    {
        Description = "The ID in the body must match the path. The request requires a management token.",
        Parameters = [Id],
        Body = Body,
        Responses = [.. WriteResponses, CommonDocs.Error("The body contains another ID", AclErrors.RoleMismatch)],
    };

    public static readonly EndpointDoc Delete = new("Delete a role")
    {
        AcceptsAnyRegion = true,
        Description = "Tokens with the role lose its permissions. The request requires a management token.",
        Parameters = [Id],
        Responses =
        [
            ResponseDoc.WrittenEmpty("Done."),
            CommonDocs.Error("The role does not exist", AclErrors.RoleNotFoundByDelete),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
    };

    private static ParameterDoc Id => ParameterDoc.Path("id", "The ID of the role.", "7e765a82-445d-d3ac-ac0a-2e975001740d");

    private static BodyDoc Body => new(
        "The policies must exist. Duplicates are ignored.",
        new Example("""{"Name": "ops", "Description": "Operators", "Policies": [{"Name": "readonly"}]}""", typeof(ACLRoleRequest)));

    private static IReadOnlyList<ResponseDoc> WriteResponses =>
    [
        ResponseDoc.Written("The role.", Role),
        CommonDocs.Error("The role is not valid", AclErrors.Invalid("role", ["at least one policy should be specified"])),
        CommonDocs.Error("The role does not exist", AclErrors.CannotFindRole("7e765a82-445d-d3ac-ac0a-2e975001740d")),
        CommonDocs.Error("The policy does not exist", AclErrors.CannotFindPolicy("ghost")),
        CommonDocs.Error("Another role has the name", AclErrors.RoleExists("ops")),
        CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        .. CommonDocs.BodyErrors,
    ];
}
