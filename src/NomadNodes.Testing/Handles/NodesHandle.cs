using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using NomadNodes.Testing.Builders;
using NomadNodes.Testing.Control;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Handles;

/// <summary>
/// Registers, reads and removes nodes, controls the behavior of their agents, and waits for changes. All methods take the full ID of a
/// node.
/// </summary>
public sealed class NodesHandle
{
    private readonly ServerLink _link;

    internal NodesHandle(ServerLink link) => _link = link;

    /// <summary>
    /// Registers a node. By default, it is ready and has plausible hardware. For a machine that boots, the method returns at once.
    /// </summary>
    public async Task<NomadNode> AddAsync(Action<NodeBuilder>? build = null, CancellationToken cancellationToken = default) =>
        (await AddAsync(1, (node, _) => build?.Invoke(node), cancellationToken))[0];

    /// <summary>Registers several nodes in one write. The builder receives the zero-based number of each node.</summary>
    public async Task<IReadOnlyList<NomadNode>> AddAsync(
        int count, Action<NodeBuilder, int>? build = null, CancellationToken cancellationToken = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 1);
        var nodes = new JsonArray();
        var hasRawMembers = false;
        for (var i = 0; i < count; i++)
        {
            var node = new NodeBuilder();
            build?.Invoke(node, i);
            nodes.Add(node.ToJson());
            hasRawMembers |= node.HasRawMembers;
        }

        await _link.CheckSpellingAsync("Node", hasRawMembers ? nodes : null, cancellationToken);
        return await RegisterAsync(new JsonObject { ["Nodes"] = nodes, ["Fill"] = true }, cancellationToken);
    }

    /// <summary>
    /// Registers nodes. The parameter has the form of the body of <c>PUT /_emulator/nodes</c>: a node, a list of nodes, or <c>{"Nodes":
    /// […], "Fill": true}</c>. Existing nodes register again.
    /// </summary>
    public async Task<IReadOnlyList<NomadNode>> RegisterAsync(JsonNode nodes, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(nodes);
        var response = await _link.PutAsync<Registered>("/_emulator/nodes", nodes, cancellationToken);
        return await ParallelReads.RunAsync(response.Nodes, (node, stop) => GetAddedAsync(node.ID, stop), cancellationToken);
    }

    /// <summary>
    /// Sets the size of the generated fleet, by adding or removing the difference to its present size. Nodes that were registered in
    /// another way are not affected.
    /// </summary>
    /// <param name="count">The number of nodes, from 0 to 100,000.</param>
    /// <param name="template">Configures the nodes.</param>
    /// <param name="pools">The node pools among which the nodes are distributed, with a weight for each pool.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    public async Task<FleetSize> ScaleAsync(
        int count,
        Action<NodeBuilder>? template = null,
        IReadOnlyDictionary<string, double>? pools = null,
        CancellationToken cancellationToken = default)
    {
        var node = new NodeBuilder();
        template?.Invoke(node);
        await _link.CheckSpellingAsync("Node", node.HasRawMembers ? node.ToJson() : null, cancellationToken);
        var request = new JsonObject { ["Count"] = count, ["Template"] = node.ToJson() };
        if (pools is not null)
        {
            request["Pools"] = LinkJson.NodeOf(pools);
        }

        return await _link.PostAsync<FleetSize>("/_emulator/nodes/scale", request, cancellationToken);
    }

    /// <summary>Gets a node.</summary>
    /// <exception cref="NomadControlException">The node does not exist.</exception>
    public Task<NomadNode> GetAsync(string id, CancellationToken cancellationToken = default) =>
        _link.GetAsync<NomadNode>(PathOf(id), cancellationToken);

    /// <summary>Gets a node, or null if it does not exist.</summary>
    public Task<NomadNode?> FindOrNullAsync(string id, CancellationToken cancellationToken = default) =>
        _link.FindOrNullAsync<NomadNode>(PathOf(id), cancellationToken);

    /// <summary>Gets the nodes.</summary>
    /// <param name="filter">An expression in Nomad's filter language, or null for all nodes.</param>
    /// <param name="prefix">The beginning of the node IDs.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    public Task<IReadOnlyList<NomadNodeStub>> ListAsync(
        string? filter = null, string? prefix = null, CancellationToken cancellationToken = default) =>
        _link.GetAsync<IReadOnlyList<NomadNodeStub>>(
            LinkPath.WithQuery("/v1/nodes", ("filter", filter), ("prefix", prefix)), cancellationToken);

    /// <summary>Gets the state of the node's agent.</summary>
    public Task<NomadAgent> AgentAsync(string id, CancellationToken cancellationToken = default) =>
        _link.GetAsync<NomadAgent>(ControlPathOf(id), cancellationToken);

    /// <summary>Makes the agent report a status: <c>initializing</c>, <c>ready</c>, <c>down</c> or <c>disconnected</c>.</summary>
    /// <returns>The index of the write, or 0 if nothing changed. A second <c>down</c> evaluates the node's jobs again.</returns>
    public Task<ulong> SetStatusAsync(string id, string status, CancellationToken cancellationToken = default) =>
        ActAsync(id, "status", new JsonObject { ["Status"] = status }, cancellationToken);

    /// <summary>Makes the agent report a node event.</summary>
    public Task<ulong> AddEventAsync(
        string id,
        string message,
        string subsystem = "Cluster",
        IReadOnlyDictionary<string, string>? details = null,
        CancellationToken cancellationToken = default)
    {
        var nodeEvent = new JsonObject { ["Message"] = message, ["Subsystem"] = subsystem };
        if (details is not null)
        {
            nodeEvent["Details"] = LinkJson.NodeOf(details);
        }

        return ActAsync(id, "events", new JsonArray(nodeEvent), cancellationToken);
    }

    /// <summary>
    /// Makes the agent report the health of a driver. The node gets an event, and no new allocations that need an unhealthy driver. Its
    /// allocations keep running until a reboot. The history counts the node as unavailable until the driver recovers. If the
    /// machine is off or booting, the report takes effect when its agent starts.
    /// </summary>
    /// <param name="id">The node's ID.</param>
    /// <param name="driver">The name of a driver that the node lists, such as <c>docker</c>.</param>
    /// <param name="healthy">Whether the driver works.</param>
    /// <param name="detected">False for a driver that the machine lacks. It cannot be healthy.</param>
    /// <param name="description">The driver's <c>HealthDescription</c>, or null for a usual one.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <returns>The index of the write, or 0 if the node has not changed.</returns>
    /// <exception cref="NomadControlException">The node lacks the driver, or its running machine sends no heartbeats.</exception>
    public Task<ulong> SetDriverAsync(
        string id,
        string driver,
        bool healthy,
        bool detected = true,
        string? description = null,
        CancellationToken cancellationToken = default)
    {
        var request = LinkJson.NodeOf(new { Name = driver, Healthy = healthy, Detected = detected, HealthDescription = description });
        return ActAsync(id, "driver", request, cancellationToken);
    }

    /// <summary>Makes the agent send a heartbeat.</summary>
    public Task<ulong> HeartbeatAsync(string id, CancellationToken cancellationToken = default) =>
        ActAsync(id, "heartbeat", null, cancellationToken);

    /// <summary>
    /// Stops or resumes the heartbeats of the agent. A node without heartbeats goes down when its heartbeat TTL expires on the cluster's
    /// clock. To resume the heartbeats of a terminated machine starts it.
    /// </summary>
    public Task<NomadAgent> SilenceAsync(string id, bool silent = true, CancellationToken cancellationToken = default) =>
        _link.PutAsync<NomadAgent>(ControlPathOf(id) + "/silence", new JsonObject { ["Silent"] = silent }, cancellationToken);

    /// <summary>Expires the heartbeat TTL of the node at once. The node is down until the agent sends a heartbeat.</summary>
    public Task<ulong> ExpireAsync(string id, CancellationToken cancellationToken = default) =>
        ActAsync(id, "expire", null, cancellationToken);

    /// <summary>Sets whether the server can connect to the agent.</summary>
    public Task<NomadAgent> SetReachableAsync(string id, bool reachable, CancellationToken cancellationToken = default) =>
        _link.PutAsync<NomadAgent>(ControlPathOf(id) + "/reachable", new JsonObject { ["Reachable"] = reachable }, cancellationToken);

    /// <summary>
    /// Sets the usage of the machine in <c>/v1/client/stats</c> and the metrics, each from 0 to 1. A value that is null is simulated.
    /// </summary>
    public Task SetUsageAsync(
        string id, double? cpu = null, double? memory = null, double? disk = null, CancellationToken cancellationToken = default) =>
        _link.SendAsync(
            HttpMethod.Put,
            ControlPathOf(id) + "/usage",
            new JsonObject { ["Cpu"] = cpu, ["Memory"] = memory, ["Disk"] = disk },
            cancellationToken);

    /// <summary>
    /// Ends the machine, as a cloud does. A node that has joined stays: it is silent and unreachable, and goes down when its heartbeat TTL
    /// expires. A machine that still boots never joins, and neither does one whose node was purged. The machine stays off until
    /// a reboot, a registration, or the end of its silence.
    /// </summary>
    /// <param name="id">The node's ID.</param>
    /// <param name="byService">
    /// True in a fake cloud: the end of a busy machine then gets the warning <see cref="WarningKinds.RemovedWhileRunning"/>. False for the
    /// test's own trouble, which gets no warning and no hint.
    /// </param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <returns>False if the cluster has no such machine, for example after a purge of its node.</returns>
    public Task<bool> TerminateAsync(string id, bool byService, CancellationToken cancellationToken = default) =>
        SendIfKnownAsync(HttpMethod.Put, ControlPathOf(id) + "/terminate", new JsonObject { ["ByService"] = byService }, cancellationToken);

    /// <summary>
    /// Turns the machine off and on, and returns at once. Its node keeps its ID, name, pool, metadata and eligibility. It goes down if the
    /// machine is off for longer than its heartbeat TTL. Otherwise, it keeps its allocations, and their tasks start again.
    /// </summary>
    /// <param name="id">The node's ID.</param>
    /// <param name="byService">
    /// True in a fake cloud: the end of a busy machine then gets the warning <see cref="WarningKinds.RemovedWhileRunning"/>. False for the
    /// test's own trouble, which gets no warning and no hint.
    /// </param>
    /// <param name="joinAfter">
    /// The time on the cluster's clock for which the machine is off. The default is a minute if <paramref name="byService"/> is true, and
    /// otherwise zero.
    /// </param>
    /// <param name="readyAfter">The time for which the node is then <c>initializing</c>.</param>
    /// <param name="meta">The new static metadata, or null to keep it. It replaces all values that were not set at run time.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="ArgumentOutOfRangeException">A time is negative.</exception>
    public Task<NomadAgent> RebootAsync(
        string id,
        bool byService,
        TimeSpan? joinAfter = null,
        TimeSpan readyAfter = default,
        IReadOnlyDictionary<string, string>? meta = null,
        CancellationToken cancellationToken = default) =>
        SendRebootAsync(id, byService, joinAfter, readyAfter, meta, extraAttributes: null, cancellationToken);

    /// <summary>Turns the machine off and on, and lets it come back with other attributes. It returns at once.</summary>
    /// <param name="id">The node's ID.</param>
    /// <param name="extraAttributes">
    /// The attributes that are added or changed when the node joins again, such as <c>kernel.version</c>. The others stay.
    /// </param>
    /// <param name="byService">False for a failure that the test injects. Otherwise, the reboot counts as that of the service.</param>
    /// <param name="joinAfter">
    /// The time on the cluster's clock for which the machine is off. The default is a minute, or zero if <paramref name="byService"/> is
    /// false.
    /// </param>
    /// <param name="readyAfter">The time for which the node is then <c>initializing</c>.</param>
    /// <param name="meta">The new static metadata, or null to keep it.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="ArgumentOutOfRangeException">A time is negative.</exception>
    public Task<NomadAgent> RebootAsync(
        string id,
        IReadOnlyDictionary<string, string> extraAttributes,
        bool? byService = null,
        TimeSpan? joinAfter = null,
        TimeSpan readyAfter = default,
        IReadOnlyDictionary<string, string>? meta = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(extraAttributes);
        return SendRebootAsync(id, byService, joinAfter, readyAfter, meta, extraAttributes, cancellationToken);
    }

    /// <summary>
    /// Sets a value of the node's dynamic metadata, as <c>nomad node meta apply</c> does. It outlasts a reboot. The node has it
    /// at once, unless you set <see cref="NomadServerOptions.MetaDelay"/>.
    /// </summary>
    /// <param name="id">The node's ID.</param>
    /// <param name="key">The name of the value.</param>
    /// <param name="value">The value, or null to remove it.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadControlException">The key is not valid, or the server cannot reach the node.</exception>
    public Task SetMetaAsync(string id, string key, string? value, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(id);
        ArgumentNullException.ThrowIfNull(key);
        var request = new JsonObject { ["NodeID"] = id, ["Meta"] = new JsonObject { [key] = value } };
        return _link.SendAsync(HttpMethod.Post, "/v1/client/metadata", request, cancellationToken);
    }

    /// <summary>Removes the node at once. A machine that still boots never joins.</summary>
    public Task<ulong> RemoveAsync(string id, CancellationToken cancellationToken = default) =>
        _link.WriteAsync(HttpMethod.Delete, ControlPathOf(id), null, cancellationToken);

    /// <summary>Starts a drain, as an operator does.</summary>
    /// <param name="id">The node's ID.</param>
    /// <param name="deadline">
    /// The time until remaining allocations are stopped. The default is one hour. Zero means no deadline, and a negative value stops them
    /// at once.
    /// </param>
    /// <param name="ignoreSystemJobs">Whether allocations of system jobs keep running.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    public Task DrainAsync(
        string id, TimeSpan? deadline = null, bool ignoreSystemJobs = false, CancellationToken cancellationToken = default)
    {
        var nanoseconds = (deadline ?? TimeSpan.FromHours(1)).Ticks * TimeSpan.NanosecondsPerTick;
        var spec = new JsonObject { ["Deadline"] = nanoseconds, ["IgnoreSystemJobs"] = ignoreSystemJobs };
        return _link.SendAsync(HttpMethod.Put, PathOf(id) + "/drain", new JsonObject { ["DrainSpec"] = spec }, cancellationToken);
    }

    /// <summary>Gets the drains that have not ended, and what they wait for.</summary>
    public async Task<IReadOnlyList<NomadDrain>> DrainsAsync(CancellationToken cancellationToken = default) =>
        (await _link.GetAsync<DrainList>("/_emulator/drains", cancellationToken)).Drains;

    /// <summary>Cancels the drain of a node. The node stays ineligible.</summary>
    public Task CancelDrainAsync(string id, CancellationToken cancellationToken = default) =>
        CancelDrainAsync(id, markEligible: false, cancellationToken);

    /// <summary>Cancels the drain of a node, and can make the node eligible in the same write.</summary>
    /// <param name="id">The node's ID.</param>
    /// <param name="markEligible">
    /// True to make the node eligible, as <c>nomad node drain -disable</c> does. No reader then sees it ineligible without a drain.
    /// </param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    public Task CancelDrainAsync(string id, bool markEligible, CancellationToken cancellationToken = default)
    {
        var request = new JsonObject { ["DrainSpec"] = null, ["MarkEligible"] = markEligible };
        return _link.SendAsync(HttpMethod.Put, PathOf(id) + "/drain", request, cancellationToken);
    }

    /// <summary>Sets whether the scheduler may place new allocations on the node.</summary>
    public Task SetEligibilityAsync(string id, bool eligible, CancellationToken cancellationToken = default) =>
        _link.SendAsync(
            HttpMethod.Put,
            PathOf(id) + "/eligibility",
            new JsonObject { ["Eligibility"] = eligible ? "eligible" : "ineligible" },
            cancellationToken);

    /// <summary>Waits until a node meets a condition. The node of a machine that boots must join first.</summary>
    /// <param name="id">The node's ID.</param>
    /// <param name="isIt">The condition. It is evaluated at once and after each change of the node.</param>
    /// <param name="timeout">The timeout in real time, or null to use <see cref="NomadServerOptions.Patience"/> (30 s by default).</param>
    /// <param name="cancellationToken">A token that cancels the wait.</param>
    /// <exception cref="NomadTimeoutException">The condition was not met in time.</exception>
    /// <exception cref="NomadControlException">The node does not exist or was removed.</exception>
    public async Task<NomadNode> WaitForAsync(
        string id, Func<NomadNode, bool> isIt, TimeSpan? timeout = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(isIt);
        var hasJoined = true;
        var node = await WaitAsync();
        if (node is null && await SendIfKnownAsync(HttpMethod.Get, ControlPathOf(id), null, cancellationToken))
        {
            hasJoined = false;
            node = await WaitAsync();
        }

        return node ?? await GetAsync(id, cancellationToken);

        Task<NomadNode?> WaitAsync() => _link.WaitAsync<NomadNode>(PathOf(id), IsOver, $"node {id}", timeout, cancellationToken, id);

        bool IsOver(NomadNode? seen)
        {
            hasJoined |= seen is not null;
            return seen is null ? hasJoined : isIt(seen);
        }
    }

    /// <summary>Waits until a node no longer exists. A machine that still boots counts as a node.</summary>
    /// <exception cref="NomadTimeoutException">The node was not removed in time.</exception>
    public Task WaitForRemovalAsync(string id, TimeSpan? timeout = null, CancellationToken cancellationToken = default)
    {
        var hasJoined = false;
        return _link.WaitAsync<NomadNode>(PathOf(id), IsGoneAsync, $"node {id} to be gone", timeout, cancellationToken);

        async Task<bool> IsGoneAsync(NomadNode? seen, CancellationToken token)
        {
            hasJoined |= seen is not null;
            if (hasJoined)
            {
                return seen is null;
            }

            // The node is read again, because its machine can have joined in the meantime.
            return !await IsBootingAsync(id, token) && await FindOrNullAsync(id, token) is null;
        }
    }

    /// <summary>Waits until the list of all nodes meets a condition.</summary>
    /// <exception cref="NomadTimeoutException">The condition was not met in time.</exception>
    public async Task<IReadOnlyList<NomadNodeStub>> WaitForAllAsync(
        Func<IReadOnlyList<NomadNodeStub>, bool> isIt, TimeSpan? timeout = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(isIt);
        return (await _link.WaitAsync<IReadOnlyList<NomadNodeStub>>(
            "/v1/nodes", nodes => isIt(nodes!), "the nodes", timeout, cancellationToken))!;
    }

    private static string PathOf(string id) => $"/v1/node/{LinkPath.Segment(id)}";

    private static string ControlPathOf(string id) => $"/_emulator/node/{LinkPath.Segment(id)}";

    private Task<ulong> ActAsync(string id, string call, JsonNode? body, CancellationToken cancellationToken) =>
        _link.WriteAsync(HttpMethod.Put, $"{ControlPathOf(id)}/{call}", body, cancellationToken);

    private Task<NomadAgent> SendRebootAsync(
        string id,
        bool? byService,
        TimeSpan? joinAfter,
        TimeSpan readyAfter,
        IReadOnlyDictionary<string, string>? meta,
        IReadOnlyDictionary<string, string>? extraAttributes,
        CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(joinAfter ?? TimeSpan.Zero, TimeSpan.Zero, nameof(joinAfter));
        ArgumentOutOfRangeException.ThrowIfLessThan(readyAfter, TimeSpan.Zero);
        var request = LinkJson.NodeOf(
            new { JoinAfter = joinAfter, ReadyAfter = readyAfter, Meta = meta, ExtraAttributes = extraAttributes, ByService = byService });
        return _link.PutAsync<NomadAgent>(ControlPathOf(id) + "/reboot", request, cancellationToken);
    }

    private async Task<bool> SendIfKnownAsync(HttpMethod method, string path, JsonNode? body, CancellationToken cancellationToken)
    {
        var bytes = body is null ? null : Encoding.UTF8.GetBytes(body.ToJsonString());
        var response = await _link.ExchangeAsync(method, path, bytes, cancellationToken);
        // The status is not enough, because an unknown path also returns 404. Nomad's error text identifies a missing node.
        if (response.Status == HttpStatusCode.NotFound && response.Errors().Contains("node not found"))
        {
            return false;
        }

        response.Checked();
        return true;
    }

    private async Task<bool> IsBootingAsync(string id, CancellationToken cancellationToken)
    {
        var response = await _link.ExchangeAsync(HttpMethod.Get, ControlPathOf(id), null, cancellationToken);
        return response.Status is HttpStatusCode.OK && response.Read<Machine>().Node is not null;
    }

    // The node of a booting machine is read from the control API. If the machine joins between the first two reads, the third one finds its
    // node.
    private async Task<NomadNode> GetAddedAsync(string id, CancellationToken cancellationToken) =>
        await FindOrNullAsync(id, cancellationToken)
        ?? (await _link.GetAsync<Machine>(ControlPathOf(id), cancellationToken)).Node
        ?? await GetAsync(id, cancellationToken);

    private sealed record Machine(NomadNode? Node);

    private sealed record DrainList(IReadOnlyList<NomadDrain> Drains);

    private sealed record Registered(ulong Index, IReadOnlyList<RegisteredNode> Nodes);

    private sealed record RegisteredNode(string ID);
}
