using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>The secondary indexes of the allocations.</summary>
internal static class AllocIndexes
{
    public static readonly SecondaryIndex<UuidKey, UuidKey, Allocation> ByNode = new(alloc => UuidKey.OfOrNull(alloc.NodeID));

    public static readonly SecondaryIndex<JobKey, UuidKey, Allocation> ByJob = new(alloc => new JobKey(alloc.Namespace, alloc.JobID));

    public static readonly SecondaryIndex<UuidKey, UuidKey, Allocation> ByEval = new(alloc => UuidKey.OfOrNull(alloc.EvalID));

    /// <summary>Gets the order of the list, by CreateIndex and then by ID.</summary>
    public static readonly SecondaryIndex<ulong, UuidKey, Allocation> ByCreation = new(alloc => alloc.CreateIndex);
}

/// <summary>The secondary indexes of the evaluations.</summary>
internal static class EvalIndexes
{
    public static readonly SecondaryIndex<JobKey, UuidKey, Evaluation> ByJob = new(eval => new JobKey(eval.Namespace, eval.JobID));

    /// <summary>Gets the order of the list, by CreateIndex and then by ID.</summary>
    public static readonly SecondaryIndex<ulong, UuidKey, Evaluation> ByCreation = new(eval => eval.CreateIndex);

    /// <summary>Gets only the evaluations that mark copied batch work.</summary>
    public static readonly SecondaryIndex<JobKey, UuidKey, Evaluation> CopiedWorkByJob =
        new(eval => eval.StatusDescription == Evaluation.OfCopiedWork ? new JobKey(eval.Namespace, eval.JobID) : null);
}

/// <summary>The secondary indexes of the deployments.</summary>
internal static class DeploymentIndexes
{
    public static readonly SecondaryIndex<JobKey, UuidKey, Deployment> ByJob =
        new(deployment => new JobKey(deployment.Namespace, deployment.JobID));

    /// <summary>Gets the order of the list, by CreateIndex and then by ID.</summary>
    public static readonly SecondaryIndex<ulong, UuidKey, Deployment> ByCreation = new(deployment => deployment.CreateIndex);
}

/// <summary>The further orders of the scaling policies.</summary>
internal static class ScalingPolicyIndexes
{
    public static readonly SecondaryIndex<JobKey, TextKey, ScalingPolicy> ByJob = new(policy => new JobKey(policy.Namespace, policy.JobID));
}

/// <summary>The further orders of the instances of services.</summary>
internal static class ServiceIndexes
{
    public static readonly SecondaryIndex<JobKey, TextKey, ServiceRegistration> ByJob =
        new(service => new JobKey(service.Namespace, service.JobID));

    /// <summary>By namespace and name of the service.</summary>
    public static readonly SecondaryIndex<JobKey, TextKey, ServiceRegistration> ByName =
        new(service => new JobKey(service.Namespace, service.ServiceName));

    public static readonly SecondaryIndex<UuidKey, TextKey, ServiceRegistration> ByAllocation =
        new(service => UuidKey.OfOrNull(service.AllocID));
}
