namespace NomadNodes.Model;

/// <summary>The capabilities for namespaces. The names are Nomad's in .NET's spelling: <c>ReadJob</c> is <c>read-job</c>.</summary>
[Flags]
internal enum NamespaceCapability : ulong
{
    None = 0,
    ListJobs = 1ul << 0,
    ParseJob = 1ul << 1,
    ReadJob = 1ul << 2,
    SubmitJob = 1ul << 3,
    DispatchJob = 1ul << 4,
    ReadLogs = 1ul << 5,
    ReadFs = 1ul << 6,
    AllocExec = 1ul << 7,
    AllocNodeExec = 1ul << 8,
    AllocLifecycle = 1ul << 9,
    SentinelOverride = 1ul << 10,
    CsiRegisterPlugin = 1ul << 11,
    CsiWriteVolume = 1ul << 12,
    CsiReadVolume = 1ul << 13,
    CsiListVolume = 1ul << 14,
    CsiMountVolume = 1ul << 15,
    ListScalingPolicies = 1ul << 16,
    ReadScalingPolicy = 1ul << 17,
    ReadJobScaling = 1ul << 18,
    ScaleJob = 1ul << 19,
    SubmitRecommendation = 1ul << 20,
    HostVolumeCreate = 1ul << 21,
    HostVolumeRegister = 1ul << 22,
    HostVolumeRead = 1ul << 23,
    HostVolumeWrite = 1ul << 24,
    HostVolumeDelete = 1ul << 25,
    RegisterJob = 1ul << 26,
    RevertJob = 1ul << 27,
    DeregisterJob = 1ul << 28,
    PurgeJob = 1ul << 29,
    EvaluateJob = 1ul << 30,
    PlanJob = 1ul << 31,
    TagJobVersion = 1ul << 32,
    StableJob = 1ul << 33,
    FailDeployment = 1ul << 34,
    PauseDeployment = 1ul << 35,
    PromoteDeployment = 1ul << 36,
    UnblockDeployment = 1ul << 37,
    CancelDeployment = 1ul << 38,
    SetAllocHealthDeployment = 1ul << 39,
    GcAllocation = 1ul << 40,
    PauseAllocation = 1ul << 41,
    ForcePeriodicJob = 1ul << 42,
    DeleteServiceRegistration = 1ul << 43,
    Deny = 1ul << 63,
}

/// <summary>The capabilities for node pools.</summary>
[Flags]
internal enum NodePoolCapability : ulong
{
    None = 0,
    Read = 1,
    Write = 2,
    Delete = 4,
    Deny = 1ul << 63,
}

/// <summary>The capabilities for host volumes.</summary>
[Flags]
internal enum HostVolumeCapability : ulong
{
    None = 0,
    MountReadonly = 1,
    MountReadwrite = 2,
    Deny = 1ul << 63,
}

/// <summary>The capabilities for operator endpoints.</summary>
[Flags]
internal enum OperatorCapability : ulong
{
    None = 0,
    SnapshotSave = 1,
    LicenseRead = 2,
    KeyringRotate = 4,
    KeyringRead = 8,
    KeyringDelete = 16,
    Deny = 1ul << 63,
}

/// <summary>The capabilities for Sentinel policies.</summary>
[Flags]
internal enum SentinelCapability : ulong
{
    None = 0,
    SentinelRead = 1,
    SentinelSubmit = 2,
    SentinelDelete = 4,
    Deny = 1ul << 63,
}

/// <summary>The capabilities for variables.</summary>
[Flags]
internal enum VariableCapability : ulong
{
    None = 0,
    List = 1,
    Read = 2,
    Write = 4,
    Destroy = 8,
    Deny = 1ul << 63,
}
