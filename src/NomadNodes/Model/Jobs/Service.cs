namespace NomadNodes.Model;

/// <summary>A service that a group or a task offers.</summary>
[RequestType("api.Service")]
[NomadRecord("structs.Service")]
[ReadElsewhere("CheckRestart")]
internal sealed partial record Service
{
    internal const string Consul = "consul";
    internal const string Nomad = "nomad";

    public string Name { get; init => field = value ?? ""; } = "";

    /// <summary>Gets the name of the task to which a service of a group belongs, or an empty string.</summary>
    public string TaskName { get; init => field = value ?? ""; } = "";

    /// <summary>The label of a port, or a number.</summary>
    public string PortLabel { get; init => field = value ?? ""; } = "";

    public string AddressMode { get; init => field = value ?? ""; } = "";

    public string Address { get; init => field = value ?? ""; } = "";

    public bool EnableTagOverride { get; init; }

    public IReadOnlyList<string>? Tags { get; init; }

    public IReadOnlyList<string>? CanaryTags { get; init; }

    public IReadOnlyList<ServiceCheck>? Checks { get; init; }

    [GoType("structs.ConsulConnect")] public AnyValue? Connect { get; init; }

    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    public IReadOnlyDictionary<string, string>? CanaryMeta { get; init; }

    [GoType("structs.ServiceWeights")] public AnyValue? Weights { get; init; }

    public IReadOnlyDictionary<string, string>? TaggedAddresses { get; init; }

    public string Namespace { get; init => field = value ?? ""; } = "";

    public string OnUpdate { get; init => field = value ?? ""; } = "";

    public string Provider { get; init => field = value ?? ""; } = "";

    public string Cluster { get; init => field = value ?? ""; } = "";

    public WorkloadIdentity? Identity { get; init; }

    public string Kind { get; init => field = value ?? ""; } = "";
}

/// <summary>Adds the member that a service has only in requests.</summary>
internal sealed partial class ServiceRequest
{
    static ServiceRequest() =>
        Form.Member("CheckRestart", GoKinds.StoredObject("api.CheckRestart"), r => r.CheckRestart, (r, v) => r.CheckRestart = v);

    /// <summary>Gets the defaults for the checks of the service, which store them.</summary>
    public Dictionary<string, object?>? CheckRestart { get; private set; }
}

/// <summary>A health check of a service.</summary>
[RequestType("api.ServiceCheck")]
[NomadRecord("structs.ServiceCheck")]
internal sealed partial record ServiceCheck
{
    public string Name { get; init => field = value ?? ""; } = "";

    public string Type { get; init => field = value ?? ""; } = "";

    public string Command { get; init => field = value ?? ""; } = "";

    public IReadOnlyList<string>? Args { get; init; }

    public string Path { get; init => field = value ?? ""; } = "";

    public string Protocol { get; init => field = value ?? ""; } = "";

    public string PortLabel { get; init => field = value ?? ""; } = "";

    public bool Expose { get; init; }

    public string AddressMode { get; init => field = value ?? ""; } = "";

    /// <summary>The value is in nanoseconds.</summary>
    [GoType("time.Duration")] public long Interval { get; init; }

    /// <summary>The value is in nanoseconds.</summary>
    [GoType("time.Duration")] public long Timeout { get; init; }

    public string InitialStatus { get; init => field = value ?? ""; } = "";

    public string Notes { get; init => field = value ?? ""; } = "";

    public string TLSServerName { get; init => field = value ?? ""; } = "";

    public bool TLSSkipVerify { get; init; }

    public string Method { get; init => field = value ?? ""; } = "";

    [GoType("map[string][]string")] public AnyValue? Header { get; init; }

    [GoType("structs.CheckRestart")] public AnyValue? CheckRestart { get; init; }

    public string GRPCService { get; init => field = value ?? ""; } = "";

    public bool GRPCUseTLS { get; init; }

    public string TaskName { get; init => field = value ?? ""; } = "";

    public long SuccessBeforePassing { get; init; }

    public long FailuresBeforeCritical { get; init; }

    public long FailuresBeforeWarning { get; init; }

    public string Body { get; init => field = value ?? ""; } = "";

    public string OnUpdate { get; init => field = value ?? ""; } = "";
}
