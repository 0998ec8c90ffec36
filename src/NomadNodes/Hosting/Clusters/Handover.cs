using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Emulator;
using NomadNodes.Settings;
using NomadNodes.Simulation;

namespace NomadNodes.Hosting;

/// <summary>What belongs to the test and outlives a restart of the server: a manual clock, and the evidence for its verdicts.</summary>
internal sealed class Handover(DateTimeOffset? manualTime, RequestJournal journal, RunHistory history)
{
    public static Handover From(Cluster cluster) =>
        new(cluster.Get<SimulatedClock>().ManualTime, cluster.Get<RequestJournal>(), cluster.Get<RunHistory>());

    /// <param name="cluster">The scope of a cluster that has not opened its state.</param>
    public void ApplyTo(IServiceProvider cluster)
    {
        if (manualTime is not null)
        {
            var clock = cluster.GetRequiredService<SimulatedClock>();
            clock.Change(ClockMode.Manual, clock.Scale);
            clock.ReturnTo(manualTime);
        }

        cluster.GetRequiredService<RequestJournal>().Continue(journal);
        cluster.GetRequiredService<RunHistory>().Continue(history);
    }
}
