using Microsoft.Extensions.Configuration;
using NomadNodes.Settings;

namespace NomadNodes.Tests.Settings;

/// <summary>The names of settings whose effects other tests set up in code.</summary>
public sealed class SettingNamesTests
{
    private static readonly TimeSpan Duration = TimeSpan.FromSeconds(7);

    public static TheoryData<string, string, Func<ServerSettings, object?>, object> Values() => new()
    {
        { "Client:NodeClass", "large", s => s.Client.NodeClass, "large" },
        { "Client:NodePool", "gpu", s => s.Client.NodePool, "gpu" },
        { "Events:BufferSize", "7", s => s.Events.BufferSize, 7 },
        { "Simulation:Jitter", "0.25", s => s.Simulation.Jitter, 0.25 },
        { "Simulation:RejoinAfterPurge", "true", s => s.Simulation.RejoinAfterPurge, true },
        { "Simulation:UseJobTimes", "true", s => s.Simulation.UseJobTimes, true },
        { "Simulation:SchedulingDelay", "7s", s => s.Simulation.SchedulingDelay, Duration },
        { "Simulation:StartDelay", "7s", s => s.Simulation.StartDelay, Duration },
        { "Simulation:AclTokenGcThreshold", "7s", s => s.Simulation.AclTokenGcThreshold, Duration },
        { "Simulation:BatchEvalGcThreshold", "7s", s => s.Simulation.BatchEvalGcThreshold, Duration },
        { "Simulation:DeploymentGcThreshold", "7s", s => s.Simulation.DeploymentGcThreshold, Duration },
        { "Simulation:EvalGcThreshold", "7s", s => s.Simulation.EvalGcThreshold, Duration },
        { "Simulation:JobGcInterval", "7s", s => s.Simulation.JobGcInterval, Duration },
        { "Simulation:JobGcThreshold", "7s", s => s.Simulation.JobGcThreshold, Duration },
        { "Simulation:NodeGcThreshold", "7s", s => s.Simulation.NodeGcThreshold, Duration },
    };

    [Theory]
    [MemberData(nameof(Values), DisableDiscoveryEnumeration = true)]
    public void Name_SetsItsProperty(string name, string text, Func<ServerSettings, object?> read, object expected)
    {
        var (settings, errors) = SettingsBinder.Bind(new ConfigurationBuilder().AddInMemoryCollection([new(name, text)]).Build());

        Assert.Empty(errors);
        Assert.Equal(expected, read(settings));
        Assert.NotEqual(expected, read(new ServerSettings()));
    }
}
