namespace NomadNodes.Model;

/// <summary>The autopilot configuration. It is stored and returned, but has no effect, because there is only one server.</summary>
[NomadRecord("structs.AutopilotConfiguration")]
internal sealed partial record AutopilotConfiguration
{
    /// <summary>The value is in nanoseconds.</summary>
    [Duration] public long LastContactThreshold { get; init; }

    [JsonOnly(nameof(LastContactThreshold))]
    internal string LastContactThresholdText => GoDuration.Format(LastContactThreshold);

    /// <summary>The value is in nanoseconds.</summary>
    [Duration] public long ServerStabilizationTime { get; init; }

    [JsonOnly(nameof(ServerStabilizationTime))]
    internal string ServerStabilizationTimeText => GoDuration.Format(ServerStabilizationTime);

    public bool CleanupDeadServers { get; init; }

    public ulong MaxTrailingLogs { get; init; }

    public ulong MinQuorum { get; init; }

    public bool EnableRedundancyZones { get; init; }

    public bool DisableUpgradeMigration { get; init; }

    public bool EnableCustomUpgrades { get; init; }

    public ulong CreateIndex { get; init; }

    public ulong ModifyIndex { get; init; }

    /// <summary>Gets the initial configuration, which a leader writes at index 4.</summary>
    internal static AutopilotConfiguration Initial { get; } = new()
    {
        LastContactThreshold = 200 * GoDuration.Millisecond,
        ServerStabilizationTime = 10 * GoDuration.Second,
        CleanupDeadServers = true,
        MaxTrailingLogs = 250,
        CreateIndex = 4,
        ModifyIndex = 4,
    };
}
