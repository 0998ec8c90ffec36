using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Emulator.Clock;
using NomadNodes.Emulator.Clutter;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Explanations;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.Feed;
using NomadNodes.Emulator.History;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Nodes;
using NomadNodes.Emulator.Pages;
using NomadNodes.Emulator.Rehearsals;
using NomadNodes.Emulator.Replacements;
using NomadNodes.Emulator.Requests;
using NomadNodes.Emulator.Scripts;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Emulator.Steps;
using NomadNodes.Emulator.Sweeps;
using NomadNodes.Emulator.Traffic;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Api;

internal static class EmulatorSetup
{
    public static IServiceCollection AddEmulator(this IServiceCollection services) => services
        .AddScoped<ResetSeeds>()
        .AddScoped<ClockLag>()
        .AddScoped<StateReplacer>()
        .AddScoped<IdSequence>()
        .AddScoped<ModeKeeper>()
        .AddScoped<NamedSnapshots>()
        .AddScoped<Fleet>()
        .AddScoped<PoolClutter>()
        .AddScoped<Rehearsal>()
        .AddScoped<RehearsalSeries>()
        .AddScoped<SeedRehearsal>()
        .AddScoped<SeedStart>()
        .AddScoped<ScriptTime>()
        .AddScoped<ScriptService>()
        .AddTransient<ClusterFeed>()
        .AddScoped<ConditionChanges>()
        .AddScoped<HeldRequests>()
        .AddScoped<DelayedRequests>()
        .AddScoped<OpenWatches>()
        .AddScoped<ClientCalls>()
        .AddScoped<SilentMachines>()
        .AddScoped<ClusterPoints>()
        .AddScoped<ClusterFailure>()
        .AddScoped<RequestRecorder>()
        .AddScoped<FaultSelector>()
        .AddScoped<SelectorCheck>()
        .AddScoped<RunHistory>()
        .AddScoped<Explainer>()
        .AddScoped<Disturbances>()
        .AddScoped<RunStory>()
        .AddScoped<CheckResponses>()
        .AddScoped<OpenRequests>()
        .AddScoped<OpenHandshakes>()
        .AddScoped<Sleepers>()
        .AddScoped<WaitDetector>()
        .AddScoped<ClockStepper>()
        .AddScoped<TimeWithoutSteps>()
        .AddScoped<ServiceTimers>()
        .AddScoped<ClusterWarnings>()
        .AddScoped<StartPage>()
        .AddScoped<UiHint>()
        .AddScoped<TrafficMiddleware>()
        .AddScoped<ControlGuard>();
}
