using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Events;

namespace NomadNodes.Simulation;

internal static class SimulationSetup
{
    public static IServiceCollection AddSimulation(this IServiceCollection services) => services
        .AddScoped<StepGate>()
        .AddScoped<ProgressWatch>()
        .AddScoped<SimulationLoop>()
        .AddScoped<ClockDriver>()
        .AddScoped<ReleasedRequests>()
        .AddScoped<WaitTime>()
        .AddScoped<IHeartbeatClock, HeartbeatClock>()
        .AddScoped<DrainWriteService>()
        .AddScoped<GarbageWriteService>()
        .AddScoped<GarbageRequests>()
        .AddScoped<RejectedNodes>()
        // The components run in this order. Nomad: a drain is completed before the scheduler has processed its evaluations.
        .AddScoped<ISimulationComponent, Drainer>()
        .AddScoped<ISimulationComponent, EvaluationBroker>()
        .AddScoped<ISimulationComponent, AgentSteps>()
        .AddScoped<ISimulationComponent, Heartbeats>()
        .AddScoped<ISimulationComponent, DeploymentWatcher>()
        .AddScoped<ISimulationComponent, PeriodicLauncher>()
        .AddScoped<ISimulationComponent, ClientsComponent>()
        .AddScoped<ISimulationComponent, GarbageCollector>()
        .AddScoped<ISimulationComponent, LocalClient>();
}
