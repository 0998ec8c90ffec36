using System.Text.Json.Serialization;

namespace NomadNodes.Model;

/// <summary>A stored client node. Its JSON has no secret, an additional member Drain, and its members in alphabetical order.</summary>
[NomadRecord("structs.Node", AlphabeticalJson = true)]
[ReadElsewhere("Address", "Version", "Drain", "ExtraAttributes", "Fill")]
internal sealed partial record Node
{
    public string ID { get; init => field = value ?? ""; } = "";

    public string SecretID { get; init => field = value ?? ""; } = "";

    /// <summary>JSON never contains the secret.</summary>
    [JsonOnly("SecretID")] internal static string HiddenSecretID => "";

    public string Datacenter { get; init => field = value ?? ""; } = "";

    public string Name { get; init => field = value ?? ""; } = "";

    public string CgroupParent { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the address of the client's HTTP API as <c>host:port</c>.</summary>
    public string HTTPAddr { get; init => field = value ?? ""; } = "";

    public bool TLSEnabled { get; init; }

    public IReadOnlyDictionary<string, string>? Attributes { get; init; }

    public NodeResources? NodeResources { get; init; }

    [SharedWhenLoaded] public NodeReservedResources? ReservedResources { get; init; }

    /// <summary>Gets the older form of <see cref="NodeResources"/>, or null if the agent did not send it.</summary>
    [Until(ApiVersion.V1_9), JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Resources? Resources { get; init; }

    /// <summary>Gets the older form of <see cref="ReservedResources"/>, or null if the agent did not send it.</summary>
    [Until(ApiVersion.V1_9), JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Resources? Reserved { get; init; }

    public IReadOnlyDictionary<string, string>? Links { get; init; }

    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <summary>
    /// Gets the metadata that was set at run time. Null removes a key. It is stored, but is not part of responses. Where
    /// <see cref="Meta"/> differs from it, the client has accepted a change and has not sent it yet.
    /// </summary>
    [HoldsNulls]
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal Dictionary<string, string?>? DynamicMeta { get; init; }

    /// <summary>Gets the values of the configuration that <see cref="DynamicMeta"/> hides. They are not part of responses.</summary>
    [JsonInclude, JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyDictionary<string, string>? HiddenMeta { get; init; }

    public string NodeClass { get; init => field = value ?? ""; } = "";

    public string NodePool { get; init => field = value ?? ""; } = "";

    public string ComputedClass { get; init => field = value ?? ""; } = "";

    public DrainStrategy? DrainStrategy { get; init; }

    [JsonOnly] internal bool Drain => DrainStrategy is not null;

    [JsonConverter(typeof(StatusConverter))]
    public string SchedulingEligibility { get; init => field = value ?? ""; } = "";

    [JsonConverter(typeof(StatusConverter))]
    public string Status { get; init => field = value ?? ""; } = "";

    public string StatusDescription { get; init => field = value ?? ""; } = "";

    /// <summary>The time in Unix seconds. Changes of the eligibility, drains and registrations also change it.</summary>
    [GoType("int64")] public long StatusUpdatedAt { get; init; }

    /// <summary>Gets the events, oldest first. There are at most ten (<see cref="NodeEvents"/>).</summary>
    public IReadOnlyList<NodeEvent>? Events { get; init; }

    [SharedWhenLoaded] public IReadOnlyDictionary<string, DriverInfo>? Drivers { get; init; }

    public IReadOnlyDictionary<string, CSIInfo>? CSIControllerPlugins { get; init; }

    public IReadOnlyDictionary<string, CSIInfo>? CSINodePlugins { get; init; }

    public IReadOnlyDictionary<string, HostVolume>? HostVolumes { get; init; }

    [Since(ApiVersion.V1_11)] public bool GCVolumesOnNodeGC { get; init; }

    public IReadOnlyDictionary<string, HostNetwork>? HostNetworks { get; init; }

    public DrainMetadata? LastDrain { get; init; }

    /// <summary>Gets the maximum number of allocations, or 0 for no limit.</summary>
    [Since(ApiVersion.V1_11)] public long NodeMaxAllocs { get; init; }

    public ulong LastMissedHeartbeatIndex { get; init; }

    public ulong LastAllocUpdateIndex { get; init; }

    [Since(ApiVersion.V1_11)] public string IdentitySigningKeyID { get; init => field = value ?? ""; } = "";

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }
}

[NomadRecord("structs.DriverInfo")]
internal sealed partial record DriverInfo
{
    public IReadOnlyDictionary<string, string>? Attributes { get; init; }

    public bool Detected { get; init; }

    public bool Healthy { get; init; }

    public string HealthDescription { get; init => field = value ?? ""; } = "";

    public Timestamp UpdateTime { get; init; }
}

[NomadRecord("structs.ClientHostVolumeConfig")]
internal sealed partial record HostVolume
{
    public string Name { get; init => field = value ?? ""; } = "";

    public string Path { get; init => field = value ?? ""; } = "";

    public bool ReadOnly { get; init; }

    /// <summary>Gets the ID. It is empty for a volume in the client's configuration.</summary>
    [Since(ApiVersion.V1_11)] public string ID { get; init => field = value ?? ""; } = "";
}

[NomadRecord("structs.ClientHostNetworkConfig")]
internal sealed partial record HostNetwork
{
    /// <summary>The host network of a port that names none.</summary>
    internal const string Default = "default";

    public string Name { get; init => field = value ?? ""; } = "";

    public string CIDR { get; init => field = value ?? ""; } = "";

    public string Interface { get; init => field = value ?? ""; } = "";

    /// <summary>Gets ports and port ranges, such as <c>22,80-90</c>.</summary>
    public string ReservedPorts { get; init => field = value ?? ""; } = "";
}

/// <summary>The values of a node's Status.</summary>
internal static class NodeStatus
{
    public const string Initializing = "initializing";
    public const string Ready = "ready";
    public const string Down = "down";
    public const string Disconnected = "disconnected";

    public static readonly IReadOnlyList<string> All = [Initializing, Ready, Down, Disconnected];

    public static bool IsValid(string status) => All.Contains(status);
}

/// <summary>The values of a node's SchedulingEligibility.</summary>
internal static class NodeEligibility
{
    public const string Eligible = "eligible";
    public const string Ineligible = "ineligible";

    public static bool IsValid(string eligibility) => eligibility is Eligible or Ineligible;
}
