namespace NomadNodes.Model;

/// <summary>A role, which combines policies for tokens.</summary>
[NomadRecord("structs.ACLRole")]
[RequestType("structs.ACLRole")]
internal sealed partial record ACLRole
{
    public string ID { get; init => field = value ?? ""; } = "";

    public string Name { get; init => field = value ?? ""; } = "";

    public string Description { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the policies, some of which can have been deleted.</summary>
    public IReadOnlyList<ACLRolePolicyLink>? Policies { get; init; }

    [IgnoredInRequest] public byte[]? Hash { get; init; }

    [IgnoredInRequest] public ulong CreateIndex { get; init; }

    [IgnoredInRequest] public ulong ModifyIndex { get; init; }
}

/// <summary>A policy of a role.</summary>
[NomadRecord("structs.ACLRolePolicyLink")]
[RequestType("structs.ACLRolePolicyLink")]
internal sealed partial record ACLRolePolicyLink
{
    public string Name { get; init => field = value ?? ""; } = "";
}

/// <summary>The body of PUT /v1/acl/role. The ID is empty for a new role.</summary>
internal sealed partial class ACLRoleRequest
{
    /// <summary>Nomad: a duplicate policy is stored once.</summary>
    public ACLRole ToRole() => Over(new() { Policies = [.. (Policies ?? []).Select(link => link?.Over(new()) ?? new()).Distinct()] });
}
