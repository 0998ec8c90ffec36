using NomadNodes.Authentication;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Acl;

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
        Body = Body with
        {
            Example = new Example(
                $$"""{"ID": "{{Id.Example}}", "Name": "operators", "Policies": [{"Name": "readonly"}]}""", typeof(ACLRoleRequest)),
        },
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
