using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;
using NomadNodes.Tests.Jobs;
using NomadNodes.Tests.Scheduling;
using NomadNodes.Tests.Simulation;

namespace NomadNodes.Tests.Versions;

/// <summary>The version of the cluster selects the jobs to evaluate, whatever changes the node.</summary>
public sealed class NodeEvaluationsByVersionTests
{
    [Theory]
    [InlineData("1.6", 1)]
    [InlineData("1.7", 1)]
    [InlineData("1.9", 1)]
    [InlineData("1.11", 0)]
    [InlineData("2.0", 0)]
    public async Task EveryChangeOfANode_EvaluatesAStoppedSystemJob_UpToVersion19(string version, int expected)
    {
        var bench = SimulationBench.WithAll(new ServerSettings { NomadVersion = version });
        var (agents, writes, jobs) = (bench.Get<NodeAgents>(), bench.Get<NodeWriteService>(), bench.Get<JobWriteService>());
        var registrar = bench.Get<NodeRegistrar>();
        var node = Make.Node(1);
        var id = UuidKey.Of(node.ID);
        await jobs.RegisterAsync(new JobRegistrationRequest(SentJobs.Canonical(SentJobs.Simple("\"Type\":\"system\""))));
        await jobs.DeregisterAsync("default", "web", purge: false);

        await CheckAsync("registration", () => registrar.RegisterAsync([node]));
        await CheckAsync("evaluate", () => writes.EvaluateAsync(node.ID));
        await writes.SetEligibilityAsync(node.ID, NodeEligibility.Ineligible);
        await CheckAsync("eligibility", () => writes.SetEligibilityAsync(node.ID, NodeEligibility.Eligible));
        await CheckAsync("missed heartbeat", () => agents.ExpireAsync(id));
        await CheckAsync("heartbeat", () => agents.HeartbeatAsync(id));
        await CheckAsync("purge", () => writes.PurgeAsync(node.ID));
        await registrar.RegisterAsync([node]);
        await CheckAsync("removal", () => agents.RemoveAsync(id));
        await registrar.RegisterAsync([node]);
        await CheckAsync("status", () => agents.ReportStatusAsync(id, NodeStatus.Down));
        await CheckAsync("garbage collection", () => bench.Get<GarbageWriteService>().CollectAsync(GarbageThresholds.Forced));
        await bench.DisposeAsync();

        async Task CheckAsync(string change, Func<Task> make)
        {
            var before = bench.Store.Current.Index;
            await make();
            Assert.Equal((change, expected), (change, Tables.RecordsOf(bench.Store.Current.Evals).Count(one => one.CreateIndex > before)));
        }
    }
}
