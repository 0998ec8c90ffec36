using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>The errors of the community edition for the fields of a job that need Nomad Enterprise.</summary>
internal static class EnterpriseFields
{
    public static bool AreIn(Job job) => IntegrationErrors(job, hasVault: true).Count + SchedulingErrors(job).Count > 0;

    /// <summary>Nomad: a Vault namespace is no error without a Vault, and neither is the Consul cluster of a Nomad service.</summary>
    public static ValidationErrors IntegrationErrors(Job job, bool hasVault)
    {
        var errors = new ValidationErrors();
        var groups = job.TaskGroups ?? [];
        var namespaces = string.Join(", ", TasksOf(job).Select(task => task.Vault?.Member("Namespace")).Where(IsSet).Distinct());
        errors.AddIf(hasVault && namespaces.Length > 0, $"multiple Vault namespaces requires Nomad Enterprise, Namespaces: {namespaces}");
        var services = groups.SelectMany(group => group.Services ?? []).Concat(TasksOf(job).SelectMany(task => task.Services ?? []));
        var clusters = groups.Select(group => group.Consul).Concat(TasksOf(job).Select(task => task.Consul))
            .Select(consul => consul?.Member("Cluster"))
            .Concat(services.Where(service => service.Provider != "nomad").Select(service => service.Cluster));
        errors.AddIf(clusters.Any(name => IsSet(name) && name is not "default"), "non-default Consul cluster requires Nomad Enterprise");
        errors.AddIf(job.Multiregion?.List("Regions") is { Count: > 0 }, "Multiregion jobs are unlicensed.");
        return errors;
    }

    public static ValidationErrors SchedulingErrors(Job job)
    {
        var errors = new ValidationErrors();
        var affinities = TasksOf(job).Select(task => task.Resources?.NUMA?.Member("Affinity"));
        errors.AddIf(affinities.Any(affinity => IsSet(affinity) && affinity is not "none"), "numa scheduling requires Nomad Enterprise");
        errors.AddIf(TasksOf(job).Any(task => task.Schedule is not null), "task schedules requires Nomad Enterprise");
        return errors;
    }

    private static IEnumerable<JobTask> TasksOf(Job job) => (job.TaskGroups ?? []).SelectMany(group => group.Tasks ?? []);

    private static bool IsSet(object? value) => value is string { Length: > 0 };
}
