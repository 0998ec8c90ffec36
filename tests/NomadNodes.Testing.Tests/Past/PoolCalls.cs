using NomadNodes.Testing.Records;
using static NomadNodes.Testing.Tests.Past.PastCluster;

namespace NomadNodes.Testing.Tests.Past;

internal static class PoolCalls
{
    private static readonly string[] Clutter = [ClutterKinds.SystemJob, ClutterKinds.Down];

    public static HandleCall[] All { get; } =
    [
        new("Pools.AddAsync(name)", ["pool gpu"], async (past, _) =>
            Assert.Equal("Graphics", (await past.Nomad.Pools.AddAsync("gpu", pool => pool.WithDescription("Graphics"))).Description)),
        new("Pools.UseAsync(name, cpu)", ["job default/load-gpu-1", "job default/load-gpu-2", "job default/load-gpu-3"], (past, _) =>
            AssertUsesAsync(past, "gpu", cpu: 0.5, allocations: 1))
        {
            Variant = "beside a pool whose name begins alike",
        },
        new("Pools.UseAsync(name, cpu)", ["job default/load-tpu-*"], (past, _) => AssertUsesAsync(past, "tpu", cpu: 0.05, allocations: 1))
        {
            Variant = "lowers a load that has lost a node",
        },
        new("Pools.UseAsync(name, cpu)", ["job default/load-tpu-1"], (past, _) => AssertUsesAsync(past, "tpu", cpu: 0, allocations: 0))
        {
            Variant = "releases a load that has lost a node",
        },
        new("Pools.AddClutterAsync(name)", ClutterIn("gpu"), async (past, round) =>
            AssertIsAddedOnce(await past.Nomad.Pools.AddClutterAsync("gpu", Clutter), round)),
        new("Pools.AddClutterLikeAsync(name, nodeId)", ClutterIn("default"), async (past, round) =>
            AssertIsAddedOnce(await past.Nomad.Pools.AddClutterLikeAsync("default", Veteran, Clutter), round)),
        new("Pools.RemoveAsync(name)", ["pool spare", "node fleet-*"], async (past, round) =>
        {
            await past.Nomad.Nodes.ScaleAsync(0);
            await Repeat.IsRefusedAsync(round, () => past.Nomad.Pools.RemoveAsync("spare"));
            Assert.Null(await past.Nomad.Pools.FindOrNullAsync("spare"));
        }),
    ];

    private static string[] ClutterIn(string pool) =>
        [$"node 0-clutter-{pool}-down", $"node zz-clutter-{pool}-down", $"job default/clutter-{pool}-system-job"];

    private static async Task AssertUsesAsync(PastCluster past, string pool, double cpu, int allocations)
    {
        var load = await past.Nomad.Pools.UseAsync(pool, cpu);
        await past.PassAsync(minutes: 1);

        var running = await past.Nomad.Allocations.ListAsync($"""ClientStatus == running and NodeName == "{pool}-1" """);
        Assert.Equal(allocations, load.Count);
        Assert.Equal(load.Select(one => one.ID), running.Select(one => one.ID));
    }

    private static void AssertIsAddedOnce(NomadClutter clutter, int round)
    {
        var added = clutter.Jobs.Select(job => job.Kind).Union(clutter.Nodes.Select(node => node.Kind));
        Assert.Equal(round == 1 ? Clutter : [], added);
        Assert.Equal(round == 1 ? [] : Clutter, clutter.Skipped);
    }
}
