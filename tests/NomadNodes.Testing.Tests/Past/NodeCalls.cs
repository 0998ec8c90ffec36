using System.Text.Json.Nodes;
using NomadNodes.Testing.Records;
using static NomadNodes.Testing.Tests.Past.PastCluster;

namespace NomadNodes.Testing.Tests.Past;

internal static class NodeCalls
{
    private static readonly TimeSpan Boot = TimeSpan.FromSeconds(90);

    public static HandleCall[] All { get; } =
    [
        new("Nodes.AddAsync()", ["node new"], async (past, round) =>
        {
            var added = await past.Nomad.Nodes.AddAsync(node => node.Named("new").InPool("spare"));
            Assert.Equal("ready", added.Status);
            Assert.Equal(round, await CountAsync(past, "new"));
        }),
        new("Nodes.AddAsync(count)", ["node new"], async (past, round) =>
        {
            await past.Nomad.Nodes.AddAsync(2, (node, _) => node.Named("new").InPool("spare"));
            Assert.Equal(2 * round, await CountAsync(past, "new"));
        }),
        // The node's client reports its lost allocations.
        new("Nodes.RegisterAsync(nodes)", ["node purged", "job default/web"], async (past, _) =>
        {
            var node = new JsonObject { ["ID"] = Purged, ["Name"] = "purged", ["NodePool"] = "spare", ["Status"] = "ready" };
            var registered = await past.Nomad.Nodes.RegisterAsync(new JsonObject { ["Nodes"] = new JsonArray(node), ["Fill"] = true });
            Assert.Equal("ready", Assert.Single(registered).Status);
            Assert.Equal(1, await CountAsync(past, "purged"));
        }),
        new("Nodes.ScaleAsync(count)", ["node fleet-00001"], (past, round) => ScaleAsync(past, 3, added: round == 1 ? 1 : 0, removed: 0))
        {
            Variant = "grows",
        },
        new("Nodes.ScaleAsync(count)", [], (past, _) => ScaleAsync(past, 2, added: 0, removed: 0)) { Variant = "keeps its size" },
        new("Nodes.ScaleAsync(count)", ["node fleet-00004"], (past, round) => ScaleAsync(past, 1, added: 0, removed: round == 1 ? 1 : 0))
        {
            Variant = "shrinks",
        },
        new("Nodes.SetStatusAsync(id, status)", VeteranAndItsJobs, async (past, _) =>
        {
            await past.Nomad.Nodes.SetStatusAsync(Veteran, "down");
            Assert.Equal("down", (await past.VeteranAsync()).Status);
        }),
        new("Nodes.AddEventAsync(id, message)", ["node web-1"], async (past, round) =>
        {
            await past.Nomad.Nodes.AddEventAsync(Veteran, "Disk is slow");
            Assert.Equal(round, (await past.VeteranAsync()).Events.Count(one => one.Message == "Disk is slow"));
        }),
        new("Nodes.HeartbeatAsync(id)", [], async (past, _) =>
        {
            var clock = await past.Nomad.Clock.AdvanceAsync(TimeSpan.FromSeconds(1));
            await past.Nomad.Nodes.HeartbeatAsync(Veteran);
            Assert.Equal(clock.Now, (await past.Nomad.Nodes.AgentAsync(Veteran)).LastHeartbeat);
        }),
        new("Nodes.SilenceAsync(id)", VeteranAndItsJobs, async (past, _) =>
        {
            Assert.True((await past.Nomad.Nodes.SilenceAsync(Veteran)).Silent);
            await AssertGoesDownAsync(past);
        }),
        new("Nodes.ExpireAsync(id)", VeteranAndItsJobs, async (past, _) =>
        {
            await past.Nomad.Nodes.ExpireAsync(Veteran);
            Assert.Equal("down", (await past.VeteranAsync()).Status);
        }),
        new("Nodes.SetReachableAsync(id, reachable)", ["node web-1"], async (past, _) =>
            Assert.False((await past.Nomad.Nodes.SetReachableAsync(Veteran, reachable: false)).Reachable)),
        new("Nodes.SetDriverAsync(id, driver, healthy)", VeteranAndItsJobs, async (past, round) =>
        {
            Assert.Equal(round == 1, await past.Nomad.Nodes.SetDriverAsync(Veteran, "docker", healthy: false) > 0);
            Assert.Equal("Driver", (await past.VeteranAsync()).Events[^1].Subsystem);
        }),
        new("Nodes.SetUsageAsync(id)", [], async (past, _) =>
        {
            await past.Nomad.Nodes.SetUsageAsync(Veteran, memory: 0.5);
            using var http = past.Nomad.CreateClient();
            var memory = (await http.GetFromJsonAsync<JsonNode>($"/v1/client/stats?node_id={Veteran}"))!["Memory"]!;
            Assert.Equal(0.5, (double)memory["Used"]! / (double)memory["Total"]!, precision: 2);
        }),
        new("Nodes.TerminateAsync(id, byService)", VeteranAndItsJobs, async (past, round) =>
        {
            Assert.True(await past.Nomad.Nodes.TerminateAsync(Veteran, byService: false));
            // The machine of a purged node could boot and join again, until it is terminated.
            Assert.Equal(round == 1, await past.Nomad.Nodes.TerminateAsync(Purged, byService: false));
            await AssertGoesDownAsync(past);
        }),
        new("Nodes.RebootAsync(id, byService)", VeteranAndItsJobs, (past, _) =>
            AssertRebootsAsync(past, past.Nomad.Nodes.RebootAsync(Veteran, byService: false, Boot))),
        new("Nodes.RebootAsync(id, extraAttributes)", VeteranAndItsJobs, async (past, round) =>
        {
            var attributes = new Dictionary<string, string> { ["kernel.version"] = $"6.{round}" };
            await AssertRebootsAsync(past, past.Nomad.Nodes.RebootAsync(Veteran, attributes, byService: false, joinAfter: Boot));
            Assert.Equal($"6.{round}", (await past.VeteranAsync()).Attributes["kernel.version"]);
        }),
        new("Nodes.SetMetaAsync(id, key, value)", ["node web-1"], async (past, _) =>
        {
            await past.Nomad.Nodes.SetMetaAsync(Veteran, "rack", "r1");
            await past.PassAsync(minutes: 1);
            Assert.Equal("r1", (await past.VeteranAsync()).Meta["rack"]);
        }),
        new("Nodes.RemoveAsync(id)", VeteranAndItsJobs, async (past, round) =>
        {
            await Repeat.IsRefusedAsync(round, () => past.Nomad.Nodes.RemoveAsync(Veteran));
            Assert.Null(await past.Nomad.Nodes.FindOrNullAsync(Veteran));
        }),
        new("Nodes.DrainAsync(id)", VeteranAndItsJobs, async (past, _) =>
        {
            await past.Nomad.Nodes.DrainAsync(Veteran);
            await past.PassAsync(minutes: 2);
            Assert.Equal("complete", (await past.VeteranAsync()).LastDrain?.Status);
            Assert.DoesNotContain(await past.Nomad.Allocations.OnNodeAsync(Veteran), one => one.ClientStatus == "running");
        }),
        new("Nodes.CancelDrainAsync(id)", VeteranAndItsJobs, async (past, _) =>
        {
            await past.Nomad.Nodes.DrainAsync(Veteran);
            await past.Nomad.Nodes.CancelDrainAsync(Veteran);
            var node = await past.VeteranAsync();
            Assert.Equal("canceled", node.LastDrain?.Status);
            Assert.Equal("ineligible", node.SchedulingEligibility);
        }),
        new("Nodes.CancelDrainAsync(id, markEligible)", VeteranAndItsJobs, async (past, _) =>
        {
            await past.Nomad.Nodes.DrainAsync(Veteran);
            await past.Nomad.Nodes.CancelDrainAsync(Veteran, markEligible: true);
            var node = await past.VeteranAsync();
            Assert.Equal(("canceled", "eligible"), (node.LastDrain?.Status, node.SchedulingEligibility));
        }),
        new("Nodes.SetEligibilityAsync(id, eligible)", ["node web-1"], async (past, _) =>
        {
            await past.Nomad.Nodes.SetEligibilityAsync(Veteran, eligible: false);
            Assert.Equal("ineligible", (await past.VeteranAsync()).SchedulingEligibility);
        }),
        new("Nodes.WaitForAsync(id, isIt)", ["node web-1"], async (past, round) =>
        {
            var wait = past.Nomad.Nodes.WaitForAsync(Veteran, node => node.Meta.ContainsKey($"key{round}"));
            await past.Nomad.Nodes.SetMetaAsync(Veteran, $"key{round}", "set");
            await past.PassAsync(minutes: 1);
            Assert.Equal("set", (await wait).Meta[$"key{round}"]);
        }),
        new("Nodes.WaitForRemovalAsync(id)", VeteranAndItsJobs, async (past, round) =>
        {
            var wait = past.Nomad.Nodes.WaitForRemovalAsync(Veteran);
            await Repeat.IsRefusedAsync(round, () => past.Nomad.Nodes.RemoveAsync(Veteran));
            await wait;
            await past.Nomad.Nodes.WaitForRemovalAsync(Purged);
        }),
        new("Nodes.WaitForAllAsync(isIt)", ["node new"], async (past, round) =>
        {
            var wait = past.Nomad.Nodes.WaitForAllAsync(nodes => nodes.Count(node => node.Name == "new") == round);
            var added = await past.Nomad.Nodes.AddAsync(node => node.Named("new").InPool("spare"));
            Assert.Contains(await wait, node => node.ID == added.ID);
        }),
    ];

    private static async Task<int> CountAsync(PastCluster past, string name) =>
        (await past.Nomad.Nodes.ListAsync()).Count(node => node.Name == name);

    private static async Task ScaleAsync(PastCluster past, int count, int added, int removed)
    {
        var size = await past.Nomad.Nodes.ScaleAsync(count, node => node.InPool("spare"));
        Assert.Equal(added, size.Added);
        Assert.Equal(removed, size.Removed);
        Assert.Equal(count, (await past.Nomad.Pools.NodesAsync("spare")).Count);
    }

    private static async Task AssertGoesDownAsync(PastCluster past)
    {
        await past.PassAsync(minutes: 1);
        Assert.Equal("down", (await past.VeteranAsync()).Status);
    }

    private static async Task AssertRebootsAsync(PastCluster past, Task<NomadAgent> reboot)
    {
        Assert.False((await reboot).Reachable);
        await AssertGoesDownAsync(past);
        await past.PassAsync(minutes: 1);
        Assert.Equal("ready", (await past.VeteranAsync()).Status);
    }
}
