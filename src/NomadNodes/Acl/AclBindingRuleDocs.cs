using NomadNodes.Authentication;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Acl;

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
        Body = Body with
        {
            Example = new Example(
                $$"""{"ID": "{{RuleId}}", "AuthMethod": "ci", "BindType": "policy", "BindName": "readonly"}""",
                typeof(ACLBindingRuleRequest)),
        },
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
