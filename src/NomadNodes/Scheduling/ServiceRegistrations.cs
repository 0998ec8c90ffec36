using System.Globalization;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Scheduling;

/// <summary>Registers the services of running allocations that have the provider <c>nomad</c>.</summary>
internal static class ServiceRegistrations
{
    /// <summary>Registers the services of an allocation that starts. Nomad: the index is one before that of the client's report.</summary>
    public static void Register(WriteTransaction write, Allocation alloc, Node node)
    {
        if (!HasServices(alloc) || !ServiceIndexes.ByAllocation.Group(write.Services, UuidKey.Of(alloc.ID)).IsEmpty)
        {
            return;
        }

        var services = Of(alloc, node).ToList();
        if (services.Count > 0)
        {
            write.NextIndex();
            Put(write, services);
        }
    }

    /// <summary>Registers the services of a running allocation at the last index of the write.</summary>
    public static void Put(WriteTransaction write, Allocation alloc, Node node)
    {
        if (HasServices(alloc))
        {
            Put(write, Of(alloc, node));
        }
    }

    /// <summary>Removes the services of an allocation that has ended, at the last index of the write.</summary>
    public static void Remove(WriteTransaction write, Allocation alloc)
    {
        if (!HasServices(alloc))
        {
            return;
        }

        foreach (var service in ServiceIndexes.ByAllocation.Group(write.Services, UuidKey.Of(alloc.ID)))
        {
            write.Services.Remove(new TextKey(service.ID), write.Index);
        }
    }

    private static void Put(WriteTransaction write, IEnumerable<ServiceRegistration> services)
    {
        foreach (var service in services)
        {
            write.Services.Put(service with { CreateIndex = write.Index, ModifyIndex = write.Index }, write.Index);
        }
    }

    private static bool HasServices(Allocation alloc) =>
        alloc.Group is { } group && (group.Services is not null || group.Tasks?.Any(static task => task.Services is not null) == true);

    private static IEnumerable<ServiceRegistration> Of(Allocation alloc, Node node) => alloc.Group is not { } group ? [] :
    [
        .. Of(alloc, node, group.Services, $"group-{alloc.TaskGroup}"),
        .. (group.Tasks ?? []).SelectMany(task => Of(alloc, node, task.Services, task.Name)),
    ];

    private static IEnumerable<ServiceRegistration> Of(Allocation alloc, Node node, IReadOnlyList<Service>? services, string workload)
    {
        foreach (var service in (services ?? []).Where(service => service.Provider == Service.Nomad))
        {
            var (address, port) = AddressOf(alloc, node, service.PortLabel);
            yield return new ServiceRegistration
            {
                ID = $"_nomad-task-{alloc.ID}-{workload}-{service.Name}-{service.PortLabel}",
                ServiceName = service.Name,
                Namespace = alloc.Namespace,
                NodeID = alloc.NodeID,
                Datacenter = node.Datacenter,
                JobID = alloc.JobID,
                AllocID = alloc.ID,
                Tags = TagsOf(alloc, service),
                Address = service.Address.Length > 0 ? service.Address : address,
                Port = port,
            };
        }
    }

    private static (string Address, long Port) AddressOf(Allocation alloc, Node node, string label)
    {
        foreach (var port in alloc.AllocatedResources?.Shared?.Ports ?? [])
        {
            if (port.Label == label)
            {
                return (port.HostIP, port.Value);
            }
        }

        var own = node.Attributes?.GetValueOrDefault("unique.network.ip-address") ?? "";
        return (own, long.TryParse(label, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0);
    }

    private static IReadOnlyList<string> TagsOf(Allocation alloc, Service service) =>
        alloc.DeploymentStatus is { Canary: true } && service.CanaryTags is { Count: > 0 } canary ? canary : service.Tags ?? [];
}
