namespace NomadNodes.Model;

/// <summary>The body of a request to set the health of a deployment's allocations.</summary>
internal sealed class DeploymentAllocHealthRequest
{
    public static readonly GoObject<DeploymentAllocHealthRequest> Form =
        new GoObject<DeploymentAllocHealthRequest>("structs.DeploymentAllocHealthRequest")
            .String("DeploymentID", (r, v) => r.DeploymentID = v)
            .Member(
                "HealthyAllocationIDs", GoKinds.Strings, static r => r.HealthyAllocationIDs, static (r, v) => r.HealthyAllocationIDs = v)
            .Member(
                "UnhealthyAllocationIDs",
                GoKinds.Strings,
                static r => r.UnhealthyAllocationIDs,
                static (r, v) => r.UnhealthyAllocationIDs = v);

    public string DeploymentID { get; set; } = "";

    public List<string>? HealthyAllocationIDs { get; set; }

    public List<string>? UnhealthyAllocationIDs { get; set; }
}
