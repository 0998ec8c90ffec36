using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>
/// Adds what Consul Connect needs: a service with a sidecar gets a proxy task and a port in its group, a gateway gets its task and its
/// port, and the task of a Connect-native service is marked if its group has a network.
/// </summary>
internal static class ConnectTasks
{
    private const string Proxy = "proxy";
    private const long EnvoyCpu = 250;
    private const long EnvoyMemoryMB = 128;
    private const long EnvoyLogFiles = 2;
    private const long EnvoyLogFileSizeMB = 2;
    private const long EnvoyShutdownDelay = 5 * GoDuration.Second;

    // Nomad: the port inside is the same as outside.
    private const long SamePort = -1;

    private static readonly string[] Gateways = ["Ingress", "Terminating", "Mesh"];

    private static readonly Constraint[] EnvoyConstraints =
        [ImpliedConstraints.Consul, new() { LTarget = "${attr.consul.grpc}", RTarget = "0", Operand = ">" }];

    public static bool HasSidecar(Service service) => service.Connect?.Map("SidecarService") is not null;

    /// <summary>Gets whether the group has its own network, which proxies need.</summary>
    public static bool HasOwnNetwork(TaskGroup group) =>
        group.Networks is [{ Mode: var mode }, ..] && (mode == "bridge" || mode.StartsWith("cni/", StringComparison.Ordinal));

    public static bool IsGateway(Service service) => GatewayRole(service) is not null;

    public static TaskGroup AddTo(TaskGroup group, Job job)
    {
        foreach (var service in group.Services ?? [])
        {
            if (HasSidecar(service) && HasOwnNetwork(group))
            {
                group = WithPort(WithEnvoy(group, service, job, Proxy), "connect-proxy-" + service.Name);
            }
            else if (GatewayRole(service) is { } role)
            {
                group = WithGatewayPort(WithEnvoy(group, service, job, role), service, role);
            }
            else if (service.Connect?.Member("Native") is true && group.Networks is [_, ..])
            {
                group = WithNative(group, service);
            }
        }

        return group;
    }

    private static string? GatewayRole(Service service) =>
        Array.Find(Gateways, type => service.Connect?.Map("Gateway")?.Map(type) is not null)?.ToLowerInvariant();

    private static TaskGroup WithEnvoy(TaskGroup group, Service service, Job job, string role)
    {
        var kind = $"connect-{role}:{service.Name}";
        if (group.Tasks?.Any(task => task.Kind == kind) == true)
        {
            return group;
        }

        var sent = new JobTaskRequest();
        var own = service.Connect!.Map("SidecarTask");
        if (own is not null)
        {
            // Values of another type are left out.
            _ = GoJson.Decode(WireBytes.Of(own), JobTaskRequest.Form, sent);
        }
        else
        {
            // Nomad: with any sidecar_task block, these values and the shutdown delay are those of an ordinary task.
            sent.Resources = new() { CPU = EnvoyCpu, MemoryMB = EnvoyMemoryMB };
            sent.LogConfig = new() { MaxFiles = EnvoyLogFiles, MaxFileSizeMB = EnvoyLogFileSizeMB };
        }

        sent.Name = sent.Name.Length > 0 ? sent.Name : $"connect-{role}-{service.Name}";
        sent.Kind = kind;
        AddEnvoyDefaults(sent, isSidecar: role == Proxy);
        var envoy = TaskCanonical.Of(sent, group.RestartPolicy!, new BlockOwner(job.ID, job.Name, job.Namespace, group.Name));
        envoy = envoy with { Constraints = EnvoyConstraints, ShutdownDelay = own is null ? EnvoyShutdownDelay : envoy.ShutdownDelay };
        return group with { Tasks = [.. group.Tasks ?? [], envoy] };
    }

    /// <summary>See https://developer.hashicorp.com/nomad/docs/job-specification/sidecar_task.</summary>
    private static void AddEnvoyDefaults(JobTaskRequest task, bool isSidecar)
    {
        task.Driver = task.Driver.Length > 0 ? task.Driver : "docker";
        task.Config ??= new()
        {
            ["image"] = isSidecar ? "${meta.connect.sidecar_image}" : "${meta.connect.gateway_image}",
            ["args"] = new List<object?>
            {
                "-c", "${NOMAD_SECRETS_DIR}/envoy_bootstrap.json", "-l", "${meta.connect.log_level}",
                "--concurrency", "${meta.connect.proxy_concurrency}", "--disable-hot-restart",
            },
        };
        task.Lifecycle = isSidecar ? new() { Hook = "prestart", Sidecar = true } : null;
    }

    /// <summary>Nomad: a gateway gets its port in any network mode. A group without a network is rejected later.</summary>
    private static TaskGroup WithGatewayPort(TaskGroup group, Service service, string role)
    {
        var label = $"connect-{role}-{service.Name}";
        return (group.Networks, role, service.PortLabel) switch
        {
            ([_, ..], "mesh", _) => WithPort(group, label + "-lan"),
            ([_, ..], "terminating", "") => WithService(WithPort(group, label), service, service with { PortLabel = label }),
            _ => group,
        };
    }

    private static TaskGroup WithService(TaskGroup group, Service sent, Service changed) =>
        group with { Services = [.. group.Services!.Select(service => ReferenceEquals(service, sent) ? changed : service)] };

    /// <summary>Adds a dynamic port to the first network of the group, unless it exists.</summary>
    public static TaskGroup WithPort(TaskGroup group, string label)
    {
        var network = group.Networks![0];
        if (network.DynamicPorts?.Any(port => port.Label == label) == true)
        {
            return group;
        }

        var port = new Port { Label = label, To = SamePort, HostNetwork = "default" };
        return group with { Networks = [network with { DynamicPorts = [.. network.DynamicPorts ?? [], port] }, .. group.Networks.Skip(1)] };
    }

    /// <summary>Marks the task that the service names. Nomad: a service without a task gets the only one.</summary>
    private static TaskGroup WithNative(TaskGroup group, Service service)
    {
        var name = service.TaskName.Length == 0 && group.Tasks is [var only] ? only.Name : service.TaskName;
        return WithService(group, service, service with { TaskName = name }) with
        {
            Tasks = group.Tasks?.Select(task => task.Name == name ? task with { Kind = "connect-native:" + service.Name } : task).ToList(),
        };
    }
}
