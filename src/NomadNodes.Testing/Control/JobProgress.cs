using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Control;

/// <summary>Decides whether one version of a job runs and is deployed.</summary>
/// <remarks>
/// The server's JobWaits has similar rules. Its explanation cannot decide here, because it also lists a system job that awaits a full node,
/// and does not list one with a failed allocation.
/// </remarks>
internal sealed class JobProgress(ServerLink link, NomadJob job)
{
    public string AllocationsPath => PathOf("/allocations");

    public string DeploymentsPath => PathOf("/deployments");

    public string EvaluationsPath => PathOf("/evaluations");

    /// <summary>Gets whether the scheduler has seen this version. Until then, the old allocations run, and it has no deployment.</summary>
    public bool IsEvaluated(IReadOnlyList<Evaluation> evaluations) =>
        !evaluations.Any(one => one.CreateIndex == job.JobModifyIndex && one.Status == "pending");

    /// <summary>Nomad: each version of a batch job runs again, so an earlier run does not count.</summary>
    public IReadOnlyList<NomadAllocation> RunningOf(IReadOnlyList<NomadAllocation> allocations) =>
        [.. allocations.Where(one => one.IsRunning && (job.Type != "batch" || one.JobVersion >= job.Version))];

    public async Task<bool> IsRunningAsync(IReadOnlyList<NomadAllocation> allocations, CancellationToken cancellationToken)
    {
        var running = RunningOf(allocations);
        if (job.Type is not ("system" or "sysbatch") || job.TaskGroups.All(group => group.Count == 0))
        {
            return job.TaskGroups.All(group => running.Count(one => one.TaskGroup == group.Name) >= group.Count);
        }

        var waiting = allocations.Where(one => one.DesiredStatus == "run" && !one.IsRunning);
        return running.Count > 0 && waiting.All(one => one.HasEnded) && !await AwaitsReplacementAsync(allocations, cancellationToken);
    }

    public async Task<bool> IsDeployedAsync(IReadOnlyList<Deployment> deployments, CancellationToken cancellationToken)
    {
        var open = deployments.FirstOrDefault(one => one.JobVersion == job.Version && one.Status is not ("successful" or "cancelled"));
        return open is null
            || (job is { Type: "system", Version: > 0 } && open.Status == "running" && await AwaitsOnlyDrainsAsync(cancellationToken));
    }

    public async Task<bool> IsHealthyAsync(CancellationToken cancellationToken) =>
        await IsRunningAsync(await ListAsync<NomadAllocation>(AllocationsPath, cancellationToken), cancellationToken)
        && await IsDeployedAsync(await ListAsync<Deployment>(DeploymentsPath, cancellationToken), cancellationToken);

    /// <summary>Counts the healthy allocations of this version's deployment. Returns 0 if that is not running.</summary>
    public async Task<long> CountDeployedAsync(CancellationToken cancellationToken) =>
        (await ListAsync<Deployment>(DeploymentsPath, cancellationToken))
            .Where(one => one.JobVersion == job.Version && one.Status == "running")
            .Sum(one => one.TaskGroups?.Values.Sum(group => group.HealthyAllocs) ?? 0);

    // Nomad: an allocation of a system job keeps the desired status run after its end, even if it was replaced or its node is gone.
    private async Task<bool> AwaitsReplacementAsync(IReadOnlyList<NomadAllocation> allocations, CancellationToken cancellationToken)
    {
        var unreplaced = allocations
            .GroupBy(one => (one.NodeID, one.Name))
            .Where(place => !place.Any(one => one.IsRunning))
            .Select(place => place.MaxBy(one => one.CreateIndex)!)
            .Where(newest => newest.DesiredStatus == "run")
            .ToList();
        // Once the scheduler has placed this version, a node that still has only an earlier one does not suit it.
        if (allocations.Any(one => one.JobVersion >= job.Version))
        {
            unreplaced.RemoveAll(one => one.JobVersion < job.Version);
        }

        if (unreplaced.Count == 0)
        {
            return false;
        }

        var usable = await FindNodesAsync("Status == \"ready\" and SchedulingEligibility == \"eligible\"", cancellationToken);
        return unreplaced.Exists(one => usable.Contains(one.NodeID));
    }

    // Nomad: a system job keeps its old version on a draining node, and its deployment stays open.
    private async Task<bool> AwaitsOnlyDrainsAsync(CancellationToken cancellationToken)
    {
        var awaited = (await ListAsync<NomadAllocation>(AllocationsPath, cancellationToken))
            .Where(one => one.DesiredStatus == "run")
            .Where(one => one.JobVersion == job.Version ? one.DeploymentStatus?.Healthy != true : !one.HasEnded)
            .ToList();
        if (awaited.Count == 0 || awaited.Exists(one => one.JobVersion >= job.Version))
        {
            return false;
        }

        var ineligible = await FindNodesAsync("SchedulingEligibility == \"ineligible\"", cancellationToken);
        return awaited.TrueForAll(one => ineligible.Contains(one.NodeID));
    }

    private async Task<HashSet<string>> FindNodesAsync(string filter, CancellationToken cancellationToken) =>
        [.. (await ListAsync<NomadNodeStub>(LinkPath.WithQuery("/v1/nodes", ("filter", filter)), cancellationToken)).Select(one => one.ID)];

    private Task<IReadOnlyList<T>> ListAsync<T>(string path, CancellationToken cancellationToken) =>
        link.GetAsync<IReadOnlyList<T>>(path, cancellationToken);

    private string PathOf(string part) => LinkPath.WithQuery($"/v1/job/{LinkPath.Segment(job.ID)}{part}", ("namespace", job.Namespace));

    internal sealed record Deployment(ulong JobVersion, string Status, IReadOnlyDictionary<string, DeployedGroup>? TaskGroups);

    internal sealed record DeployedGroup(long HealthyAllocs);

    internal sealed record Evaluation(ulong CreateIndex, string Status);
}
