using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Converts a task to its canonical form, in which all defaults are filled in.</summary>
internal static class TaskCanonical
{
    private const long DefaultKillTimeout = 5 * GoDuration.Second;
    private const long DefaultLogFiles = 10;
    private const long DefaultLogFileSizeMB = 10;

    /// <param name="sent">The task as the client sent it.</param>
    /// <param name="restart">The canonical restart policy of the group.</param>
    /// <param name="group">The names of the job and the group.</param>
    public static JobTask Of(JobTaskRequest sent, RestartPolicy restart, BlockOwner group) => new()
    {
        Name = sent.Name,
        Driver = sent.Driver,
        User = sent.User,
        Config = OpaqueValues.OfUntyped(sent.Config),
        Env = OpaqueValues.Texts(sent.Env),
        Services = ServiceCanonical.Of(sent.Services, group with { Task = sent.Name }),
        // An empty block means that the task uses Vault.
        Vault = sent.Vault is { Count: 0 } ? new AnyValue(new Dictionary<string, object?>()) : OpaqueValues.OfTyped(sent.Vault),
        Secrets = OpaqueValues.OfTyped(sent.Secrets),
        Consul = ConsulCanonical.Of(sent.Consul),
        Templates = RequestList.Convert(sent.Templates, TemplateCanonical.Of),
        Constraints = PlacementCanonical.Constraints(sent.Constraints),
        Affinities = PlacementCanonical.Affinities(sent.Affinities),
        Resources = ResourcesCanonical.Of(sent.Resources),
        RestartPolicy = RestartCanonical.OfTask(restart, sent.RestartPolicy),
        DispatchPayload = OpaqueValues.OfTyped(sent.DispatchPayload),
        Lifecycle = sent.Lifecycle is { } lifecycle ? new TaskLifecycleConfig { Hook = lifecycle.Hook, Sidecar = lifecycle.Sidecar } : null,
        Meta = OpaqueValues.Texts(sent.Meta),
        KillTimeout = sent.KillTimeout ?? DefaultKillTimeout,
        LogConfig = Logs(sent.LogConfig),
        Artifacts = RequestList.Convert(sent.Artifacts, ArtifactCanonical.Of),
        Leader = sent.Leader,
        ShutdownDelay = sent.ShutdownDelay,
        VolumeMounts = VolumeCanonical.Mounts(sent.VolumeMounts),
        ScalingPolicies = RequestList.Convert(
            sent.ScalingPolicies, policy => ScalingCanonical.OfTask(policy, group with { Task = sent.Name })),
        KillSignal = sent.KillSignal,
        Kind = sent.Kind,
        CSIPluginConfig = VolumeCanonical.Plugin(sent.CSIPluginConfig),
        Identity = IdentityCanonical.Default(sent.Identity),
        Identities = IdentityCanonical.Others(sent.Identities),
        Actions = RequestList.Convert(sent.Actions, action =>
            new TaskAction { Name = action.Name, Command = action.Command, Args = OpaqueValues.Texts(action.Args) }),
        Schedule = OpaqueValues.OfTyped(sent.Schedule),
    };

    private static LogConfig Logs(LogConfigRequest? sent) => new()
    {
        MaxFiles = sent?.MaxFiles ?? DefaultLogFiles,
        MaxFileSizeMB = sent?.MaxFileSizeMB ?? DefaultLogFileSizeMB,
        Disabled = sent?.Disabled ?? false,
    };
}

/// <summary>
/// Converts the workload identities of a task. Nomad: every task has an identity with the name "default" for the cluster itself.
/// </summary>
internal static class IdentityCanonical
{
    private const string DefaultName = "default";
    private const string DefaultAudience = "nomadproject.io";

    public static WorkloadIdentity Default(WorkloadIdentityRequest? sent) =>
        Of(sent ?? new()) with { Name = DefaultName, Audience = [DefaultAudience] };

    public static IReadOnlyList<WorkloadIdentity>? Others(List<WorkloadIdentityRequest?>? sent) => RequestList.Convert(sent, Of);

    public static WorkloadIdentity Of(WorkloadIdentityRequest sent) => new()
    {
        Name = sent.Name,
        Audience = OpaqueValues.Texts(sent.Audience),
        ChangeMode = sent.ChangeMode,
        ChangeSignal = sent.ChangeSignal.ToUpperInvariant(),
        Env = sent.Env,
        File = sent.File,
        Filepath = sent.Filepath,
        ServiceName = sent.ServiceName,
        TTL = sent.TTL,
        ExtraClaims = OpaqueValues.Texts(sent.ExtraClaims),
    };
}

/// <summary>Converts the resources that a task requests.</summary>
internal static class ResourcesCanonical
{
    private const long DefaultCpu = 100;
    private const long DefaultMemoryMB = 300;

    /// <summary>Nomad: if a task requests cores, the default for its CPU is 0 MHz.</summary>
    public static Resources Of(ResourcesRequest? sent) => new()
    {
        CPU = sent?.CPU ?? (sent?.Cores > 0 ? 0 : DefaultCpu),
        Cores = sent?.Cores ?? 0,
        MemoryMB = sent?.MemoryMB ?? DefaultMemoryMB,
        MemoryMaxMB = sent?.MemoryMaxMB ?? 0,
        DiskMB = sent?.DiskMB ?? 0,
        IOPS = sent?.IOPS ?? 0,
        Networks = NetworkCanonical.Of(sent?.Networks),
        Devices = RequestList.Convert(sent?.Devices, Device),
        NUMA = OpaqueValues.OfTyped(sent?.NUMA),
        SecretsMB = sent?.SecretsMB ?? 0,
    };

    private static RequestedDevice Device(RequestedDeviceRequest device) => new()
    {
        Name = device.Name,
        Count = device.Count ?? 1,
        Constraints = PlacementCanonical.Constraints(device.Constraints),
        Affinities = PlacementCanonical.Affinities(device.Affinities),
        FirstAvailable = OpaqueValues.OfTyped(device.FirstAvailable),
    };
}

/// <summary>Converts the networks of groups and tasks.</summary>
internal static class NetworkCanonical
{
    // Nomad: the host network of ports that do not name one.
    private const string DefaultHostNetwork = "default";

    public static IReadOnlyList<NetworkResource>? Of(List<NetworkResourceRequest?>? sent) =>
        RequestList.Convert(sent, network => new NetworkResource
        {
            Mode = network.Mode,
            Device = network.Device,
            CIDR = network.CIDR,
            IP = network.IP,
            Hostname = network.Hostname,
            MBits = network.MBits ?? 0,
            DNS = network.DNS is { } dns ? new DNSConfig { Servers = dns.Servers, Searches = dns.Searches, Options = dns.Options } : null,
            ReservedPorts = RequestList.Convert(network.ReservedPorts!, Port),
            DynamicPorts = RequestList.Convert(network.DynamicPorts!, Port),
            CNI = network.CNI is { } cni ? new CNIConfig { Args = OpaqueValues.Texts(cni.Args) } : null,
        });

    private static Port Port(PortRequest port) => new()
    {
        Label = port.Label,
        Value = port.Value,
        To = port.To,
        HostNetwork = port.HostNetwork.Length > 0 ? port.HostNetwork : DefaultHostNetwork,
        IgnoreCollision = port.IgnoreCollision,
    };
}
