using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>The devices that a task requests: <c>type</c>, <c>vendor/type</c> or <c>vendor/type/name</c>, with constraints.</summary>
internal sealed class DeviceRequest(string task, RequestedDevice wanted, OperandCache operands)
{
    private const string Attribute = "${device.attr.";

    internal string Task => task;

    internal int Count { get; } = (int)Math.Min(wanted.Count, int.MaxValue);

    internal static IEnumerable<DeviceRequest> Of(TaskGroup group, OperandCache operands) =>
        from task in @group.Tasks ?? []
        from device in task.Resources?.Devices ?? []
        select new DeviceRequest(task.Name, device, operands);

    /// <summary>Gets the matching device groups of a node.</summary>
    internal IEnumerable<NodeDeviceResource> Matching(Node node) => (node.NodeResources?.Devices ?? []).Where(Matches);

    private bool Matches(NodeDeviceResource device)
    {
        var named = wanted.Name.Split('/') switch
        {
            [var type] => device.Type == type,
            [var vendor, var type] => device.Vendor == vendor && device.Type == type,
            [var vendor, var type, .. var name] => device.Vendor == vendor && device.Type == type && device.Name == string.Join('/', name),
            _ => false,
        };
        return named && (wanted.Constraints ?? []).All(constraint => Meets(device, constraint));
    }

    private bool Meets(NodeDeviceResource device, Constraint constraint) =>
        DeviceValue.Holds(constraint.Operand, Resolve(constraint.LTarget, device), Resolve(constraint.RTarget, device), operands);

    private static DeviceValue? Resolve(string target, NodeDeviceResource device) => target switch
    {
        "${device.model}" => new DeviceValue.Text(device.Name),
        "${device.vendor}" => new DeviceValue.Text(device.Vendor),
        "${device.type}" => new DeviceValue.Text(device.Type),
        _ when !target.StartsWith("${", StringComparison.Ordinal) => DeviceValue.Parse(target),
        _ when target.StartsWith(Attribute, StringComparison.Ordinal) && target.EndsWith('}') =>
            DeviceValue.Of(device.Attributes?.GetValueOrDefault(target[Attribute.Length..^1])),
        _ => null,
    };
}

internal static class DeviceOffer
{
    /// <summary>Takes instances of the first device group that has enough free ones. Returns null if there is none.</summary>
    /// <remarks><paramref name="taken"/>: the instances in use, by <see cref="NodeUsage.DeviceKey"/>. The new ones are added.</remarks>
    internal static AllocatedDeviceResource? Take(DeviceRequest request, Node node, HashSet<string> taken)
    {
        foreach (var kind in request.Matching(node))
        {
            var free = (kind.Instances ?? [])
                .Where(instance => instance.Healthy && !taken.Contains(Key(kind, instance)))
                .Take(request.Count)
                .ToList();
            if (free.Count < request.Count)
            {
                continue;
            }

            foreach (var instance in free)
            {
                taken.Add(Key(kind, instance));
            }

            return new AllocatedDeviceResource
            {
                Vendor = kind.Vendor,
                Type = kind.Type,
                Name = kind.Name,
                DeviceIDs = [.. free.Select(instance => instance.ID)],
            };
        }

        return null;
    }

    private static string Key(NodeDeviceResource kind, NodeDevice instance) =>
        NodeUsage.DeviceKey(kind.Vendor, kind.Type, kind.Name, instance.ID);
}
