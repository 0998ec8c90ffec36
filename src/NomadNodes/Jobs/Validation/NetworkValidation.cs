using NomadNodes.Filtering;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>The ports of a group and of its tasks, which share the addresses of a node.</summary>
internal static class NetworkValidation
{
    private const string Group = "taskgroup network";
    private const long LargestPort = 65535;

    // The port inside is the same as outside.
    private const long SamePort = -1;

    public static ValidationErrors Validate(TaskGroup group)
    {
        var errors = new ValidationErrors();
        var reserved = new Dictionary<(string HostNetwork, long Port), string>();
        var ofGroup = new Dictionary<string, string>(StringComparer.Ordinal);
        AddPorts(errors, group.Networks, Group, ofGroup, reserved);
        foreach (var task in group.Tasks ?? [])
        {
            // Two tasks can have the same label, because each sees its own ports.
            AddPorts(errors, task.Resources?.Networks, task.Name, new(ofGroup, StringComparer.Ordinal), reserved);
        }

        return errors;
    }

    private static void AddPorts(
        ValidationErrors errors,
        IReadOnlyList<NetworkResource>? networks,
        string owner,
        Dictionary<string, string> labels,
        Dictionary<(string HostNetwork, long Port), string> reserved)
    {
        foreach (var network in networks ?? [])
        {
            foreach (var port in network.ReservedPorts ?? [])
            {
                AddLabel(errors, port, owner, labels);
                errors.AddIf(port.Value > LargestPort, $"Port {port.Label} ({port.Value}) cannot be greater than {LargestPort}");
                if (!port.IgnoreCollision && !reserved.TryAdd((port.HostNetwork, port.Value), $"{owner}:{port.Label}"))
                {
                    errors.Add($"Static port {port.Value} already reserved by {reserved[(port.HostNetwork, port.Value)]}");
                }

                AddMapping(errors, port);
            }

            foreach (var port in network.DynamicPorts ?? [])
            {
                AddLabel(errors, port, owner, labels);
                AddMapping(errors, port);
            }
        }
    }

    private static void AddLabel(ValidationErrors errors, Port port, string owner, Dictionary<string, string> labels)
    {
        if (!labels.TryAdd(port.Label, owner))
        {
            errors.Add($"Port label {port.Label} already in use by {labels[port.Label]}");
        }
    }

    private static void AddMapping(ValidationErrors errors, Port port)
    {
        errors.AddIf(port.To < SamePort, $"Port {GoText.Quote(port.Label)} cannot be mapped to negative value {port.To}");
        errors.AddIf(
            port.To > LargestPort,
            $"Port {GoText.Quote(port.Label)} cannot be mapped to a port ({port.To}) greater than {LargestPort}");
    }
}
