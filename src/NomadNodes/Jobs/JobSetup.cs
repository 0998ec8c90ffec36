using Microsoft.Extensions.DependencyInjection;

namespace NomadNodes.Jobs;

internal static class JobSetup
{
    public static IServiceCollection AddJobs(this IServiceCollection services) => services
        .AddScoped<JobReads>()
        .AddScoped<JobStatuses>()
        .AddScoped<JobWrites>()
        .AddScoped<JobPlans>()
        .AddScoped<JobActions>()
        .AddScoped<JobDispatches>()
        .AddScoped<PeriodicLaunches>()
        .AddScoped<JobReverts>()
        .AddScoped<VersionTags>()
        .AddScoped<ScalingReads>()
        .AddScoped<JobScaling>();
}
