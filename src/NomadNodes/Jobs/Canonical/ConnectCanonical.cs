using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Converts the Consul Connect block of a service to its canonical form.</summary>
internal static class ConnectCanonical
{
    // A block without known defaults: it loses its empty members.
    private static readonly BlockDefaults Block = new();

    private static readonly BlockDefaults Upstream = new(
        ("DestinationName", ""),
        ("DestinationNamespace", ""),
        ("DestinationPartition", ""),
        ("DestinationPeer", ""),
        ("DestinationType", ""),
        ("LocalBindPort", 0L),
        ("Datacenter", ""),
        ("LocalBindAddress", ""),
        ("LocalBindSocketPath", ""),
        ("LocalBindSocketMode", ""),
        ("MeshGateway", new BlockDefaults(("Mode", "")) { IsImplied = true }),
        ("Config", null));

    private static readonly BlockDefaults ExposedPath = new(("Path", ""), ("Protocol", ""), ("LocalPathPort", 0L), ("ListenerPort", ""));

    private static readonly BlockDefaults Proxy = new(
        ("LocalServiceAddress", ""),
        ("LocalServicePort", 0L),
        ("Upstreams", Upstream),
        ("Expose", new BlockDefaults(("Paths", ExposedPath))),
        ("TransparentProxy", Block),
        ("Config", null));

    private static readonly BlockDefaults SidecarService =
        new(("Tags", null), ("Port", ""), ("Proxy", Proxy), ("DisableDefaultTCPCheck", false), ("Meta", null));

    private static readonly BlockDefaults SidecarTask = new(
        ("Name", ""),
        ("Driver", ""),
        ("User", ""),
        ("Config", null),
        ("Env", null),
        ("Resources", Block),
        ("Meta", null),
        ("KillTimeout", null),
        ("LogConfig", Block),
        ("ShutdownDelay", null),
        ("KillSignal", ""));

    private static readonly BlockDefaults Gateway = new(("Proxy", Block), ("Ingress", Block), ("Terminating", Block), ("Mesh", Block));

    private static readonly BlockDefaults Connect =
        new(("Native", false), ("SidecarService", SidecarService), ("SidecarTask", SidecarTask), ("Gateway", Gateway));

    public static AnyValue? Of(Dictionary<string, object?>? sent) => Connect.Of(sent);
}

/// <summary>Converts the consul block of a group or a task to its canonical form.</summary>
internal static class ConsulCanonical
{
    private static readonly BlockDefaults Consul = new(("Namespace", ""), ("Cluster", "default"), ("Partition", ""));

    /// <summary>Nomad: unlike most blocks, an empty one gets its defaults.</summary>
    public static AnyValue? Of(Dictionary<string, object?>? sent) => Consul.Of(sent is { Count: 0 } ? new() { ["Cluster"] = "" } : sent);
}
