using System.Text.Json.Nodes;
using NomadNodes.Testing.Builders;
using NomadNodes.Testing.Records;
using static NomadNodes.Testing.Tests.Past.PastCluster;

namespace NomadNodes.Testing.Tests.Past;

internal static class JobCalls
{
    public static HandleCall[] All { get; } =
    [
        new("Jobs.RegisterAsync(id)", ["job team/web"], async (past, _) =>
        {
            var job = await past.Nomad.Jobs.RegisterAsync("web", job => job.InNamespace("team").WithCount(3));
            Assert.Equal(1UL, job.Version);
            await past.PassAsync(minutes: 1);
            Assert.Equal(3, (await past.RunningAsync("web", "team")).Count);
        }),
        new("Jobs.RegisterAsync(job)", ["job team/shop"], async (past, _) =>
        {
            var job = JsonNode.Parse("""
                {"ID": "shop", "Namespace": "team", "TaskGroups": [{"Name": "g", "Tasks": [{"Name": "t", "Driver": "docker"}]}]}
                """);
            Assert.Equal("g", Assert.Single((await past.Nomad.Jobs.RegisterAsync(job!.AsObject())).TaskGroups).Name);
            await past.PassAsync(minutes: 1);
            Assert.Single(await past.RunningAsync("shop", "team"));
        }),
        Run("default", "web", allocations: 2, job => job.WithCount(2)),
        Run("team", "web", allocations: 3, job => job.WithCount(3)),
        Run("default", "shop", allocations: 3, job => WithTwoGroups(job)),
        Run("default", "agent", allocations: 2, job => job.OfType("system")),
        Run("default", "report", allocations: 2, job => job.OfType("batch").WithCount(2).Ending(TimeSpan.FromHours(1))),
        Run("default", "patch", allocations: 2, job => job.OfType("sysbatch").Ending(TimeSpan.FromHours(1))),
        new("Jobs.StopAsync(id)", ["job default/web"], async (past, _) =>
        {
            await past.Nomad.Jobs.StopAsync("web");
            await past.PassAsync(minutes: 1);
            Assert.Empty(await past.RunningAsync("web"));
        }),
        new("Jobs.WaitForAsync(id, isIt)", ["job team/web"], async (past, _) =>
        {
            var wait = past.Nomad.Jobs.WaitForAsync("web", job => job.Stop, @namespace: "team");
            await past.Nomad.Jobs.StopAsync("web", @namespace: "team");
            Assert.Equal("team", (await wait).Namespace);
        }),
        new("Jobs.WaitForAllocationsAsync(id, isIt)", ["job team/web"], async (past, _) =>
        {
            var wait = past.Nomad.Jobs.WaitForAllocationsAsync("web", all => all.All(one => one.DesiredStatus == "stop"), null, "team");
            await past.Nomad.Jobs.StopAsync("web", @namespace: "team");
            Assert.All(await wait, one => Assert.Equal("team", one.Namespace));
        }),
        WaitForRunning("default", "web", allocations: 2),
        WaitForRunning("team", "web", allocations: 1),
        WaitForRunning("default", "shop", allocations: 3),
        WaitForRunning("default", "agent", allocations: 2),
    ];

    private static HandleCall Run(string @namespace, string id, int allocations, Action<JobBuilder> build)
    {
        return new("Jobs.RunAsync(id)", [$"job {@namespace}/{id}"], RunNewVersionAsync) { Variant = $"{@namespace}/{id}" };

        async Task RunNewVersionAsync(PastCluster past, int round)
        {
            var earlier = await past.Nomad.Jobs.AllocationsAsync(id, @namespace);
            var running = await past.Nomad.Jobs.RunAsync(
                id, build: job => build(job.InNamespace(@namespace).WithMeta("round", $"{round}")));
            Assert.Equal(allocations, running.Count);
            Assert.Empty(IdsOf(running).Intersect(IdsOf(earlier)));
        }
    }

    private static HandleCall WaitForRunning(string @namespace, string id, int allocations)
    {
        return new("Jobs.WaitForRunningAsync(id)", [], WaitAsync) { Variant = $"{@namespace}/{id}" };

        async Task WaitAsync(PastCluster past, int round)
        {
            var running = await past.Nomad.Jobs.WaitForRunningAsync(id, @namespace: @namespace);
            Assert.Equal(allocations, running.Count);
            Assert.Equal(IdsOf(await past.RunningAsync(id, @namespace)), IdsOf(running));
        }
    }

    private static IEnumerable<string> IdsOf(IEnumerable<NomadAllocation> allocations) => allocations.Select(one => one.ID);
}
