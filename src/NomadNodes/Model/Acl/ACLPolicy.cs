namespace NomadNodes.Model;

/// <summary>An ACL policy, which grants permissions.</summary>
internal sealed record ACLPolicy : IWireForm
{
    /// <summary>The name of the policy for requests without a token.</summary>
    internal const string Anonymous = "anonymous";

    public string Name { get; init => field = value ?? ""; } = "";

    public string Description { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the rules as HCL or JSON. Empty rules grant no permissions.</summary>
    public string Rules { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the job for whose workloads the policy is, or null.</summary>
    public JobACL? JobACL { get; init; }

    public byte[]? Hash { get; init; }

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }

    /// <summary>Writes the policy without the parsed rules. Nomad: only the endpoint that returns a single policy includes them.</summary>
    public void WriteTo(GoWriter w) => Write(w, static (w, _) => w.Null());

    /// <param name="writeRules">Writes the parsed rules.</param>
    internal void Write(GoWriter w, Action<GoWriter, string> writeRules)
    {
        w.BeginObject();
        w.Member("Name"u8, Name);
        w.Member("Description"u8, Description);
        w.Member("Rules"u8, Rules);
        w.Name("RulesJSON"u8);
        writeRules(w, Rules);
        WriteRest(w);
    }

    internal static void WriteStub(GoWriter w, ACLPolicy policy) => new ACLPolicyStub(policy).WriteTo(w);

    private void WriteRest(GoWriter w)
    {
        w.Member("JobACL"u8, JobACL);
        w.Member("Hash"u8, Hash);
        w.Member("CreateIndex"u8, CreateIndex);
        w.Member("ModifyIndex"u8, ModifyIndex);
        w.EndObject();
    }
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
