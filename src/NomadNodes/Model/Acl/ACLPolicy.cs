namespace NomadNodes.Model;

/// <summary>An ACL policy, which grants permissions.</summary>
[NomadRecord("structs.ACLPolicy")]
[RequestType("structs.ACLPolicy")]
internal sealed partial record ACLPolicy
{
    /// <summary>The name of the policy for requests without a token.</summary>
    internal const string Anonymous = "anonymous";

    public string Name { get; init => field = value ?? ""; } = "";

    public string Description { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the rules as HCL or JSON. Empty rules grant no permissions.</summary>
    public string Rules { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the parsed rules. Nomad: only the endpoint that returns a single policy includes them.</summary>
    [JsonOnly] internal IWireForm? RulesJSON { get; init; }

    /// <summary>Gets the job for whose workloads the policy is, or null.</summary>
    public JobACL? JobACL { get; init; }

    [IgnoredInRequest] public byte[]? Hash { get; init; }

    [IgnoredInRequest] public ulong CreateIndex { get; init; }

    [IgnoredInRequest] public ulong ModifyIndex { get; init; }

    internal static void WriteStub(GoWriter w, ACLPolicy policy) => new ACLPolicyStub(policy).WriteTo(w);
}

/// <summary>A policy in lists, without its rules.</summary>
[NomadStub]
internal readonly partial struct ACLPolicyStub(ACLPolicy policy)
{
    public string Name => policy.Name;

    public string Description => policy.Description;

    public JobACL? JobACL => policy.JobACL;

    public byte[]? Hash => policy.Hash;

    public ulong CreateIndex => policy.CreateIndex;

    public ulong ModifyIndex => policy.ModifyIndex;
}

/// <summary>The body of PUT /v1/acl/policy/:name.</summary>
internal sealed partial class ACLPolicyRequest
{
    public ACLPolicy ToPolicy() => Over(new() { JobACL = JobACL?.Over(new()) });
}
