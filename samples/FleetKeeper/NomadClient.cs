namespace FleetKeeper;

/// <summary>The calls to Nomad that the service needs.</summary>
internal sealed class NomadClient(HttpClient http)
{
    private static readonly TimeSpan DrainDeadline = TimeSpan.FromMinutes(10);

    public Task<Node[]> ListNodesAsync(string pool, CancellationToken stop) => ListAsync<Node>($"/v1/node/pool/{pool}/nodes", stop);

    public async Task<bool> HasReadyNodeInAnyPoolAsync(Machine[] machines, CancellationToken stop) =>
        (await ListAsync<Node>("/v1/nodes", stop)).Any(node => node.Status == "ready" && machines.Any(one => one.Name == node.Name));

    /// <summary>Gets whether a job of the pool, in any namespace, waits for capacity.</summary>
    public async Task<bool> HasBlockedJobAsync(string pool, CancellationToken stop)
    {
        var blocked = await ListAsync<Evaluation>("/v1/evaluations?status=blocked&namespace=*", stop);
        var jobs = blocked.Length == 0 ? [] : await ListAsync<Job>($"/v1/node/pool/{pool}/jobs?namespace=*", stop);
        return blocked.Any(evaluation => jobs.Contains(new Job(evaluation.JobID, evaluation.Namespace)));
    }

    /// <summary>Gets whether services or batch jobs run on a node. A system job can stay on a drained node for ever.</summary>
    public async Task<bool> RunsAllocationsAsync(Node node, CancellationToken stop) =>
        (await ListAsync<Allocation>($"/v1/node/{node.ID}/allocations", stop))
            .Any(one => one is { ClientStatus: "pending" or "running", Job.Type: "service" or "batch" });

    public Task DrainAsync(Node node, CancellationToken stop) =>
        WriteAsync($"/v1/node/{node.ID}/drain", new { DrainSpec = new { Deadline = (long)DrainDeadline.TotalNanoseconds } }, stop);

    public Task PurgeAsync(Node node, CancellationToken stop) => WriteAsync($"/v1/node/{node.ID}/purge", new { }, stop);

    private async Task<T[]> ListAsync<T>(string path, CancellationToken stop) =>
        await http.GetFromJsonAsync<T[]>(new Uri(path, UriKind.Relative), stop) ?? [];

    private async Task WriteAsync(string path, object body, CancellationToken stop)
    {
        using var response = await http.PostAsJsonAsync(new Uri(path, UriKind.Relative), body, stop);
        response.EnsureSuccessStatusCode();
    }

    private sealed record Allocation(string ClientStatus, AllocatedJob Job);

    private sealed record AllocatedJob(string Type);

    private sealed record Evaluation(string JobID, string Namespace);

    private sealed record Job(string ID, string Namespace);
}

/// <summary>A node, as far as the service needs it.</summary>
internal sealed record Node(string ID, string Name, string Status, bool Drain, string SchedulingEligibility, LastDrain? LastDrain)
{
    public bool IsDrained => this is { Drain: false, SchedulingEligibility: "ineligible", LastDrain.Status: "complete" };

    // Even a finished job can keep a dead node disconnected.
    public bool IsUnreachable => Status is "down" or "disconnected";
}

internal sealed record LastDrain(string Status);
