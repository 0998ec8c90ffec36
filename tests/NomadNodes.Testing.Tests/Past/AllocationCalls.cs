using System.Text.Json.Nodes;
using static NomadNodes.Testing.Tests.Past.PastCluster;

namespace NomadNodes.Testing.Tests.Past;

internal static class AllocationCalls
{
    public static HandleCall[] All { get; } =
    [
        new("Allocations.PlaceAsync(jobId, nodeId)", ["job default/web"], async (past, round) =>
        {
            var placed = await past.Nomad.Allocations.PlaceAsync("web", Newcomer);
            Assert.Equal("default", placed.Namespace);
            Assert.Equal(round, (await past.RunningAsync("web")).Count(one => one.NodeID == Newcomer));
        }),
        new("Allocations.PlaceAsync(allocations)", ["job default/shop"], async (past, round) =>
        {
            var allocation =
                new JsonObject { ["JobID"] = "shop", ["TaskGroup"] = "back", ["NodeID"] = Newcomer, ["ClientStatus"] = "running" };
            Assert.Equal("back", Assert.Single(await past.Nomad.Allocations.PlaceAsync(allocation)).TaskGroup);
            Assert.Equal(round, (await past.RunningAsync("shop")).Count(one => one.NodeID == Newcomer));
        }),
        new("Allocations.RunAsync(nodeId)", ["job default/web"], async (past, _) =>
        {
            var pending = await past.Nomad.Allocations.PlaceAsync("web", Veteran, "pending");
            await past.Nomad.Allocations.RunAsync(Veteran);
            Assert.Equal("running", (await past.Nomad.Allocations.GetAsync(pending.ID)).ClientStatus);
        }),
        new("Allocations.StopAsync(nodeId)", ["job team/web"], async (past, round) =>
        {
            await past.Nomad.Jobs.StopAsync("web", @namespace: "team");
            await past.Nomad.Clock.SettleAsync();
            Assert.Equal(round == 1, await past.Nomad.Allocations.StopAsync(Veteran) > 0);
            Assert.Empty(await past.RunningAsync("web", "team"));
        }),
        new("Allocations.SetStatusAsync(nodeId, jobId, clientStatus)", ["job default/web"], async (past, _) =>
        {
            await past.Nomad.Allocations.SetStatusAsync(Veteran, "web", "failed");
            Assert.Empty(await past.RunningAsync("web"));
        }),
        new("Allocations.SetStatusAsync(nodeId, jobId, clientStatus, namespace)", ["job team/web"], async (past, _) =>
        {
            await past.Nomad.Allocations.SetStatusAsync(Veteran, "web", "failed", "team");
            Assert.Empty(await past.RunningAsync("web", "team"));
        }),
        new("Allocations.WaitForAsync(id, isIt)", ["job default/web"], async (past, _) =>
        {
            var pending = await past.Nomad.Allocations.PlaceAsync("web", Veteran, "pending");
            var wait = past.Nomad.Allocations.WaitForAsync(pending.ID, one => one.ClientStatus != "pending");
            await past.PassAsync(minutes: 1);
            Assert.Equal("running", (await wait).ClientStatus);
        }),
    ];
}
