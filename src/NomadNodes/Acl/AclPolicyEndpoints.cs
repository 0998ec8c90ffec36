using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Authentication;
using NomadNodes.Http;
using NomadNodes.Model;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Acl;

/// <summary>The endpoints of policies. See https://developer.hashicorp.com/nomad/api-docs/acl/policies.</summary>
internal static class AclPolicyEndpoints
{
    private static readonly byte[] Null = "null"u8.ToArray();

    public static void MapAclPolicies(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("ACL policies");
        group.MapGet("/acl/policies", ListAsync).Describe(() => AclPolicyDocs.List);
        group.MapGet("/acl/policy/self", ListOwnAsync).Describe(() => AclPolicyDocs.Self);
        group.MapGet("/acl/policy/{id}", FindAsync).Describe(() => AclPolicyDocs.Find);
        group.MapMethods("/acl/policy/{id}", PutOrPost, UpsertAsync).Describe(() => AclPolicyDocs.Upsert);
        group.MapDelete("/acl/policy/{id}", DeleteAsync).Describe(() => AclPolicyDocs.Delete);
    }

    /// <summary>Nomad: a node has no policies, so the request is rejected.</summary>
    private static async Task<Response> ListAsync(ReadRequest request, AclReadService acls)
    {
        if (!request.RequireAcl(out var error) || !request.Authenticate(out var caller, out error))
        {
            return error;
        }

        return caller.Token is null
            ? AclErrors.PermissionDenied
            : await acls.PoliciesAsync(caller, request.Prefix, request.Options, request.Aborted);
    }

    /// <summary>
    /// Nomad: a token that is not a UUID is rejected after the region check, but before the error for disabled ACLs. An empty list is null.
    /// </summary>
    private static async Task<Response> ListOwnAsync(ReadRequest request, AclReadService acls)
    {
        if (!request.ValidateRegion(out var error))
        {
            return error;
        }

        if (!UuidKey.IsCanonical(request.Token))
        {
            return AclErrors.PermissionDenied;
        }

        if (!request.RequireAcl(out error) || !request.Authenticate(out var caller, out error))
        {
            return error;
        }

        if (caller.Token is null)
        {
            return AclErrors.PermissionDenied;
        }

        var policies = await acls.PoliciesAsync(caller, request.Prefix, request.Options, request.Aborted);
        return policies.Page.Pieces.Count > 0 ? policies : Response.Read(policies.Index, Null);
    }

    private static async Task<Response> FindAsync(string id, UncheckedReadRequest request, AclReadService acls)
    {
        if ((id.Length == 0 ? AclErrors.MissingPolicyName : request.ParameterError) is { } invalid)
        {
            return invalid;
        }

        if (!request.RequireAcl(out var error) || !request.Authenticate(out var caller, out error))
        {
            return error;
        }

        return Response.Find(await acls.FindPolicyAsync(caller, id, request.Options, request.Aborted), AclErrors.PolicyNotFound);
    }

    private static async Task<Response> UpsertAsync(string id, WriteRequest request, AclPolicyWriteService writes)
    {
        if (id.Length == 0)
        {
            return AclErrors.MissingPolicyName;
        }

        if (!(await request.ReadBodyAsync(ACLPolicyRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.Name != id)
        {
            return AclErrors.PolicyMismatch;
        }

        return request.RequireAcl(out error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.UpsertAsync(body.ToPolicy()))
            : error;
    }

    private static async Task<Response> DeleteAsync(string id, WriteRequest request, AclPolicyWriteService writes)
    {
        if (id.Length == 0)
        {
            return AclErrors.MissingPolicyName;
        }

        return request.RequireAcl(out var error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.DeleteAsync(id))
            : error;
    }
}
