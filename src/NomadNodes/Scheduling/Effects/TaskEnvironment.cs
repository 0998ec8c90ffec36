using System.Globalization;
using System.Text.RegularExpressions;
using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>
/// Replaces the variables of a group or a task, as its client does. See
/// https://developer.hashicorp.com/nomad/docs/reference/runtime-variable-interpolation.
/// </summary>
/// <param name="task">The task, or null for the group of the allocation.</param>
internal sealed partial class TaskEnvironment(Allocation alloc, Node node, JobTask? task)
{
    private const int ShortIdLength = 8;

    private Dictionary<string, string>? _values;

    /// <summary>Nomad: a variable without a value stays in the text.</summary>
    public string Replace(string text) => text.Contains("${", StringComparison.Ordinal) ? Replace(text, _values ??= Collect()) : text;

    private static string Replace(string text, Dictionary<string, string> values) =>
        Variable().Replace(text, match => values.GetValueOrDefault(match.Groups["name"].Value, match.Value));

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static IEnumerable<KeyValuePair<string, string>> Entries(IReadOnlyDictionary<string, string>? map) =>
        map ?? Enumerable.Empty<KeyValuePair<string, string>>();

    [GeneratedRegex(@"\$\{(?<name>[A-Za-z0-9_.-]+)\}", RegexOptions.ExplicitCapture)]
    private static partial Regex Variable();

    [GeneratedRegex("[^A-Za-z0-9_.]")]
    private static partial Regex NotInName();

    private Dictionary<string, string> Collect()
    {
        var values = new Dictionary<string, string>(StringComparer.Ordinal);
        AddNode(values);
        AddAllocation(values);
        AddPorts(values);
        if (task is not null)
        {
            AddTask(values, task);
        }

        foreach (var (key, value) in Entries(alloc.Job?.Meta).Concat(Entries(alloc.Group?.Meta)).Concat(Entries(task?.Meta)))
        {
            var name = NotInName().Replace(key, "_");
            values["NOMAD_META_" + name] = values["NOMAD_META_" + name.ToUpperInvariant()] = Replace(value, values);
        }

        // Nomad: the variables of the env block cannot refer to each other.
        foreach (var (key, value) in Entries(task?.Env).Select(one => (one.Key, Replace(one.Value, values))).ToList())
        {
            values[key] = value;
        }

        return values;
    }

    private void AddNode(Dictionary<string, string> values)
    {
        values["node.unique.id"] = node.ID;
        values["node.unique.name"] = node.Name;
        values["node.class"] = node.NodeClass;
        values["node.pool"] = node.NodePool;
        values["node.datacenter"] = values["NOMAD_DC"] = node.Datacenter;
        values["node.region"] = values["NOMAD_REGION"] = alloc.Job?.Region ?? "";
        if (node.CgroupParent.Length > 0)
        {
            values["NOMAD_PARENT_CGROUP"] = node.CgroupParent;
        }

        foreach (var (key, value) in Entries(node.Attributes))
        {
            values["attr." + key] = value;
        }

        foreach (var (key, value) in Entries(node.Meta))
        {
            values["meta." + key] = value;
        }
    }

    private void AddAllocation(Dictionary<string, string> values)
    {
        values["NOMAD_ALLOC_ID"] = alloc.ID;
        values["NOMAD_SHORT_ALLOC_ID"] = alloc.ID[..Math.Min(alloc.ID.Length, ShortIdLength)];
        values["NOMAD_ALLOC_NAME"] = alloc.Name;
        values["NOMAD_ALLOC_INDEX"] = alloc.Name[(alloc.Name.LastIndexOf('[') + 1)..].TrimEnd(']');
        values["NOMAD_ALLOC_DIR"] = "/alloc";
        values["NOMAD_NAMESPACE"] = alloc.Namespace;
        values["NOMAD_GROUP_NAME"] = alloc.TaskGroup;
        values["NOMAD_JOB_ID"] = alloc.JobID;
        values["NOMAD_JOB_NAME"] = alloc.Job?.Name ?? alloc.JobID;
        if (alloc.Job is { ParentID.Length: > 0 } child)
        {
            values["NOMAD_JOB_PARENT_ID"] = child.ParentID;
        }
    }

    private void AddPorts(Dictionary<string, string> values)
    {
        foreach (var port in alloc.AllocatedResources?.Shared.Ports ?? [])
        {
            var label = NotInName().Replace(port.Label, "_");
            var host = port.HostIP.Contains(':', StringComparison.Ordinal) ? $"[{port.HostIP}]" : port.HostIP;
            values["NOMAD_PORT_" + label] = values["NOMAD_ALLOC_PORT_" + label] = Text(port.To > 0 ? port.To : port.Value);
            values["NOMAD_HOST_PORT_" + label] = Text(port.Value);
            values["NOMAD_IP_" + label] = values["NOMAD_HOST_IP_" + label] = port.HostIP;
            values["NOMAD_ADDR_" + label] = values["NOMAD_HOST_ADDR_" + label] = $"{host}:{Text(port.Value)}";
        }
    }

    private void AddTask(Dictionary<string, string> values, JobTask own)
    {
        values["NOMAD_TASK_NAME"] = own.Name;
        // The paths are those in a container.
        values["NOMAD_TASK_DIR"] = "/local";
        values["NOMAD_SECRETS_DIR"] = "/secrets";
        if (alloc.AllocatedResources?.Tasks?.GetValueOrDefault(own.Name) is not { } resources)
        {
            return;
        }

        values["NOMAD_CPU_LIMIT"] = Text(resources.Cpu.CpuShares);
        values["NOMAD_CPU_CORES"] = string.Join(',', resources.Cpu.ReservedCores ?? []);
        values["NOMAD_MEMORY_LIMIT"] = Text(resources.Memory.MemoryMB);
        if (resources.Memory.MemoryMaxMB > 0)
        {
            values["NOMAD_MEMORY_MAX_LIMIT"] = Text(resources.Memory.MemoryMaxMB);
        }
    }
}
