using Microsoft.AspNetCore.Http;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Acl;

/// <summary>The endpoints of policies. See https://developer.hashicorp.com/nomad/api-docs/acl/policies.</summary>
internal sealed class AclPolicyEndpoints(AclReads acls, AclPolicyWrites writes)
{
    private static readonly byte[] Null = "null"u8.ToArray();

    public void Map(EndpointMap map)
    {
        map.Read("/v1/acl/policies", ListAsync, () => AclPolicyDocs.List);
        map.Read("/v1/acl/policy/self", ListOwnAsync, () => AclPolicyDocs.Self);
        map.Read("/v1/acl/policy/{id}", ReadName, FindAsync, () => AclPolicyDocs.Find);
        map.Write("/v1/acl/policy/{id}", UpsertAsync, () => AclPolicyDocs.Upsert);
        map.Delete("/v1/acl/policy/{id}", DeleteAsync, () => AclPolicyDocs.Delete);
    }

    /// <summary>Nomad: a node has no policies, so the request is rejected.</summary>
    private async ValueTask<Response> ListAsync(ReadRequest request)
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
    private async ValueTask<Response> ListOwnAsync(ReadRequest request)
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

    private static Outcome<string> ReadName(HttpContext context) =>
        RouteId.Of(context) is { Length: > 0 } name ? name : AclErrors.MissingPolicyName;

    private async ValueTask<Response> FindAsync(ReadRequest request, string name)
    {
        if (!request.RequireAcl(out var error) || !request.Authenticate(out var caller, out error))
        {
            return error;
        }

        return Response.Find(await acls.FindPolicyAsync(caller, name, request.Options, request.Aborted), AclErrors.PolicyNotFound);
    }

    private async ValueTask<Response> UpsertAsync(WriteRequest request)
    {
        if (request.Id.Length == 0)
        {
            return AclErrors.MissingPolicyName;
        }

        if (!(await request.ReadBodyAsync(ACLPolicyRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.Name != request.Id)
        {
            return AclErrors.PolicyMismatch;
        }

        return request.RequireAcl(out error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.UpsertAsync(body.ToPolicy()))
            : error;
    }

    private async ValueTask<Response> DeleteAsync(WriteRequest request)
    {
        if (request.Id.Length == 0)
        {
            return AclErrors.MissingPolicyName;
        }

        return request.RequireAcl(out var error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.DeleteAsync(request.Id))
            : error;
    }
}

/// <summary>The API document of the endpoints of policies.</summary>
internal static class AclPolicyDocs
{
    private static Example Policy => new(
        """{"Name":"readonly","Description":"","Rules":"node { policy = \"read\" }","RulesJSON":{"Agent":null,"ExtraKeysHCL":null,"HostVolumes":null,"Namespaces":null,"Node":{"Policy":"read"},"NodePools":null,"Operator":null,"Plugin":null,"Quota":null,"Raw":"node { policy = \"read\" }","Sentinel":null},"JobACL":null,"Hash":"TM1tBQfhhoQMpPiWX5usr5mpXRMKOox2GSGYMA/zDJM=","CreateIndex":9,"ModifyIndex":9}""",
        typeof(ACLPolicy));
    private static Example Stub => new(
        """[{"Name":"readonly","Description":"","JobACL":null,"Hash":"TM1tBQfhhoQMpPiWX5usr5mpXRMKOox2GSGYMA/zDJM=","CreateIndex":9,"ModifyIndex":9}]""",
        typeof(ACLPolicyStub),
        "ACLPolicyListStub");

    public static readonly EndpointDoc List = new("List policies")
    {
        Description = "The policies, ordered by name. A management token can read all policies, and other tokens only their own.",
        Parameters = [ParameterDoc.Text("prefix", "The beginning of the policy name.", "read")],
        Responses = [ResponseDoc.Read("The policies.", Stub), CommonDocs.Error("ACLs are disabled", AclErrors.Disabled)],
    };

    public static readonly EndpointDoc Self = new("List the caller's policies")
    {
        Description = "The response is null if the caller has no policies.",
        Responses = [ResponseDoc.Read("The policies.", Stub), CommonDocs.Error("ACLs are disabled", AclErrors.Disabled)],
    };

    public static readonly EndpointDoc Find = new("Read a policy")
    {
        Description = "The policy with its parsed rules. The caller must have the policy or a management token. "
            + "Everyone can read the policy anonymous.",
        Parameters = [Name],
        Responses =
        [
            ResponseDoc.Read("The policy.", Policy),
            CommonDocs.Error("The policy does not exist", AclErrors.PolicyNotFound) with { Headers = HeaderDoc.ReadMeta },
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
    };

    public static readonly EndpointDoc Upsert = new("Create or replace a policy")
    {
        Description = "The Name in the body must match the path. The request requires a management token.",
        Parameters = [Name],
        Body = new BodyDoc(
            "Rules are HCL, or JSON with the same content.",
            new Example(
                """{"Name": "readonly", "Description": "Looks at nodes", "Rules": "node { policy = \"read\" }"}""",
                typeof(ACLPolicyRequest))),
        Responses =
        [
            ResponseDoc.WrittenEmpty("Done."),
            CommonDocs.Error("The body contains another name", AclErrors.PolicyMismatch),
            CommonDocs.Error("The policy is not valid", AclErrors.Invalid("policy", ["failed to parse rules: Invalid node pool name ''"])),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
            .. CommonDocs.BodyErrors,
        ],
    };

    public static readonly EndpointDoc Delete = new("Delete a policy")
    {
        AcceptsAnyRegion = true,
        Description = "If the policy does not exist, the request succeeds, too. It requires a management token.",
        Parameters = [Name],
        Responses = [ResponseDoc.WrittenEmpty("Done."), CommonDocs.Error("ACLs are disabled", AclErrors.Disabled)],
    };

    private static ParameterDoc Name => ParameterDoc.Path("id", "The name of the policy. It is case-sensitive.", "readonly");
}
