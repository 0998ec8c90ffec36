using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>The services of a cluster for the control API: they replace the state as a whole, and change the fleet.</summary>
internal sealed class EmulatorServices
{
    public EmulatorServices(
        StateStore store,
        NodeAgentStates agents,
        NodeEvaluations evaluations,
        IResettableClock clock,
        SeededRandom random,
        ServerSettings settings,
        SeedCatalog seeds)
    {
        Steps = new StepGate();
        Resets = new ClusterResets(store, Steps, agents, settings, random, clock, seeds);
        States = new ClusterStates(store, Steps, agents, random, settings);
        Snapshots = new NamedSnapshots(store, Steps, agents, Resets, random, clock, settings.Control.MaxSnapshots);
        Fleet = new Fleet(store, evaluations, random, settings.Agent.Release, settings.Integrations);
    }

    /// <summary>Gets the gate that pauses the simulation while the state is replaced.</summary>
    public StepGate Steps { get; }

    /// <summary>Gets the service for resets. It also has the options that a reset can change.</summary>
    public ClusterResets Resets { get; }

    public ClusterStates States { get; }

    public NamedSnapshots Snapshots { get; }

    public Fleet Fleet { get; }
}
