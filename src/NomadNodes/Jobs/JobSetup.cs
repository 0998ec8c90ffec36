using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Jobs;

internal static class JobSetup
{
    public static IServiceCollection AddJobs(this IServiceCollection services) => services
        .AddScoped<JobReadService>()
        .AddScoped<JobWriteService>()
        .AddScoped<JobPlans>()
        .AddScoped<JobActions>()
        .AddScoped<JobDispatches>()
        .AddScoped<PeriodicLaunches>()
        .AddScoped<JobReverts>()
        .AddScoped<VersionTags>()
        .AddScoped<ScalingReadService>()
        .AddScoped<JobScaling>();
}
