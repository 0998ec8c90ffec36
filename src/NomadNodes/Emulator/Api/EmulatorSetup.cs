using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Http;

namespace NomadNodes.Emulator;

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
