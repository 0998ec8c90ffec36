using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Agent;

/// <summary>The body of a request to replace the autopilot configuration. Missing members become empty.</summary>
/// <remarks>Not generated: its durations are only texts.</remarks>
internal sealed class AutopilotConfigurationRequest
{
    /// <summary>
    /// Nomad: the configuration is embedded in an anonymous struct, so that the durations are texts. Error texts contain the type of this
    /// struct.
    /// </summary>
    public static readonly GoObject<AutopilotConfigurationRequest> Form =
        new GoObject<AutopilotConfigurationRequest>("struct { LastContactThreshold string; ServerStabilizationTime string; *api.Alias }")
            .String("LastContactThreshold", (r, v) => r.LastContactThreshold = v)
            .String("ServerStabilizationTime", (r, v) => r.ServerStabilizationTime = v)
            .Embed("Alias", Embedded, r => r);

    private static GoObject<AutopilotConfigurationRequest> Embedded =>
        new GoObject<AutopilotConfigurationRequest>("api.Alias")
            .Bool("CleanupDeadServers", (r, v) => r.CleanupDeadServers = v)
            .Uint("MaxTrailingLogs", (r, v) => r.MaxTrailingLogs = v)
            .Uint("MinQuorum", (r, v) => r.MinQuorum = v, "uint")
            .Bool("EnableRedundancyZones", (r, v) => r.EnableRedundancyZones = v)
            .Bool("DisableUpgradeMigration", (r, v) => r.DisableUpgradeMigration = v)
            .Bool("EnableCustomUpgrades", (r, v) => r.EnableCustomUpgrades = v)
            .Ignored("CreateIndex", GoKinds.Uint64)
            .Ignored("ModifyIndex", GoKinds.Uint64);

    public string LastContactThreshold { get; set; } = "";

    public string ServerStabilizationTime { get; set; } = "";

    public bool CleanupDeadServers { get; set; }

    public ulong MaxTrailingLogs { get; set; }

    public ulong MinQuorum { get; set; }

    public bool EnableRedundancyZones { get; set; }

    public bool DisableUpgradeMigration { get; set; }

    public bool EnableCustomUpgrades { get; set; }

    /// <summary>Nomad: durations are read after the rest of the body was validated.</summary>
    public Outcome<AutopilotConfiguration> ToConfiguration()
    {
        if (!TryRead(LastContactThreshold, out var threshold, out var error) || !TryRead(ServerStabilizationTime, out var time, out error))
        {
            return RequestErrors.UnreadableBody(error!);
        }

        return new AutopilotConfiguration
        {
            LastContactThreshold = threshold,
            ServerStabilizationTime = time,
            CleanupDeadServers = CleanupDeadServers,
            MaxTrailingLogs = MaxTrailingLogs,
            MinQuorum = MinQuorum,
            EnableRedundancyZones = EnableRedundancyZones,
            DisableUpgradeMigration = DisableUpgradeMigration,
            EnableCustomUpgrades = EnableCustomUpgrades,
        };
    }

    private static bool TryRead(string text, out long nanoseconds, out string? error)
    {
        nanoseconds = 0;
        error = null;
        return text.Length == 0 || GoDuration.TryParse(text, out nanoseconds, out error);
    }
}
