using System.Globalization;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Nodes;

/// <summary>
/// Fills in the properties of a plausible machine for a node that has only a few values. The generated values depend only on the node's ID,
/// so they are the same every time.
/// </summary>
internal static class NodeFiller
{
    private const int MHzPerCore = 2500;

    // The signals of Linux, as a client reports them.
    private const string Signals =
        "SIGABRT,SIGALRM,SIGBUS,SIGCHLD,SIGCONT,SIGFPE,SIGHUP,SIGILL,SIGINT,SIGIO,SIGIOT,SIGKILL,SIGPIPE,SIGPROF,SIGQUIT,SIGSEGV,SIGSTOP,SIGSYS,"
        + "SIGTERM,SIGTRAP,SIGTSTP,SIGTTIN,SIGTTOU,SIGURG,SIGUSR1,SIGUSR2,SIGWINCH,SIGXCPU,SIGXFSZ";

    private const string Hostname = "unique.hostname";
    private const string IPAddress = "unique.network.ip-address";
    private const string Release = "nomad.version";
    private const string CpuArch = "cpu.arch";
    private const string KernelArch = "kernel.arch";
    private const string ConsulDatacenter = "consul.datacenter";

    // All nodes share what they have in common, which is most of their memory.
    private static readonly Machine[] Machines = [new(cores: 4), new(cores: 8), new(cores: 16)];
    private static readonly NodeReservedResources NothingReserved = new();
    private static readonly NetworkResource Bridge = new() { Mode = "bridge", Device = "nomad" };
    private static readonly CompactMap<DriverInfo> Drivers = CompactMap<DriverInfo>.Of(new()
    {
        ["docker"] = Driver(new() { ["driver.docker"] = "true", ["driver.docker.version"] = "28.2.2" }),
        ["exec"] = Driver(new() { ["driver.exec"] = "true" }),
        ["raw_exec"] = Driver(new() { ["driver.raw_exec"] = "true" }),
    });

    /// <param name="node">The node, which must have an ID.</param>
    /// <param name="integrations">The other HashiCorp products of the cluster.</param>
    /// <param name="release">The version of Nomad that the node reports.</param>
    /// <param name="address">The node's IP address, or null for one that follows from its ID.</param>
    public static Node Fill(Node node, IntegrationSettings integrations, string release, string? address = null)
    {
        var id = UuidKey.Of(node.ID);
        var machine = Machines[(uint)id.Low % Machines.Length];
        address ??= LoopbackAddress.Of(id);
        var generated = machine.AttributesWith(integrations)
            .With([Hostname, IPAddress, Release, ConsulDatacenter], [node.Name, address, release, node.Datacenter]);
        NetworkResource[] networks =
            [new() { Mode = "host", Device = "eth0", CIDR = $"{address}/32", IP = address, MBits = 10_000 }, Bridge];
        return node with
        {
            HTTPAddr = node.HTTPAddr.Length == 0 ? $"{address}:4646" : node.HTTPAddr,
            Attributes = node.Attributes is ExtraAttributes extra ? Merge(generated, extra) : node.Attributes ?? generated,
            Drivers = node.Drivers ?? Drivers,
            NodeResources = node.NodeResources ?? machine.Resources with
            {
                Networks = networks,
                NodeNetworks = NodeNetworks(node, networks),
            },
            ReservedResources = node.ReservedResources ?? NothingReserved,
            Links = node.Links ?? CompactMap<string>.Empty,
            Meta = node.Meta ?? CompactMap<string>.Empty,
            HostVolumes = node.HostVolumes ?? CompactMap<HostVolume>.Empty,
            CSIControllerPlugins = node.CSIControllerPlugins ?? CompactMap<CSIInfo>.Empty,
            CSINodePlugins = node.CSINodePlugins ?? CompactMap<CSIInfo>.Empty,
            CgroupParent = node.CgroupParent.Length == 0 ? "nomad.slice" : node.CgroupParent,
        };
    }

    private static Dictionary<string, string> Merge(CompactMap<string> generated, ExtraAttributes extra)
    {
        var attributes = extra.AddTo(generated);
        if (extra.TryGetValue(CpuArch, out var arch) && !extra.ContainsKey(KernelArch))
        {
            attributes[KernelArch] = KernelArchOf(arch);
        }

        return attributes;
    }

    /// <summary>Converts Go's name of an architecture to that of Linux.</summary>
    private static string KernelArchOf(string cpuArch) => cpuArch switch
    {
        "amd64" => "x86_64",
        "arm64" => "aarch64",
        "386" => "i686",
        "arm" => "armv7l",
        _ => cpuArch,
    };

    /// <summary>Gives each host network an address. Returns null if the node has none; the registration then derives the list.</summary>
    private static NodeNetworkResource[]? NodeNetworks(Node node, NetworkResource[] networks)
    {
        if (node.HostNetworks is not { Count: > 0 } named)
        {
            return null;
        }

        var main = networks[0];
        var addresses = named.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => new NodeNetworkAddress
        {
            Family = "ipv4",
            Alias = pair.Key,
            Address = pair.Key == HostNetwork.Default ? main.IP : AddressOf(node, pair.Key, pair.Value),
            ReservedPorts = pair.Value.ReservedPorts,
        });
        var all = NodeResourcesCanonical.NodeNetworks(networks)!;
        all[0] = all[0] with { Addresses = [.. named.ContainsKey(HostNetwork.Default) ? [] : all[0].Addresses!, .. addresses] };
        return all;
    }

    /// <summary>Nomad: host networks that select the same interface and range are names of one address.</summary>
    private static string AddressOf(Node node, string name, HostNetwork network)
    {
        var selection = network is { CIDR: "", Interface: "" } ? name : $"{network.Interface} {network.CIDR}";
        return LoopbackAddress.Of(HashedId.Of($"{selection} of {UuidKey.Of(node.ID)}"));
    }

    private static Dictionary<string, string> Attributes(int cores, IntegrationSettings integrations)
    {
        var attributes = Attributes(cores);
        if (integrations.Consul)
        {
            attributes["consul.connect"] = "true";
            attributes[ConsulDatacenter] = "";
            attributes["consul.grpc"] = "8502";
            attributes["consul.version"] = "1.21.5";
        }

        if (integrations.Vault)
        {
            attributes["vault.accessible"] = "true";
            attributes["vault.version"] = "1.20.4";
        }

        return attributes;
    }

    private static Dictionary<string, string> Attributes(int cores) => new()
    {
        ["arch"] = "x86",
        [CpuArch] = "amd64",
        ["cpu.frequency"] = Text(MHzPerCore),
        ["cpu.modelname"] = "Virtual CPU @ 2.50GHz",
        ["cpu.numcores"] = Text(cores),
        ["cpu.reservablecores"] = Text(cores),
        ["cpu.totalcompute"] = Text(cores * MHzPerCore),
        ["cpu.usablecompute"] = Text(cores * MHzPerCore),
        ["driver.docker"] = "1",
        ["driver.docker.version"] = "28.2.2",
        ["driver.exec"] = "1",
        ["driver.raw_exec"] = "1",
        [KernelArch] = "x86_64",
        ["kernel.name"] = "linux",
        ["kernel.version"] = "6.8.0",
        ["memory.totalbytes"] = Text(cores * 4096L * 1024 * 1024),
        ["nomad.service_discovery"] = "true",
        [Release] = "",
        ["os.name"] = "ubuntu",
        ["os.signals"] = Signals,
        ["os.version"] = "24.04",
        ["plugins.cni.version.bridge"] = "v1.8.0",
        ["plugins.cni.version.firewall"] = "v1.8.0",
        ["plugins.cni.version.host-local"] = "v1.8.0",
        ["plugins.cni.version.loopback"] = "v1.8.0",
        ["plugins.cni.version.portmap"] = "v1.8.0",
        [Hostname] = "",
        [IPAddress] = "",
        ["unique.storage.volume"] = "/dev/nvme0n1p1",
    };

    private static DriverInfo Driver(Dictionary<string, string> attributes) => new()
    {
        Attributes = attributes,
        Detected = true,
        Healthy = true,
        HealthDescription = "Healthy",
    };

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>One size of machine, without the values of a single node.</summary>
    private sealed class Machine(int cores)
    {
        private readonly CompactMap<string>?[] _attributes = new CompactMap<string>?[4];

        public NodeResources Resources { get; } = new()
        {
            Cpu = new()
            {
                CpuShares = cores * MHzPerCore,
                TotalCpuCores = (ushort)cores,
                ReservableCpuCores = CpuTopology.CoreIds(cores),
            },
            Memory = new() { MemoryMB = cores * 4096 },
            Disk = new() { DiskMB = cores * 25_000 },
            MinDynamicPort = 20_000,
            MaxDynamicPort = 32_000,
        };

        public CompactMap<string> AttributesWith(IntegrationSettings integrations) =>
            _attributes[(integrations.Consul ? 2 : 0) + (integrations.Vault ? 1 : 0)] ??=
                CompactMap<string>.Of(Attributes(cores, integrations));
    }
}

/// <summary>Attributes of a requested node that <see cref="NodeFiller"/> adds to the generated ones. Any others replace those.</summary>
internal sealed class ExtraAttributes() : Dictionary<string, string>(StringComparer.Ordinal)
{
    /// <summary>Returns both sets of attributes. The extra ones take precedence.</summary>
    public Dictionary<string, string> AddTo(IReadOnlyDictionary<string, string> others) =>
        others.Where(pair => !ContainsKey(pair.Key)).Concat(this).ToDictionary(StringComparer.Ordinal);
}
