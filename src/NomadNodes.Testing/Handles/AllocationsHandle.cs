using System.Text.Json.Nodes;
using NomadNodes.Testing.Control;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Handles;

/// <summary>Reads allocations, places them without the scheduler, and changes them as the clients of the nodes do.</summary>
public sealed class AllocationsHandle
{
    private readonly ServerLink _link;

    internal AllocationsHandle(ServerLink link) => _link = link;

    /// <summary>Gets an allocation.</summary>
    /// <exception cref="NomadControlException">The allocation does not exist.</exception>
    public Task<NomadAllocation> GetAsync(string id, CancellationToken cancellationToken = default) =>
        _link.GetAsync<NomadAllocation>(PathOf(id), cancellationToken);

    /// <summary>Gets the allocations of all namespaces.</summary>
    /// <param name="filter">An expression in Nomad's filter language, or null for all allocations.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    public Task<IReadOnlyList<NomadAllocation>> ListAsync(string? filter = null, CancellationToken cancellationToken = default) =>
        _link.GetAsync<IReadOnlyList<NomadAllocation>>(
            LinkPath.WithQuery("/v1/allocations", ("namespace", "*"), ("filter", filter)), cancellationToken);

    /// <summary>Gets all allocations of a node, including those that have ended.</summary>
    public Task<IReadOnlyList<NomadAllocation>> OnNodeAsync(string nodeId, CancellationToken cancellationToken = default) =>
        _link.GetAsync<IReadOnlyList<NomadAllocation>>($"/v1/node/{LinkPath.Segment(nodeId)}/allocations", cancellationToken);

    /// <summary>
    /// Places an allocation of a registered job on a node. The scheduler is not involved, and the node's free resources are not checked.
    /// </summary>
    /// <param name="jobId">
    /// The ID of a job in the namespace <c>default</c> that has one group. For other jobs, use the other overload.
    /// </param>
    /// <param name="nodeId">The full ID of the node.</param>
    /// <param name="clientStatus">
    /// The client status: <c>pending</c>, <c>running</c>, <c>complete</c>, <c>failed</c>, <c>lost</c> or <c>unknown</c>.
    /// </param>
    /// <param name="healthy">The deployment health, or null if it is not known yet.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    public async Task<NomadAllocation> PlaceAsync(
        string jobId, string nodeId, string clientStatus = "running", bool? healthy = null, CancellationToken cancellationToken = default)
    {
        var allocation = new JsonObject { ["JobID"] = jobId, ["NodeID"] = nodeId, ["ClientStatus"] = clientStatus };
        if (healthy is not null)
        {
            allocation["Healthy"] = healthy;
        }

        return (await PlaceAsync(allocation, cancellationToken))[0];
    }

    /// <summary>
    /// Places allocations. The parameter has the form of the body of <c>PUT /_emulator/allocations</c>: one allocation or a list, with or
    /// without the job.
    /// </summary>
    public async Task<IReadOnlyList<NomadAllocation>> PlaceAsync(JsonNode allocations, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(allocations);
        var placed = await _link.PutAsync<Placed>("/_emulator/allocations", allocations, cancellationToken);
        return await ParallelReads.RunAsync(placed.Allocations, (allocation, stop) => GetAsync(allocation.ID, stop), cancellationToken);
    }

    /// <summary>Makes the node's client start all pending allocations.</summary>
    /// <returns>The index of the write, or 0 if nothing changed.</returns>
    public Task<ulong> RunAsync(string nodeId, CancellationToken cancellationToken = default) =>
        MoveAsync(nodeId, new JsonObject { ["Step"] = "run" }, cancellationToken);

    /// <summary>Makes the node's client stop all allocations that should stop.</summary>
    /// <returns>The index of the write, or 0 if nothing changed.</returns>
    public Task<ulong> StopAsync(string nodeId, CancellationToken cancellationToken = default) =>
        MoveAsync(nodeId, new JsonObject { ["Step"] = "stop" }, cancellationToken);

    /// <summary>
    /// Makes the node's client report a status for all allocations of a job that have not ended. The job is the one in the namespace
    /// <c>default</c>. If that has no such job, it is the node's only job with that ID.
    /// </summary>
    /// <returns>The index of the write, or 0 if nothing changed.</returns>
    public Task<ulong> SetStatusAsync(string nodeId, string jobId, string clientStatus, CancellationToken cancellationToken = default) =>
        MoveAsync(nodeId, new JsonObject { ["Step"] = "set", ["Job"] = jobId, ["ClientStatus"] = clientStatus }, cancellationToken);

    /// <summary>Makes the node's client report a status for all allocations of a job in a namespace that have not ended.</summary>
    /// <returns>The index of the write, or 0 if nothing changed.</returns>
    public Task<ulong> SetStatusAsync(
        string nodeId, string jobId, string clientStatus, string @namespace, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(@namespace);
        var move = new JsonObject { ["Step"] = "set", ["Job"] = jobId, ["Namespace"] = @namespace, ["ClientStatus"] = clientStatus };
        return MoveAsync(nodeId, move, cancellationToken);
    }

    /// <summary>Waits until an allocation meets a condition.</summary>
    /// <exception cref="NomadTimeoutException">The condition was not met in time.</exception>
    /// <exception cref="NomadControlException">The allocation does not exist or was removed.</exception>
    public async Task<NomadAllocation> WaitForAsync(
        string id, Func<NomadAllocation, bool> isIt, TimeSpan? timeout = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(isIt);
        var allocation = await _link.WaitAsync<NomadAllocation>(
            PathOf(id), one => one is null || isIt(one), $"allocation {id}", timeout, cancellationToken);
        return allocation ?? await GetAsync(id, cancellationToken);
    }

    private static string PathOf(string id) => $"/v1/allocation/{LinkPath.Segment(id)}";

    private Task<ulong> MoveAsync(string nodeId, JsonObject move, CancellationToken cancellationToken) =>
        _link.WriteAsync(HttpMethod.Put, $"/_emulator/node/{LinkPath.Segment(nodeId)}/client", move, cancellationToken);

    private sealed record Placed(ulong Index, IReadOnlyList<PlacedAllocation> Allocations);

    private sealed record PlacedAllocation(string ID);
}
