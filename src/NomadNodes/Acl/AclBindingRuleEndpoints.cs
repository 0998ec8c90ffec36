using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Http;
using NomadNodes.Model;
using static NomadNodes.Http.NomadMethods;

namespace NomadNodes.Acl;

/// <summary>The endpoints of binding rules. See https://developer.hashicorp.com/nomad/api-docs/acl/binding-rules.</summary>
internal static class AclBindingRuleEndpoints
{
    public static void MapAclBindingRules(this RouteGroupBuilder v1)
    {
        var group = v1.MapGroup("").WithTags("ACL binding rules");
        group.MapGet("/acl/binding-rules", ListAsync).Describe(() => AclBindingRuleDocs.List);
        group.MapMethods(
                "/acl/binding-rule",
                PutOrPost,
                (WriteRequest request, AclBindingRuleWriteService writes) => UpsertAsync(request, null, writes))
            .Describe(() => AclBindingRuleDocs.Create);
        group.MapGet("/acl/binding-rule/{id}", FindAsync).Describe(() => AclBindingRuleDocs.Find);
        group.MapMethods(
                "/acl/binding-rule/{id}",
                PutOrPost,
                (string id, WriteRequest request, AclBindingRuleWriteService writes) => UpsertAsync(request, id, writes))
            .Describe(() => AclBindingRuleDocs.Update);
        group.MapDelete("/acl/binding-rule/{id}", DeleteAsync).Describe(() => AclBindingRuleDocs.Delete);
    }

    private static async Task<Response> ListAsync(ReadRequest request, AclReadService acls) =>
        request.RequireAcl(out var error) && request.Authorize(Permission.Management, out error)
            ? await acls.BindingRulesAsync(request.Options, request.Aborted)
            : error;

    private static async Task<Response> FindAsync(string id, UncheckedReadRequest request, AclReadService acls)
    {
        if ((id.Length == 0 ? AclLoginErrors.MissingRuleId : request.ParameterError) is { } invalid)
        {
            return invalid;
        }

        return request.RequireAcl(out var error) && request.Authorize(Permission.Management, out error)
            ? Response.Find(await acls.FindBindingRuleAsync(id, request.Options, request.Aborted), AclLoginErrors.RuleNotFound)
            : error;
    }

    /// <summary>Creates or replaces a binding rule.</summary>
    /// <param name="id">The ID in the path, which must match the ID in the body. It is null if the path has no ID.</param>
    private static async Task<Response> UpsertAsync(WriteRequest request, string? id, AclBindingRuleWriteService writes)
    {
        if (id is { Length: 0 })
        {
            return AclLoginErrors.MissingRuleId;
        }

        if (!(await request.ReadBodyAsync(ACLBindingRuleRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (id is not null && id != body.ID)
        {
            return AclLoginErrors.RuleMismatch;
        }

        return request.RequireAcl(out error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.UpsertAsync(body.ToRule()), static written => written.Index)
            : error;
    }

    private static async Task<Response> DeleteAsync(string id, WriteRequest request, AclBindingRuleWriteService writes)
    {
        if (id.Length == 0)
        {
            return AclLoginErrors.MissingRuleId;
        }

        return request.RequireAcl(out var error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.DeleteAsync(id))
            : error;
    }
}
