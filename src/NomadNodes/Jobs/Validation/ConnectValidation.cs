using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>What sidecars, gateways and exposed checks require of their group.</summary>
internal static class ConnectValidation
{
    public const string ExposedCheck = "expose check";

    public static void Add(ValidationErrors errors, Job job)
    {
        var groups = job.TaskGroups ?? [];
        foreach (var error in groups.Select(ProxyError).Append(groups.SelectMany(ExposeErrors).FirstOrDefault()).OfType<string>())
        {
            errors.Add(error);
        }
    }

    /// <summary>Returns null if the group has one network, and it is the group's own.</summary>
    /// <param name="feature">What requires the network.</param>
    /// <param name="group">The group.</param>
    public static string? NetworkError(string feature, TaskGroup group) => CountError(feature, group) ?? (ConnectTasks.HasOwnNetwork(group)
        ? null
        : $"connect {feature}: invalid network mode for Consul Connect: group {GoText.Quote(group.Name)} uses network mode "
            + $"{GoText.Quote(group.Networks![0].Mode)}; must be \"bridge\" or \"cni/*\"");

    private static string? CountError(string feature, TaskGroup group) => group.Networks is [_]
        ? null
        : $"connect {feature}: must have exactly one network for Consul Connect: group {GoText.Quote(group.Name)} has "
            + $"{group.Networks?.Count ?? 0} networks";

    private static string? ProxyError(TaskGroup group) =>
        group.Services?.Any(ConnectTasks.HasSidecar) == true ? NetworkError("sidecar", group)
        : group.Services?.Any(ConnectTasks.IsGateway) == true ? CountError("gateway", group)
        : null;

    private static IEnumerable<string> ExposeErrors(TaskGroup group)
    {
        foreach (var (service, check) in Exposed(group.Services))
        {
            if (NetworkError(ExposedCheck, group) is { } error)
            {
                yield return error;
            }
            else if (!ConnectTasks.HasSidecar(service))
            {
                yield return $"exposed service check {group.Name}->{service.Name}->{check.Name} requires use of sidecar_proxy";
            }
        }

        foreach (var task in group.Tasks ?? [])
        {
            foreach (var (service, check) in Exposed(task.Services))
            {
                yield return $"exposed service check {group.Name}[{task.Name}]->{service.Name}->{check.Name} is not a task-group service";
            }
        }
    }

    private static IEnumerable<(Service Service, ServiceCheck Check)> Exposed(IReadOnlyList<Service>? services) =>
        (services ?? []).SelectMany(service => (service.Checks ?? []).Where(check => check.Expose).Select(check => (service, check)));
}
