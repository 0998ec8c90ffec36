using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Adds the constraints that the blocks of a group imply. For example, a Consul service requires a node with Consul.</summary>
internal static class ImpliedConstraints
{
    public static readonly Constraint Consul = AtLeast("consul.version", "1.8.0");

    private static readonly Constraint Vault = new() { LTarget = "${attr.vault.version}", Operand = "is_set" };
    private static readonly Constraint ServiceDiscovery = new()
    {
        LTarget = "${attr.nomad.service_discovery}",
        RTarget = "true",
        Operand = "=",
    };
    private static readonly Constraint ServiceChecks = AtLeast("nomad.version", "1.4.0");
    private static readonly Constraint Identities = AtLeast("nomad.version", "1.7.0-a");

    // The CNI plugins of a bridge network.
    private static readonly Constraint[] Bridge =
    [
        .. new[] { "bridge", "firewall", "host-local", "loopback", "portmap" }
            .Select(plugin => AtLeast("plugins.cni.version." + plugin, "0.4.0")),
    ];

    /// <summary>
    /// Adds the constraints after those of the group, except existing ones, so that a job that was read can be sent back.
    /// </summary>
    public static IReadOnlyList<Constraint>? AddTo(TaskGroup group)
    {
        var own = group.Constraints ?? [];
        var added = Of(group).Except(own).ToList();
        return added.Count == 0 ? group.Constraints : [.. own, .. added];
    }

    /// <summary>Nomad: a task's services of Consul constrain the task. Its other services constrain the group.</summary>
    public static IReadOnlyList<Constraint>? AddTo(JobTask task) =>
        UsesConsul(task.Services) && task.Constraints?.Contains(Consul) != true ? [.. task.Constraints ?? [], Consul] : task.Constraints;

    private static bool UsesConsul(IReadOnlyList<Service>? services) =>
        services?.Any(service => service.Provider == Service.Consul) == true;

    private static IEnumerable<Constraint> Of(TaskGroup group)
    {
        var tasks = group.Tasks ?? [];
        if (tasks.Any(task => task.Vault is not null))
        {
            yield return Vault;
        }

        var signals = tasks.SelectMany(SignalsOf).Where(signal => signal.Length > 0).Distinct().Order(StringComparer.Ordinal).ToList();
        if (signals.Count > 0)
        {
            yield return new Constraint { LTarget = "${attr.os.signals}", RTarget = string.Join(',', signals), Operand = "set_contains" };
        }

        List<Service> services = [.. group.Services ?? [], .. tasks.SelectMany(task => task.Services ?? [])];
        if (services.Exists(service => service.Provider == Service.Nomad))
        {
            yield return ServiceDiscovery;
        }

        if (services.Exists(service => service is { Provider: Service.Nomad, Checks: not null }))
        {
            yield return ServiceChecks;
        }

        if (UsesConsul(group.Services))
        {
            yield return Consul;
        }

        if (tasks.Any(task => task.Identities is not null))
        {
            yield return Identities;
        }

        foreach (var plugin in (group.Networks ?? []).Any(network => network.Mode == "bridge") ? Bridge : [])
        {
            yield return plugin;
        }
    }

    private static IEnumerable<string> SignalsOf(JobTask task) =>
    [
        task.KillSignal,
        SignalOf(task.Vault),
        .. (task.Templates ?? []).Where(template => template.ChangeMode == "signal").Select(template => template.ChangeSignal),
    ];

    private static string SignalOf(AnyValue? vault) =>
        vault?.Member("ChangeMode") is "signal" && vault.Member("ChangeSignal") is string signal ? signal.ToUpperInvariant() : "";

    private static Constraint AtLeast(string attribute, string version) =>
        new() { LTarget = $"${{attr.{attribute}}}", RTarget = ">= " + version, Operand = "semver" };
}
