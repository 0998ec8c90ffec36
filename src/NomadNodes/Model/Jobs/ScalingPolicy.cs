namespace NomadNodes.Model;

/// <summary>The limits within which an autoscaler can change the count of a group or the resources of a task.</summary>
[RequestType("api.ScalingPolicy")]
[NomadRecord("structs.ScalingPolicy")]
internal sealed partial record ScalingPolicy
{
    internal const string Horizontal = "horizontal";

    public string ID { get; init => field = value ?? ""; } = "";

    public string Type { get; init => field = value ?? ""; } = "";

    /// <summary>Namespace, Job, Group and, for the resources of a task, Task.</summary>
    public IReadOnlyDictionary<string, string>? Target { get; init; }

    [GoType("map[string]interface {}")] public AnyValue? Policy { get; init; }

    [OptionalInRequest][GoType("int64")] public long Min { get; init; }

    [OptionalInRequest][GoType("int64")] public long Max { get; init; }

    [OptionalInRequest] public bool Enabled { get; init; }

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }

    internal string Namespace => TargetOf("Namespace");

    internal string JobID => TargetOf("Job");

    internal string Group => TargetOf("Group");

    internal static void WriteStub(GoWriter w, ScalingPolicy policy) => new ScalingPolicyStub(policy).WriteTo(w);

    private string TargetOf(string name) => Target?.GetValueOrDefault(name) ?? "";
}

/// <summary>A scaling policy in lists.</summary>
[NomadStub]
internal readonly partial struct ScalingPolicyStub(ScalingPolicy policy)
{
    public string ID => policy.ID;

    public bool Enabled => policy.Enabled;

    public string Type => policy.Type;

    public IReadOnlyDictionary<string, string>? Target => policy.Target;

    public ulong CreateIndex => policy.CreateIndex;

    public ulong ModifyIndex => policy.ModifyIndex;
}
