using System.Text.Json.Nodes;
using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Builders;

/// <summary>
/// Builds a job to register. By default, the job is a service with one group <c>group</c> and one Docker task <c>task</c> that fits on any
/// node.
/// </summary>
public sealed class JobBuilder
{
    private static readonly TimeSpan DefaultHealthyDeadline = TimeSpan.FromMinutes(5);

    private readonly JsonObject _config = new() { ["image"] = "example:1" };
    private readonly JsonObject _task;
    private readonly JsonObject _group;
    private readonly JsonObject _job;

    internal JobBuilder(string id)
    {
        _task = new JsonObject { ["Name"] = "task", ["Driver"] = "docker", ["Config"] = _config };
        _group = new JsonObject { ["Name"] = "group", ["Count"] = 1, ["Tasks"] = new JsonArray(_task) };
        _job = new JsonObject { ["ID"] = id, ["Datacenters"] = new JsonArray("*"), ["TaskGroups"] = new JsonArray(_group) };
        WithResources(100, 64);
    }

    /// <summary>Gets whether the test has set a member by its name.</summary>
    internal bool HasRawMembers { get; private set; }

    /// <summary>Sets the type of the job: <c>service</c> (the default), <c>batch</c>, <c>system</c> or <c>sysbatch</c>.</summary>
    /// <remarks>The last two reset the count to 1 for each node. To change it, call <see cref="WithCount"/> afterwards.</remarks>
    public JobBuilder OfType(string type)
    {
        // Nomad: the count of a group in a system job can only be 0 or 1.
        if (type is "system" or "sysbatch")
        {
            _group.Remove("Count");
        }

        return Set("Type", type);
    }

    /// <summary>Sets the node pool of the job. The default is <c>default</c>.</summary>
    public JobBuilder InPool(string pool) => Set("NodePool", pool);

    /// <summary>Sets the namespace of the job, which must exist. The default is <c>default</c>.</summary>
    public JobBuilder InNamespace(string name) => Set("Namespace", name);

    /// <summary>
    /// Sets the datacenters in which the job may run. The wildcards <c>*</c> and <c>?</c> are supported. The default is <c>*</c>.
    /// </summary>
    public JobBuilder InDatacenters(params string[] datacenters) =>
        Set("Datacenters", new JsonArray([.. datacenters.Select(name => JsonValue.Create(name))]));

    /// <summary>Sets the priority of the job, from 1 to 100. The default is 50.</summary>
    public JobBuilder WithPriority(int priority) => Set("Priority", priority);

    /// <summary>Sets the number of allocations. The default is 1.</summary>
    public JobBuilder WithCount(int count)
    {
        _group["Count"] = count;
        return this;
    }

    /// <summary>Adds an entry to the metadata of the job.</summary>
    public JobBuilder WithMeta(string key, string value)
    {
        if (_job["Meta"] is not JsonObject meta)
        {
            _job["Meta"] = meta = [];
        }

        meta[key] = value;
        return this;
    }

    /// <summary>
    /// Adds a constraint on the nodes that the job may run on, such as <c>WithConstraint("${node.class}", "=", "a100")</c>.
    /// </summary>
    public JobBuilder WithConstraint(string left, string operand, string right)
    {
        if (_job["Constraints"] is not JsonArray constraints)
        {
            _job["Constraints"] = constraints = [];
        }

        constraints.Add(new JsonObject { ["LTarget"] = left, ["Operand"] = operand, ["RTarget"] = right });
        return this;
    }

    /// <summary>Sets the resources that each allocation requires. The default is 100 MHz and 64 MB.</summary>
    /// <param name="cpu">The CPU in MHz.</param>
    /// <param name="memory">The memory in MB.</param>
    public JobBuilder WithResources(int cpu, int memory)
    {
        _task["Resources"] = new JsonObject { ["CPU"] = cpu, ["MemoryMB"] = memory };
        return this;
    }

    /// <summary>Sets the block <c>migrate</c>, which decides how a drain moves the allocations of a service.</summary>
    /// <param name="maxParallel">The number of allocations that move at a time. Nomad's default is 1.</param>
    /// <param name="minHealthyTime">The time that a replacement must run to be healthy, or null for Nomad's default of 10 s.</param>
    /// <param name="healthyDeadline">
    /// The time in which a replacement must become healthy, or null for Nomad's default of 5 min. If <paramref name="minHealthyTime"/> is
    /// longer than that default, null means 5 min more than that time.
    /// </param>
    public JobBuilder WithMigrate(int maxParallel, TimeSpan? minHealthyTime = null, TimeSpan? healthyDeadline = null)
    {
        // Nomad: a job is rejected if its deadline is shorter than its minimum time.
        if (minHealthyTime > DefaultHealthyDeadline)
        {
            healthyDeadline ??= minHealthyTime + DefaultHealthyDeadline;
        }

        _group["Migrate"] = new JsonObject
        {
            ["MaxParallel"] = maxParallel,
            ["MinHealthyTime"] = minHealthyTime?.Ticks * TimeSpan.NanosecondsPerTick,
            ["HealthyDeadline"] = healthyDeadline?.Ticks * TimeSpan.NanosecondsPerTick,
        };
        return this;
    }

    /// <summary>
    /// Makes the task exit after some time on the cluster's clock. By default, the task of a batch job runs for 10 s, and a service never
    /// exits.
    /// </summary>
    /// <param name="after">The time that the task runs.</param>
    /// <param name="exitCode">The exit code. Any value other than 0 is a failure.</param>
    public JobBuilder Ending(TimeSpan after, int exitCode = 0)
    {
        _config["run_for"] = GoDurationText.Of(after);
        _config["exit_code"] = exitCode;
        return this;
    }

    /// <summary>Makes the task go on running after its stop, for some time on the cluster's clock. By default, it ends at once.</summary>
    /// <param name="time">The time that the task needs to end after its kill signal.</param>
    /// <param name="killTimeout">
    /// The time after which the client kills the task, or null for <paramref name="time"/>. As in Nomad, the client's
    /// <c>max_kill_timeout</c> limits it, to 30 s by default, and that of a service cannot exceed its progress deadline.
    /// </param>
    public JobBuilder StoppingSlowly(TimeSpan time, TimeSpan? killTimeout = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(time, TimeSpan.Zero);
        _config["kill_after"] = GoDurationText.Of(time);
        _task["KillTimeout"] = (killTimeout ?? time).Ticks * TimeSpan.NanosecondsPerTick;
        return this;
    }

    /// <summary>Sets a member of the job by its name in Nomad's API. The handle rejects a misspelled name.</summary>
    public JobBuilder With(string member, JsonNode? value)
    {
        HasRawMembers = true;
        return Set(member, value);
    }

    /// <summary>Sets a member of the group by its name in Nomad's API. The handle rejects a misspelled name.</summary>
    public JobBuilder WithInGroup(string member, JsonNode? value)
    {
        HasRawMembers = true;
        _group[member] = value;
        return this;
    }

    internal JsonObject ToJson() => (JsonObject)_job.DeepClone();

    private JobBuilder Set(string member, JsonNode? value)
    {
        _job[member] = value;
        return this;
    }
}
