using NomadNodes.Settings;

namespace NomadNodes.Jobs;

/// <summary>The features of the cluster that jobs can use.</summary>
/// <param name="Limits">The largest counts and priorities.</param>
/// <param name="HasVault">Whether the cluster has a Vault. Nomad: without one, jobs that use Vault are rejected.</param>
/// <param name="IsEnterprise">Gets whether the edition is Enterprise. A reset can change it.</param>
internal sealed record ServerCapabilities(JobLimits Limits, bool HasVault, Func<bool> IsEnterprise)
{
    public static ServerCapabilities From(ServerSettings settings, CurrentMode mode) =>
        new(settings.AgentFile.Jobs, settings.Integrations.Vault, () => mode.IsEnterprise);
}
