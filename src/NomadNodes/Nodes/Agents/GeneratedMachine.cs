using System.Collections.Concurrent;
using System.Globalization;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Nodes;

/// <summary>The resources and attributes of one size of machine. All nodes of that size share them, to save memory.</summary>
internal sealed class GeneratedMachine(MachineSize size)
{
    public const string CpuArch = "cpu.arch";
    public const string KernelArch = "kernel.arch";

    private const string Advertised = "unique.advertise.address";
    private const string Hostname = "unique.hostname";
    private const string IPAddress = "unique.network.ip-address";
    private const string Release = "nomad.version";
    private const string ConsulDatacenter = "consul.datacenter";

    // The signals of Linux, as a client reports them.
    private const string Signals =
        "SIGABRT,SIGALRM,SIGBUS,SIGCHLD,SIGCONT,SIGFPE,SIGHUP,SIGILL,SIGINT,SIGIO,SIGIOT,SIGKILL,SIGPIPE,SIGPROF,SIGQUIT,SIGSEGV,SIGSTOP,SIGSYS,"
        + "SIGTERM,SIGTRAP,SIGTSTP,SIGTTIN,SIGTTOU,SIGURG,SIGUSR1,SIGUSR2,SIGWINCH,SIGXCPU,SIGXFSZ";

    private const long MiB = 1L << 20;
    private const int MaxKnown = 256;

    private static readonly ConcurrentDictionary<MachineSize, GeneratedMachine> Known = [];

    private readonly CompactMap<string>?[] _attributes = new CompactMap<string>?[4];

    /// <summary>Gets the resources, without networks.</summary>
    public NodeResources Resources { get; } = ResourcesOf(size);

    private long MHzPerCore => size.MHz / size.Cores;

    public static GeneratedMachine Of(MachineSize size)
    {
        if (Known.TryGetValue(size, out var known))
        {
            return known;
        }

        if (Known.Count >= MaxKnown)
        {
            Known.Clear();
        }

        return Known[size] = new GeneratedMachine(size);
    }

    /// <summary>Gets the attributes of a node on such a machine.</summary>
    public CompactMap<string> AttributesOf(Node node, IntegrationSettings integrations, string release, string address)
    {
        var shared = _attributes[(integrations.Consul ? 2 : 0) + (integrations.Vault ? 1 : 0)] ??=
            CompactMap<string>.Of(Attributes(integrations));
        return shared.With(
            [Advertised, Hostname, IPAddress, Release, ConsulDatacenter], [node.HTTPAddr, node.Name, address, release, node.Datacenter]);
    }

    private static NodeResources ResourcesOf(MachineSize size)
    {
        var cpu = new NodeCpuResources
        {
            CpuShares = size.MHz,
            TotalCpuCores = (ushort)size.Cores,
            ReservableCpuCores = CpuTopology.CoreIds(size.Cores),
        };
        // Nomad: a client withholds its reserve. The topology that a server derives would have an overflow here, unless the cores divide
        // the CPU without a remainder.
        var topology = CpuTopology.Made(cpu).Topology! with { OverrideWitholdCompute = ulong.CreateSaturating(size.ReservedMHz) };
        return new NodeResources
        {
            Cpu = cpu,
            Processors = new() { Topology = topology },
            Memory = new() { MemoryMB = size.MemoryMB },
            Disk = new() { DiskMB = size.DiskMB },
            MinDynamicPort = 20_000,
            MaxDynamicPort = 32_000,
        };
    }

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    private Dictionary<string, string> Attributes(IntegrationSettings integrations)
    {
        var attributes = Attributes();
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

    private Dictionary<string, string> Attributes() => new()
    {
        [CpuArch] = "amd64",
        ["cpu.frequency"] = Text(MHzPerCore),
        ["cpu.modelname"] = string.Create(CultureInfo.InvariantCulture, $"Virtual CPU @ {MHzPerCore / 1000.0:0.00}GHz"),
        ["cpu.numcores"] = Text(size.Cores),
        ["cpu.reservablecores"] = Text(size.Cores),
        ["cpu.totalcompute"] = Text(size.MHz),
        ["cpu.usablecompute"] = Text(size.MHz - size.ReservedMHz),
        ["driver.docker"] = "1",
        ["driver.docker.version"] = "28.2.2",
        ["driver.exec"] = "1",
        ["driver.raw_exec"] = "1",
        [KernelArch] = "x86_64",
        ["kernel.name"] = "linux",
        ["kernel.version"] = "6.8.0",
        ["memory.totalbytes"] = Text(size.MemoryMB * MiB),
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
        [Advertised] = "",
        [Hostname] = "",
        [IPAddress] = "",
        ["unique.storage.bytestotal"] = Text(size.DiskMB * MiB),
        ["unique.storage.volume"] = "/dev/nvme0n1p1",
    };
}
