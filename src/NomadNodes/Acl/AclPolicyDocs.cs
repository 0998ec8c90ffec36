using NomadNodes.Authentication;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Acl;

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
        Responses =
        [
            ResponseDoc.Read("The policies.", Stub with { CanBeNull = true }),
            CommonDocs.Error("ACLs are disabled", AclErrors.Disabled),
        ],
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
