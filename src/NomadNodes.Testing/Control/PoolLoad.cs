using System.Globalization;
using System.Text.Json.Nodes;
using NomadNodes.Testing.Handles;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Allocations that occupy the CPU of a node pool's nodes. Each change has a separate job, because the resources of a job cannot change in
/// place.
/// </summary>
internal sealed class PoolLoad
{
    private const string Complete = "complete";

    private readonly ServerLink _link;
    private readonly string _pool;
    private readonly string _job;

    private PoolLoad(ServerLink link, string pool, string job)
    {
        _link = link;
        _pool = pool;
        _job = job;
    }

    /// <summary>Ends the allocations of earlier changes.</summary>
    public static async Task<PoolLoad> ReleaseAsync(ServerLink link, string pool, CancellationToken cancellationToken)
    {
        var prefix = $"load-{pool}-";
        var allocations = new AllocationsHandle(link);
        var earlier = (await allocations.ListAsync(cancellationToken: cancellationToken))
            .Where(one => one.JobID.StartsWith(prefix, StringComparison.Ordinal))
            .ToList();
        foreach (var one in earlier.Where(one => one.ClientStatus == "running"))
        {
            await allocations.SetStatusAsync(one.NodeID, one.JobID, Complete, cancellationToken);
        }

        var number = earlier.Select(one => int.Parse(one.JobID.AsSpan(prefix.Length), CultureInfo.InvariantCulture)).DefaultIfEmpty().Max()
            + 1;
        return new PoolLoad(link, pool, string.Create(CultureInfo.InvariantCulture, $"{prefix}{number}"));
    }

    /// <param name="nodes">The nodes, with their resources.</param>
    /// <param name="share">The share of each node's CPU.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    public async Task<IReadOnlyList<NomadAllocation>> OccupyAsync(
        IReadOnlyList<NomadNodeStub> nodes, double share, CancellationToken cancellationToken)
    {
        var sizes = nodes.Select(node => (node.ID, Cpu: (int)(CpuOf(node) * share))).Where(node => node.Cpu > 0).ToList();
        if (sizes.Count == 0)
        {
            return [];
        }

        var requests = sizes
            .Select(node =>
                new JsonObject { ["JobID"] = _job, ["NodeID"] = node.ID, ["TaskGroup"] = GroupOf(node.Cpu), ["ClientStatus"] = "running" })
            .ToArray();
        requests[0]["Job"] = CreateJob(sizes.CountBy(node => node.Cpu));
        return await new AllocationsHandle(_link).PlaceAsync(new JsonArray([.. requests]), cancellationToken);
    }

    private static long CpuOf(NomadNodeStub node) =>
        node.Other.TryGetValue("NodeResources", out var resources) && resources.ValueKind is System.Text.Json.JsonValueKind.Object
            ? resources.GetProperty("Cpu").GetProperty("CpuShares").GetInt64()
            : 0;

    private static string GroupOf(int cpu) => string.Create(CultureInfo.InvariantCulture, $"cpu-{cpu}");

    private JsonObject CreateJob(IEnumerable<KeyValuePair<int, int>> counts) => new()
    {
        ["ID"] = _job,
        ["Type"] = "batch",
        ["NodePool"] = _pool,
        ["Datacenters"] = new JsonArray("*"),
        ["TaskGroups"] = new JsonArray([.. counts.Select(size => CreateGroup(size.Key, size.Value))]),
    };

    private static JsonObject CreateGroup(int cpu, int count) => new()
    {
        ["Name"] = GroupOf(cpu),
        ["Count"] = count,
        ["Tasks"] = new JsonArray(new JsonObject
        {
            ["Name"] = "load",
            ["Driver"] = "docker",
            ["Config"] = new JsonObject { ["image"] = "example:1", ["run_for"] = "87600h" },
            ["Resources"] = new JsonObject { ["CPU"] = cpu, ["MemoryMB"] = 10 },
        }),
    };
}
