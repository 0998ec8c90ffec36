using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>Reads and replaces the configurations of the cluster.</summary>
internal sealed class OperatorConfigurations(StateStore store)
{
    // The key of the only record in the table.
    private static readonly TextKey OnlyAutopilot = new("");

    public OperatorSchedulerConfiguration Scheduler => store.Current.Scheduling;

    public AutopilotConfiguration Autopilot => store.Current.AutopilotConfig.Find(OnlyAutopilot)?.Record ?? AutopilotConfiguration.Initial;

    /// <summary>Replaces the scheduler configuration.</summary>
    /// <param name="next">The new configuration. Its indexes are ignored.</param>
    /// <param name="expected">The ModifyIndex that the stored configuration must have, or null if it is not checked.</param>
    public Task<ConfigurationChange> SetAsync(OperatorSchedulerConfiguration next, ulong? expected) => store.WriteAsync(write =>
    {
        var index = write.NextIndex();
        var known = write.Scheduling;
        if (expected is not null && expected != known.ModifyIndex)
        {
            return new ConfigurationChange(false, index);
        }

        write.SchedulerConfig.Put(next with { CreateIndex = known.CreateIndex, ModifyIndex = index }, index);
        return new ConfigurationChange(true, index);
    });

    /// <summary>Replaces the autopilot configuration.</summary>
    /// <param name="next">The new configuration. Its indexes are ignored.</param>
    /// <param name="expected">The ModifyIndex that the stored configuration must have, or null if it is not checked.</param>
    public Task<ConfigurationChange> SetAsync(AutopilotConfiguration next, ulong? expected) => store.WriteAsync(write =>
    {
        var index = write.NextIndex();
        var known = write.AutopilotConfig.Find(OnlyAutopilot);
        if (expected is not null && expected != known?.ModifyIndex)
        {
            return new ConfigurationChange(false, index);
        }

        write.AutopilotConfig.Put(next with { CreateIndex = known?.CreateIndex ?? index, ModifyIndex = index }, index);
        return new ConfigurationChange(true, index);
    });
}

/// <summary>The result of a request to replace a configuration.</summary>
/// <param name="Updated">Whether the configuration was replaced. It is false if the stored configuration has another ModifyIndex.</param>
/// <param name="Index">The index of the write. Nomad: a write that changes nothing has one, too.</param>
internal readonly record struct ConfigurationChange(bool Updated, ulong Index);
