using NomadNodes.Deployments;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Tests.Scheduling;

namespace NomadNodes.Tests.Simulation;

/// <summary>
/// An update of healthy tasks succeeds in a cluster with spare room, whatever operators and nodes do meanwhile. A round is one update
/// with a random update block.
/// </summary>
public sealed class HealthyUpdateTests
{
    private const long Second = 1_000_000_000;
    private const int FirstNodes = 5;
    private const int MaxLeavingNodes = 2;

    // The longest pause is longer than each progress deadline.
    private static readonly int[] PausesInSeconds = [0, 2, 7, 20, 60, 900];

    [Theory]
    [InlineData(100)]
    [InlineData(200, Traits = ["Level", "Release"])]
    public async Task RandomUpdate_Succeeds(int rounds)
    {
        List<string> failures = [];
        foreach (var seed in Histories.Seeds(rounds))
        {
            var update = new RandomUpdate(seed);
            if (await update.PlayAsync() is { } failure)
            {
                failures.Add($"{Histories.First}={seed}: {failure}. {update}");
            }
        }

        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    private sealed class RandomUpdate
    {
        private readonly Random _random;
        private readonly string _version;
        private readonly bool _isSystem;
        private readonly int _count;
        private readonly string _block;
        private readonly List<int> _nodes = [.. Enumerable.Range(1, FirstNodes)];
        private readonly List<string> _steps = [];
        private int _lastNode = FirstNodes;
        private int _leftNodes;

        public RandomUpdate(int seed)
        {
            _random = new Random(seed);
            _version = OneOf("2.0", "1.11");
            _isSystem = OneOf(true, false);
            _count = _isSystem ? 1 : _random.Next(1, 6);
            var canary = OneOf(0, _isSystem ? OneOf(20, 50, 100) : _random.Next(1, _count + 1));
            var promotesItself = canary > 0 && OneOf(true, false, false);
            _block = $$"""
                {"MaxParallel": {{_random.Next(1, 4)}}, "Canary": {{canary}}, "AutoPromote": {{Json(promotesItself)}},
                 "AutoRevert": {{Json(OneOf(true, false))}}, "MinHealthyTime": {{OneOf(1, 10, 30, 90) * Second}},
                 "HealthyDeadline": {{120 * Second}}, "ProgressDeadline": {{OneOf(0, 180, 600) * Second}} }
                """;
        }

        private string Type => _isSystem ? JobType.System : JobType.Service;

        /// <summary>Returns what has gone wrong, or null.</summary>
        public async Task<string?> PlayAsync()
        {
            await using var cluster = await LiveCluster.StartAsync(FirstNodes, new() { UseJobTimes = true }, _version);
            await RegisterAsync(cluster, revision: 0);
            await cluster.AdvanceAsync(120);
            await RegisterAsync(cluster, revision: 1);
            for (var left = _random.Next(1, 8); left > 0; left--)
            {
                var pause = OneOf(PausesInSeconds);
                await cluster.AdvanceAsync(pause);
                _steps.Add($"{pause} s, {await ActAsync(cluster)}");
                await cluster.Bench.SettleAsync();
            }

            await FinishAsync(cluster);
            return FailureOf(cluster);
        }

        public override string ToString() =>
            $"{_version}, {Type}, count {_count}, {_block.ReplaceLineEndings("")}: {string.Join("; ", _steps)}";

        private static string Json(bool value) => value ? "true" : "false";

        /// <summary>Takes only necessary steps, because each one evaluates the job, which would hide a stalled update.</summary>
        private static async Task FinishAsync(LiveCluster cluster)
        {
            if (cluster.Deployments[0].Status == DeploymentStatus.Paused)
            {
                await PauseAsync(cluster, isPaused: false);
            }

            await cluster.AdvanceAsync(900);
            if (cluster.Deployments[0].TaskGroups!["g"].AwaitsPromotion)
            {
                await PromoteAsync(cluster);
                await cluster.AdvanceAsync(900);
            }
        }

        private static async Task<string> PauseAsync(LiveCluster cluster, bool isPaused)
        {
            await cluster.Bench.Get<DeploymentActions>().PauseAsync(cluster.Deployments[0].ID, isPaused);
            return isPaused ? "pause" : "resume";
        }

        // An early or a late promotion is rejected, which changes nothing.
        private static async Task<string> PromoteAsync(LiveCluster cluster)
        {
            var promotion = await cluster.Bench.Get<DeploymentActions>().PromoteAsync(cluster.Deployments[0].ID, groups: null);
            return promotion.Error is null ? "promote" : "rejected promotion";
        }

        private T OneOf<T>(params T[] values) => values[_random.Next(values.Length)];

        private Task RegisterAsync(LiveCluster cluster, int revision) => cluster.RegisterAsync(
            $""" "Count": {_count}, "Update": {_block} """, $""" "Type": "{Type}" """, $$""" "Env": {"V": "{{revision}}"} """);

        private Task<string> ActAsync(LiveCluster cluster) => _random.Next(8) switch
        {
            0 => PauseAsync(cluster, isPaused: true),
            1 => PauseAsync(cluster, isPaused: false),
            2 or 3 => PromoteAsync(cluster),
            4 => AddNodeAsync(cluster),
            _ => TakeNodeAsync(cluster, isDrain: OneOf(true, false)),
        };

        private async Task<string> AddNodeAsync(LiveCluster cluster)
        {
            _nodes.Add(++_lastNode);
            await cluster.RegisterNodeAsync(_lastNode);
            return $"add node {_lastNode}";
        }

        private async Task<string> TakeNodeAsync(LiveCluster cluster, bool isDrain)
        {
            // A node with the new version matters most, so it gets a second chance.
            var updated = _nodes.FindAll(node => AllocsOn(cluster, node).Any(alloc => alloc.Job!.Version == 1));
            var number = OneOf([.. _nodes, .. updated]);
            if (_leftNodes == MaxLeavingNodes || IsExempt(cluster, number, isDrain))
            {
                return "nothing";
            }

            _leftNodes++;
            _nodes.Remove(number);
            await (isDrain
                ? cluster.DrainAsync(number, new DrainSpec(3600 * Second, IgnoreSystemJobs: false))
                : cluster.Bench.Get<NodeAgents>().ReportStatusAsync(UuidKey.Of(Make.Node(number).ID), NodeStatus.Down));
            return $"{(isDrain ? "drain" : "lose")} node {number}";
        }

        /// <summary>In these two situations, the deployment does not succeed on Nomad 1.11.3 either.</summary>
        private bool IsExempt(LiveCluster cluster, int node, bool isDrain)
        {
            var state = cluster.Deployments[0].TaskGroups!["g"];

            // A drain stops an allocation before it is healthy, so its client reports it as unhealthy. That fails the deployment of a
            // system job, and any deployment without a progress deadline.
            var stopsStartingWork = isDrain
                && (_isSystem || state.ProgressDeadline == 0)
                && AllocsOn(cluster, node).Any(alloc => alloc.DeploymentStatus?.Healthy is null);

            // A system job has no old allocation left to become a canary, so its promotion keeps waiting for the canary of this node.
            var others = cluster.Live.Except(AllocsOn(cluster, node)).ToList();
            var leavesTooFewCanaries = _isSystem
                && state.AwaitsPromotion
                && others.TrueForAll(alloc => alloc.Job!.Version == 1)
                && others.Count(alloc => alloc.DeploymentStatus?.Canary == true) < state.DesiredCanaries;
            return stopsStartingWork || leavesTooFewCanaries;
        }

        private static IEnumerable<Allocation> AllocsOn(LiveCluster cluster, int node) =>
            cluster.Live.Where(alloc => alloc.NodeID == Make.Node(node).ID);

        private string? FailureOf(LiveCluster cluster)
        {
            if (cluster.Deployments.FirstOrDefault(deployment => deployment.Status != DeploymentStatus.Successful) is { } other)
            {
                return $"The deployment of version {other.JobVersion} is {other.Status}: {other.StatusDescription}";
            }

            var running = cluster.Live.Count(alloc => alloc.ClientStatus == AllocClientStatus.Running && alloc.Job!.Version == 1);
            var expected = _isSystem ? _nodes.Count : _count;
            return running == expected && cluster.Live.Count == expected
                ? null
                : $"{running} of {cluster.Live.Count} live allocations run the new version, instead of {expected}";
        }
    }
}
