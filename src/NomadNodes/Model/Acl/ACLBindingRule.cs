namespace NomadNodes.Model;

/// <summary>Assigns roles or policies to the users of an auth method.</summary>
[NomadRecord("structs.ACLBindingRule")]
[RequestType("structs.ACLBindingRule")]
internal sealed partial record ACLBindingRule
{
    internal const string ToRole = "role";
    internal const string ToPolicy = "policy";
    internal const string ToManagement = "management";

    public string ID { get; init => field = value ?? ""; } = "";

    public string Description { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the name of the auth method.</summary>
    public string AuthMethod { get; init => field = value ?? ""; } = "";

    /// <summary>Gets a filter for the claims of users. An empty filter matches all users.</summary>
    public string Selector { get; init => field = value ?? ""; } = "";

    public string BindType { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the name of the role or policy. It is empty for management tokens.</summary>
    public string BindName { get; init => field = value ?? ""; } = "";

    [IgnoredInRequest] public byte[]? Hash { get; init; }

    [IgnoredInRequest] public Timestamp CreateTime { get; init; }

    [IgnoredInRequest] public Timestamp ModifyTime { get; init; }

    [IgnoredInRequest] public ulong CreateIndex { get; init; }

    [IgnoredInRequest] public ulong ModifyIndex { get; init; }

    internal static void WriteStub(GoWriter w, ACLBindingRule rule) => new ACLBindingRuleStub(rule).WriteTo(w);
}

/// <summary>A binding rule in lists.</summary>
[NomadStub]
internal readonly partial struct ACLBindingRuleStub(ACLBindingRule rule)
{
    public string ID => rule.ID;

    public string Description => rule.Description;

    public string AuthMethod => rule.AuthMethod;

    public byte[]? Hash => rule.Hash;

    public ulong CreateIndex => rule.CreateIndex;

    public ulong ModifyIndex => rule.ModifyIndex;
}

/// <summary>The body of PUT /v1/acl/binding-rule. The ID is empty for a new rule.</summary>
internal sealed partial class ACLBindingRuleRequest
{
    public ACLBindingRule ToRule() => Over(new());
}
