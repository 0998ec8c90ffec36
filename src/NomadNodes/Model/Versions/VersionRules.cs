using static NomadNodes.Model.ApiVersion;

namespace NomadNodes.Model;

/// <summary>
/// The columns of <see cref="VersionRules"/>: a version of Nomad or, in a rule, several. A newer version has a higher bit. The default
/// version has none, because every rule is a difference from it.
/// </summary>
[Flags]
internal enum ApiVersion : byte
{
    Default = 0,
    V1_6 = 1,
    V1_7 = 2,
    V1_9 = 4,
    V1_11 = 8,
}

/// <summary>
/// How older versions differ on nodes, their allocations and node pools. Each rule lists the versions for which it holds. A member that
/// only some versions have says so itself, with <see cref="SinceAttribute"/> or <see cref="UntilAttribute"/>.
/// </summary>
/// <remarks>
/// A rule applies at the time of a change. Jobs, allocations and deployments from a seed or from another version are not converted.
/// </remarks>
internal static class VersionRules
{
    /// <summary>Gets the recorded release of each column, oldest first.</summary>
    public static IReadOnlyList<(ApiVersion Version, string Release)> Columns { get; } =
        [(V1_6, "1.6.3"), (V1_7, "1.7.7"), (V1_9, "1.9.7"), (V1_11, "1.11.3"), (Default, NomadVersion.Text)];

    // The event stream.
    public const ApiVersion EligibilityEventIsNodeDrain = V1_6 | V1_7 | V1_9 | V1_11;
    public const ApiVersion StreamWithoutPermissionIsRefused = V1_6 | V1_7 | V1_9;
    public const ApiVersion StreamRefusalIsServerErrorDeclaredAsJson = V1_6 | V1_7;
    public const ApiVersion StreamRefusesNodeSecret = V1_6 | V1_7;
    public const ApiVersion StreamNeedsToken = V1_6 | V1_7;
    public const ApiVersion RevokedStreamEndsWithText = V1_6 | V1_7 | V1_9;
    public const ApiVersion StreamKeepsConnectionAndIsCompressed = V1_6 | V1_7 | V1_9;
    public const ApiVersion StreamHasNoChunks = V1_11;

    // Filters.
    public const ApiVersion FilterHasNoIsNil = V1_6 | V1_7 | V1_9;
    public const ApiVersion IsEmptyWithoutLengthClosesConnection = V1_6 | V1_7 | V1_9;
    public const ApiVersion FilterSkipsRowsOutsideTheList = V1_6 | V1_7 | V1_9;
    public const ApiVersion FilterErrorsAreCapitalized = V1_6 | V1_7 | V1_9;
    public const ApiVersion NamedGroupsNeedP = V1_6;
    public const ApiVersion CpuTypeIsNotLegacy = V1_6;

    // The values of members.
    public const ApiVersion AgentsFillResources = V1_6;
    public const ApiVersion CpuStaysAsSent = V1_6;
    public const ApiVersion EmptyTopologyIsNull = V1_7 | V1_9;
    public const ApiVersion TopologyHasNodeIds = V1_7;
    public const ApiVersion NetworksHaveEmptyMembers = V1_6 | V1_7;
    public const ApiVersion DrainAccessorIsBare = V1_6;
    public const ApiVersion ReservedResourcesStayAsSent = V1_6;
    public const ApiVersion NodeUpdateHasNoSignedIdentity = V1_6 | V1_7 | V1_9;
    public const ApiVersion PoolsIgnoreIdentityTtl = V1_6 | V1_7 | V1_9;

    // Parameters.
    public const ApiVersion BadPerPageIsIgnored = V1_6 | V1_7;
    public const ApiVersion RequestContinuesAfterBadStale = V1_6 | V1_7;
    public const ApiVersion PoolJobsAreNeverReversed = V1_6 | V1_7;
    public const ApiVersion PoolWritesIgnoreRegion = V1_6;

    // HTTP. The recorded servers are builds from conda-forge, and the first two rules can depend on the Go version of a build.
    public const ApiVersion RedirectsArePermanent = V1_6 | V1_7 | V1_9;
    public const ApiVersion PathIsDecodedBeforeRouting = V1_6 | V1_7;
    public const ApiVersion CompressedErrorHasNoContentType = V1_6 | V1_7;

    // ACLs.
    public const ApiVersion PermissionIsCheckedBeforeNodeId = V1_6 | V1_7 | V1_9 | V1_11;
    public const ApiVersion AgentSelfRefusesNodeSecret = V1_6 | V1_7 | V1_9;
    public const ApiVersion NodeSecretHasAllPermissions = V1_6;
    public const ApiVersion NodeCannotDrainItself = V1_7;

    // The agent of a node.
    public const ApiVersion PurgeIsNoticedOnlyByHeartbeat = V1_6 | V1_7 | V1_9;

    // The evaluations that a write of a node creates. The rules apply to every such write, also through the control API, but the recordings
    // cover only evaluate and changes of the status.
    public const ApiVersion EndedJobsAreEvaluated = V1_6 | V1_7 | V1_9;
    public const ApiVersion SysbatchJobsAreEvaluated = V1_6 | V1_7;
    public const ApiVersion NodeEvaluationsHaveNoPlanDetails = V1_6 | V1_7 | V1_9;

    // The allocations of a node.
    public const ApiVersion UnmetAffinitiesHaveNoScore = V1_6 | V1_7 | V1_9;
    public const ApiVersion DrainedBatchIsReplaced = V1_6 | V1_7 | V1_9;
    public const ApiVersion NextEvaluationReplacesDrainedBatch = V1_11;
    public const ApiVersion StoppedBatchCountsAsFinished = V1_6 | V1_7 | V1_9;
    public const ApiVersion StopDoesNotSetReschedule = V1_6 | V1_7 | V1_9;
    public const ApiVersion StoppedBatchIgnoresReschedule = V1_6 | V1_7 | V1_9;
    public const ApiVersion JobStatusIgnoresDeployments = V1_6 | V1_7 | V1_9 | V1_11;
    public const ApiVersion MaxRunDurationIsIgnored = V1_6 | V1_7 | V1_9 | V1_11;
    public const ApiVersion DrainMovesUnknownAllocations = V1_6 | V1_7 | V1_9;
    public const ApiVersion DisconnectedBatchIsReplaced = V1_6 | V1_7 | V1_9;
    public const ApiVersion RescheduledAllocationsHaveDescription = V1_6 | V1_7 | V1_9;
    public const ApiVersion StoppedAllocationsKeepStates = V1_6 | V1_7 | V1_9;
    public const ApiVersion EndOfStopReportsNoHealth = V1_6 | V1_7 | V1_9;
    public const ApiVersion StoppedJobKeepsScalingEnabled = V1_6 | V1_7 | V1_9;
    public const ApiVersion GroupsImplyConsulBlock = V1_7 | V1_9;
    public const ApiVersion UnknownAllocationsRecordNoAttempt = V1_6 | V1_7 | V1_9;
    public const ApiVersion ReconnectCancelsNoEvaluation = V1_6 | V1_7 | V1_9;
    public const ApiVersion JobVersionIsDeployedOnce = V1_6 | V1_7 | V1_9;
    public const ApiVersion NewPreferenceReplacesAllocations = V1_6 | V1_7 | V1_9;
    public const ApiVersion SystemJobsHaveNoDeployments = V1_6 | V1_7 | V1_9;
    public const ApiVersion MaxParallelLimitsSystemCanaries = V1_11;
    public const ApiVersion SystemDeploymentsMentionPromotion = V1_11;
    public const ApiVersion GroupsHaveClientDisconnectMembers = V1_6 | V1_7 | V1_9;
    public const ApiVersion GroupsHavePreventRescheduleOnLost = V1_7 | V1_9;
    public const ApiVersion GroupsHaveNoDisconnectBlock = V1_6 | V1_7;
    public const ApiVersion ClientDisconnectMembersAreDeprecated = V1_9;
    public const ApiVersion DisconnectBlockReplacesAtOnce = V1_9;
    public const ApiVersion NoReplaceWithoutLostAfterAbandons = V1_9;
}
