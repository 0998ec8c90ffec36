using Microsoft.AspNetCore.Http;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Acl;

/// <summary>The endpoints of binding rules. See https://developer.hashicorp.com/nomad/api-docs/acl/binding-rules.</summary>
internal sealed class AclBindingRuleEndpoints(AclReads acls, AclBindingRuleWrites writes)
{
    public void Map(EndpointMap map)
    {
        map.Read("/v1/acl/binding-rules", ListAsync, () => AclBindingRuleDocs.List);
        map.Write("/v1/acl/binding-rule", request => UpsertAsync(request, null), () => AclBindingRuleDocs.Create);
        map.Read("/v1/acl/binding-rule/{id}", ReadId, FindAsync, () => AclBindingRuleDocs.Find);
        map.Write("/v1/acl/binding-rule/{id}", request => UpsertAsync(request, request.Id), () => AclBindingRuleDocs.Update);
        map.Delete("/v1/acl/binding-rule/{id}", DeleteAsync, () => AclBindingRuleDocs.Delete);
    }

    private async ValueTask<Response> ListAsync(ReadRequest request) =>
        request.RequireAcl(out var error) && request.Authorize(Permission.Management, out error)
            ? await acls.BindingRulesAsync(request.Options, request.Aborted)
            : error;

    private static Outcome<string> ReadId(HttpContext context) =>
        RouteId.Of(context) is { Length: > 0 } id ? id : AclLoginErrors.MissingRuleId;

    private async ValueTask<Response> FindAsync(ReadRequest request, string id) =>
        request.RequireAcl(out var error) && request.Authorize(Permission.Management, out error)
            ? Response.Find(await acls.FindBindingRuleAsync(id, request.Options, request.Aborted), AclLoginErrors.RuleNotFound)
            : error;

    /// <summary>Creates or replaces a binding rule.</summary>
    /// <param name="id">The ID in the path, which must match the ID in the body. It is null if the path has no ID.</param>
    private async ValueTask<Response> UpsertAsync(WriteRequest request, string? id)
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
            ? Response.Written(await writes.UpsertAsync(body.ToRule()), static written => written.ModifyIndex)
            : error;
    }

    private async ValueTask<Response> DeleteAsync(WriteRequest request)
    {
        if (request.Id.Length == 0)
        {
            return AclLoginErrors.MissingRuleId;
        }

        return request.RequireAcl(out var error) && request.AuthorizeInAuthoritativeRegion(Permission.Management, out error)
            ? Response.Written(await writes.DeleteAsync(request.Id))
            : error;
    }
}

/// <summary>The API document of the endpoints of binding rules.</summary>
internal static class AclBindingRuleDocs
{
    private const string RuleId = "44022272-2872-0b5a-dc98-2935cb070247";

    public static readonly EndpointDoc List = new("List binding rules")
    {
        Description = "The binding rules, ordered by ID. The request requires a management token.",
        Responses =
        [
            ResponseDoc.Read(
                "The binding rules.",
                new Example($$"""[{"ID": "{{RuleId}}", "Description": "", "AuthMethod": "ci", "Hash": "N0jdI+b2i9aAHI6X2EB9tXOPeAiuhXSeKKRx3v56+Tg=", "CreateIndex": 10, "ModifyIndex": 10}]""")),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
    };

    public static readonly EndpointDoc Find = new("Read a binding rule")
    {
        Description = "The request requires a management token.",
        Parameters = [Id],
        Responses =
        [
            ResponseDoc.Read("The binding rule.", Sample),
            CommonDocs.Error("The binding rule does not exist", AclLoginErrors.RuleNotFound) with { Headers = HeaderDoc.ReadMeta },
            CommonDocs.Error("The ID is empty", AclLoginErrors.MissingRuleId),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
    };

    public static readonly EndpointDoc Create = new("Create a binding rule")
    {
        Description = "If the body contains the ID of an existing rule, the rule is replaced. The request requires a management token.",
        Body = Body,
        Responses = WriteResponses,
    };

    public static readonly EndpointDoc Update = new("Replace a binding rule")
    {
        Description = "The ID in the body must match the path. The request requires a management token.",
        Parameters = [Id],
        Body = Body,
        Responses =
        [
            .. WriteResponses,
            CommonDocs.Error("The ID is empty", AclLoginErrors.MissingRuleId),
            CommonDocs.Error("The body contains another ID", AclLoginErrors.RuleMismatch),
        ],
    };

    public static readonly EndpointDoc Delete = new("Delete a binding rule")
    {
        AcceptsAnyRegion = true,
        Description = "The request requires a management token.",
        Parameters = [Id],
        Responses =
        [
            ResponseDoc.WrittenEmpty("The binding rule was deleted."),
            CommonDocs.Error("The binding rule does not exist", AclLoginErrors.RuleNotFoundByDelete),
            CommonDocs.Error("The ID is empty", AclLoginErrors.MissingRuleId),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
    };

    private static Example Sample => new($$"""
        {"ID": "{{RuleId}}", "Description": "", "AuthMethod": "ci", "Selector": "value.team == \"ops\"", "BindType": "role", "BindName": "ops",
        "Hash": "N0jdI+b2i9aAHI6X2EB9tXOPeAiuhXSeKKRx3v56+Tg=", "CreateTime": "2026-01-01T00:00:00Z", "ModifyTime": "2026-01-01T00:00:00Z", "CreateIndex": 10, "ModifyIndex": 10}
        """, typeof(ACLBindingRule));

    private static ParameterDoc Id => ParameterDoc.Path("id", "The ID of the binding rule.", RuleId);

    private static BodyDoc Body => new(
        "The auth method must exist.",
        new Example(
            """{"AuthMethod": "ci", "Selector": "value.team == \"ops\"", "BindType": "role", "BindName": "ops"}""",
            typeof(ACLBindingRuleRequest)));

    private static IReadOnlyList<ResponseDoc> WriteResponses =>
    [
        ResponseDoc.Written("The binding rule.", Sample),
        CommonDocs.Error("The binding rule is not valid", AclErrors.Invalid("binding rule", ["bind name is missing"])),
        CommonDocs.Error("The binding rule does not exist", AclLoginErrors.CannotFindRule(RuleId)),
        CommonDocs.Error("The auth method does not exist", AclLoginErrors.NoSuchMethod("ci")),
        CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        .. CommonDocs.BodyErrors,
    ];
}
