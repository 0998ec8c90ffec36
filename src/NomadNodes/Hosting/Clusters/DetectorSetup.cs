using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Emulator.Warnings;
using NomadNodes.State;

namespace NomadNodes.Hosting;

/// <summary>Registers what finds the mistakes of clients.</summary>
internal static class DetectorSetup
{
    public static IServiceCollection AddDetectors(this IServiceCollection services) => services
        .AddScoped<Detectors>()
        .AddDetector<LoopWarnings>()
        .AddDetector<ParameterWarnings>()
        .AddDetector<BodyWarnings>()
        .AddDetector<DrainWarnings>()
        .AddDetector<MachineEndWarnings>()
        .AddDetector<AbandonedQueryHints>()
        .AddDetector<UnreadPageHints>()
        .AddDetector<StaleReadHints>()
        .AddDetector<LeftIneligibleHints>()
        .AddDetector<MovedDeadlineHints>()
        .AddDetector<LivePurgeHints>()
        .AddDetector<StoppingTaskHints>()
        .AddDetector<UnstatedEditionHints>()
        .AddDetector<UnstatedLimitHints>();

    private static IServiceCollection AddDetector<T>(this IServiceCollection services)
        where T : class, IDetector
    {
        services.AddScoped<T>().AddScoped<IDetector>(static cluster => cluster.GetRequiredService<T>());
        return typeof(T).IsAssignableTo(typeof(IStatefulService))
            ? services.AddScoped(static cluster => (IStatefulService)cluster.GetRequiredService<T>())
            : services;
    }
}
