using System.Text.Json.Nodes;
using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Builders;

/// <summary>
/// Builds a node to register. Values that are not set are generated: by default, the node is ready and has plausible hardware and Docker.
/// </summary>
public sealed class NodeBuilder
{
    private readonly JsonObject _node = new() { ["Status"] = "ready" };

    internal NodeBuilder()
    {
    }

    /// <summary>Gets whether the test has set a member by its name.</summary>
    internal bool HasRawMembers { get; private set; }

    /// <summary>Sets the ID of the node.</summary>
    /// <param name="id">A UUID. The ID of an existing node registers that node again.</param>
    public NodeBuilder WithId(string id) => Set("ID", id);

    /// <summary>Sets the name of the node. The default is a generated name.</summary>
    public NodeBuilder Named(string name) => Set("Name", name);

    /// <summary>Sets the node pool. The pool is created if it does not exist.</summary>
    public NodeBuilder InPool(string pool) => Set("NodePool", pool);

    /// <summary>Sets the datacenter. The default is <c>dc1</c>.</summary>
    public NodeBuilder InDatacenter(string datacenter) => Set("Datacenter", datacenter);

    /// <summary>Sets the node class, a free text that constraints of jobs can refer to.</summary>
    public NodeBuilder WithClass(string nodeClass) => Set("NodeClass", nodeClass);

    /// <summary>Sets the status: <c>ready</c> (the default), <c>initializing</c>, <c>down</c> or <c>disconnected</c>.</summary>
    public NodeBuilder WithStatus(string status) => Set("Status", status);

    /// <summary>Makes the node ineligible for new allocations.</summary>
    public NodeBuilder Ineligible() => Set("SchedulingEligibility", "ineligible");

    /// <summary>
    /// Lets the machine boot: its node joins after this time on the cluster's clock. Until then, only the methods for agents know it.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The time is negative.</exception>
    public NodeBuilder JoinsAfter(TimeSpan time) => SetTime("JoinAfter", time);

    /// <summary>Keeps the node <c>initializing</c> for this time on the cluster's clock after it has joined.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The time is negative.</exception>
    public NodeBuilder ReadyAfter(TimeSpan time) => SetTime("ReadyAfter", time);

    /// <summary>Adds an entry to the metadata of the node.</summary>
    public NodeBuilder WithMeta(string key, string value) => WithEntry("Meta", key, value);

    /// <summary>
    /// Sets an attribute in place of all generated ones, such as <c>kernel.name</c>. Use <see cref="WithExtraAttribute"/> to keep them.
    /// </summary>
    public NodeBuilder WithAttribute(string key, string value) => WithEntry("Attributes", key, value);

    /// <summary>Adds an attribute to the generated ones, or changes the value of one of them.</summary>
    public NodeBuilder WithExtraAttribute(string key, string value) => WithEntry("ExtraAttributes", key, value);

    /// <summary>Sets the resources of the node.</summary>
    /// <param name="cpu">The CPU in MHz.</param>
    /// <param name="memory">The memory in MB.</param>
    /// <param name="disk">The disk space in MB.</param>
    public NodeBuilder WithResources(int cpu, int memory, int disk = 100_000) => Set("NodeResources", new JsonObject
    {
        ["Cpu"] = new JsonObject { ["CpuShares"] = cpu },
        ["Memory"] = new JsonObject { ["MemoryMB"] = memory },
        ["Disk"] = new JsonObject { ["DiskMB"] = disk },
        ["MinDynamicPort"] = 20_000,
        ["MaxDynamicPort"] = 32_000,
    });

    /// <summary>Sets a member of the node by its name in Nomad's API. The handle rejects a misspelled name.</summary>
    public NodeBuilder With(string member, JsonNode? value)
    {
        HasRawMembers = true;
        return Set(member, value);
    }

    internal JsonNode ToJson() => _node.DeepClone();

    private NodeBuilder WithEntry(string map, string key, string value)
    {
        if (_node[map] is not JsonObject entries)
        {
            _node[map] = entries = [];
        }

        entries[key] = value;
        return this;
    }

    private NodeBuilder SetTime(string member, TimeSpan time)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(time, TimeSpan.Zero);
        return Set(member, GoDurationText.Of(time));
    }

    private NodeBuilder Set(string member, JsonNode? value)
    {
        _node[member] = value;
        return this;
    }
}
