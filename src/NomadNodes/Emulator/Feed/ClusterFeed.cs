using System.Diagnostics;
using System.Text.Json;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Finds what has changed in a cluster since the last call. Each open feed has its own instance.</summary>
internal sealed class ClusterFeed(
    StateStore store,
    CurrentMode current,
    NamedSnapshots snapshots,
    NodeAgentStates agents,
    SimulatedClock clock,
    Traffic traffic,
    IClusterDirectory clusters,
    ServerSettings settings,
    RequestCounters counters)
{
    // A browser paints the first nodes while the next ones are on their way.
    private const int RowsInLine = 5000;

    private static readonly TimeSpan LeastJump = TimeSpan.FromMilliseconds(500);

    private readonly Dictionary<string, string> _sent = [];
    private readonly HashSet<long> _pendingRequests = [];
    private readonly SortedSet<UuidKey> _draining = [];
    private readonly PoolFeed _pools = new();
    private HashSet<UuidKey> _silent = [];
    private SortedTree<UuidKey, Row<Node>> _nodes = SortedTree<UuidKey, Row<Node>>.Empty;
    private SortedTree<UuidKey, Row<Allocation>> _allocs = SortedTree<UuidKey, Row<Allocation>>.Empty;
    private SortedTree<JobKey, Row<Job>> _jobs = SortedTree<JobKey, Row<Job>>.Empty;
    private SortedTree<JobKey, Row<JobSummary>> _summaries = SortedTree<JobKey, Row<JobSummary>>.Empty;
    private (DateTimeOffset Now, long Timestamp) _sentTime;
    private long _lastRequest;
    private long _firstRequest;

    /// <summary>Returns the lines that describe the changes.</summary>
    public IEnumerable<FeedLine> ReadChanges()
    {
        var state = store.Current;
        var (nodes, removedNodes) = ReadNodes(state);
        var (jobs, removedJobs) = ReadJobs(state);
        var (requests, firstRequest) = ReadRequests();
        var mode = current.Value;
        var line = new FeedLine
        {
            Cluster = IfChanged(
                "cluster",
                new FeedCluster(
                    ProductVersion.Text, NameOf(mode.Edition), NameOf(mode.Simulation), mode.Acl, settings.Http.MaxConnectionsPerClient)),
            Clock = ReadClock(),
            Nodes = OrNull(nodes.Take(RowsInLine)),
            RemovedNodes = OrNull(removedNodes),
            Pools = _pools.Read(state) is { } pools ? IfChanged("pools", pools) : null,
            Drains = IfChanged("drains", DrainsOf(state).ToList()),
            Jobs = OrNull(jobs.Take(RowsInLine)),
            RemovedJobs = OrNull(removedJobs),
            Requests = OrNull(requests),
            FirstRequest = firstRequest,
            UnknownRequests = IfChanged("unknown", counters.Unknown.ToDictionary()),
            Faults = IfChanged("faults", traffic.Faults.List().Select(FaultView.Of).ToList()),
            Condition = IfChanged("condition", traffic.Condition.Label ?? ""),
            Snapshots = IfChanged("snapshots", snapshots.All.Select(saved => new FeedSnapshot(saved.Name, saved.State.Index)).ToList()),
            Clusters = IfChanged("clusters", clusters.Names.ToList()),
        };
        if (line == new FeedLine())
        {
            yield break;
        }

        yield return line with { Index = state.Index };
        foreach (var more in nodes.Skip(RowsInLine).Chunk(RowsInLine))
        {
            yield return new FeedLine { Nodes = more };
        }

        foreach (var more in jobs.Skip(RowsInLine).Chunk(RowsInLine))
        {
            yield return new FeedLine { Jobs = more };
        }
    }

    private (List<FeedNode> Changed, List<string> Removed) ReadNodes(Snapshot state)
    {
        var keys = new HashSet<UuidKey>();
        var removed = new List<string>();
        foreach (var change in TreeChanges.Between(_nodes, state.Nodes.Rows))
        {
            if (change.After is null)
            {
                removed.Add(change.Before!.Record.ID);
                _pools.Remove(change.Key);
            }
            else
            {
                keys.Add(change.Key);
            }

            _ = change.After?.Record.DrainStrategy is null ? _draining.Remove(change.Key) : _draining.Add(change.Key);
        }

        foreach (var change in TreeChanges.Between(_allocs, state.Allocs.Rows))
        {
            if (UuidKey.OfOrNull((change.After ?? change.Before!).Record.NodeID) is { } node)
            {
                keys.Add(node);
            }
        }

        var silent = agents.ToDictionary().Where(agent => agent.Value.Silent).Select(agent => agent.Key).ToHashSet();
        keys.UnionWith(_silent.Except(silent).Concat(silent.Except(_silent)));
        (_nodes, _allocs, _silent) = (state.Nodes.Rows, state.Allocs.Rows, silent);
        return (
            [
                .. keys
                    .Select(key => (Key: key, Row: state.Nodes.Find(key)))
                    .Where(node => node.Row is not null)
                    .Select(node => Describe(state, node.Key, node.Row!.Record)),
            ],
            removed);
    }

    private FeedNode Describe(Snapshot state, UuidKey key, Node node)
    {
        var (count, used) = (0, default(Amount));
        foreach (var alloc in state.AllocsOnNode(key))
        {
            if (!alloc.IsClientTerminal)
            {
                count++;
                used += Amount.Of(alloc);
            }
        }

        var room = NodeCapacity.RoomOf(node);
        _pools.Set(key, node, room, used);
        var load = Math.Max(Share(used.Cpu, room.Cpu), Share(used.Memory, room.Memory));
        return new FeedNode(
            node.ID, node.Name, node.NodePool, node.Datacenter, node.NodeClass, StateOf(node), _silent.Contains(key), count, load);
    }

    private static double Share(long used, long room) => room <= 0 ? 0 : Math.Round(Math.Clamp((double)used / room, 0, 1), 2);

    private static string StateOf(Node node)
    {
        if (node.Status != NodeStatus.Ready)
        {
            return node.Status;
        }

        return node.DrainStrategy is not null ? "draining"
            : node.SchedulingEligibility == NodeEligibility.Eligible ? "ready" : "ineligible";
    }

    private IEnumerable<FeedDrain> DrainsOf(Snapshot state)
    {
        var waits = new DrainWaits(state);
        var running = new Dictionary<JobKey, HashSet<string>>();
        foreach (var key in _draining)
        {
            if (state.Nodes.Find(key)?.Record is not { DrainStrategy: { } drain } node)
            {
                continue;
            }

            var (moved, replaced, remaining) = (0, 0, 0);
            foreach (var alloc in state.AllocsOnNode(key))
            {
                var stays = drain.IgnoreSystemJobs && alloc.Job?.Type == JobType.System;
                remaining += alloc.IsClientTerminal || stays ? 0 : 1;
                if (alloc.IsClientTerminal && alloc.IsMigrating && alloc.ModifyTime >= drain.StartedAt.ToUnixNanoseconds())
                {
                    moved++;
                    replaced += IsReplaced(state, alloc, running) ? 1 : 0;
                }
            }

            var reasons = waits.Of(node);
            yield return new FeedDrain(
                node.ID,
                node.Name,
                moved,
                remaining,
                drain.StartedAt.ToDateTimeOffset(),
                drain.ForceDeadline.IsZero ? null : drain.ForceDeadline.ToDateTimeOffset(),
                [.. reasons.Select(wait => wait.Text)],
                replaced,
                reasons.Any(wait => wait.IsStuck));
        }
    }

    // A replacement that had to wait for a node does not name the allocation before it, but it has the same name.
    private static bool IsReplaced(Snapshot state, Allocation alloc, Dictionary<JobKey, HashSet<string>> running)
    {
        if (alloc.Job?.Type is JobType.System or JobType.Sysbatch)
        {
            return false;
        }

        var job = new JobKey(alloc.Namespace, alloc.JobID);
        if (!running.TryGetValue(job, out var names))
        {
            running[job] = names =
                [.. state.AllocsOfJob(job).Where(other => other.ClientStatus == AllocClientStatus.Running).Select(other => other.Name)];
        }

        return names.Contains(alloc.Name);
    }

    private (List<FeedJob> Changed, List<FeedJobName> Removed) ReadJobs(Snapshot state)
    {
        var keys = new HashSet<JobKey>();
        var removed = new List<FeedJobName>();
        foreach (var change in TreeChanges.Between(_jobs, state.Jobs.Rows))
        {
            if (change.After is null)
            {
                removed.Add(new FeedJobName(change.Key.Namespace, change.Key.ID));
            }
            else
            {
                keys.Add(change.Key);
            }
        }

        keys.UnionWith(TreeChanges.Between(_summaries, state.JobSummaries.Rows).Select(change => change.Key));
        (_jobs, _summaries) = (state.Jobs.Rows, state.JobSummaries.Rows);
        return ([.. keys.Select(key => state.Jobs.Find(key)?.Record).OfType<Job>().Select(job => Describe(state, job))], removed);
    }

    private static FeedJob Describe(Snapshot state, Job job)
    {
        var summary = state.JobSummaries.Find(new JobKey(job.Namespace, job.ID))?.Record.Summary;
        var groups = summary?.Values.ToList() ?? [];
        var runsOnEveryNode = job.Type is JobType.System or JobType.Sysbatch;
        var missing = job.Stop || job.IsLaunchedLater ? 0
            : runsOnEveryNode ? groups.Sum(group => group.Queued + group.Starting)
            : job.TaskGroups?.Sum(group => summary?.GetValueOrDefault(group.Name) is { } has
                ? Math.Max(0, group.Count - has.Running - (job.Type == JobType.Batch ? has.Complete : 0))
                : group.Count) ?? 0;
        return new FeedJob(
            job.Namespace,
            job.ID,
            job.Type,
            job.Status,
            job.Stop,
            runsOnEveryNode ? null : job.TaskGroups?.Sum(group => group.Count) ?? 0,
            groups.Sum(group => group.Running),
            groups.Sum(group => group.Starting),
            groups.Sum(group => group.Queued),
            groups.Sum(group => group.Failed + group.Lost),
            job.NodePool,
            missing);
    }

    private (List<FeedRequest> Changed, long? First) ReadRequests()
    {
        var page = traffic.Journal.Read(
            new JournalQuery { After = Math.Min(_lastRequest, _pendingRequests.DefaultIfEmpty(long.MaxValue).Min() - 1) });
        var changed = new List<FeedRequest>();
        foreach (var entry in page.Entries)
        {
            var isPending = entry.Duration is null;
            var wasPending = _pendingRequests.Contains(entry.Sequence);
            if (entry.Sequence > _lastRequest || (wasPending && !isPending))
            {
                changed.Add(Describe(entry));
            }

            _ = isPending ? _pendingRequests.Add(entry.Sequence) : _pendingRequests.Remove(entry.Sequence);
        }

        _lastRequest = page.Last;
        _pendingRequests.RemoveWhere(sequence => sequence < page.First);
        if (page.First == _firstRequest)
        {
            return (changed, null);
        }

        _firstRequest = page.First;
        return (changed, page.First);
    }

    private FeedRequest Describe(JournalEntry entry)
    {
        var request = entry.Request;
        return new FeedRequest(
            entry.Sequence,
            traffic.Journal.TimeOf(request),
            request.Method,
            request.Target,
            entry.Status,
            entry.Duration?.TotalSeconds,
            request.Fault ?? "",
            entry.Condition ?? "",
            entry.Error ?? "");
    }

    // The time of a running clock is sent when it jumps or something else about the clock changes; the reader can count on by itself.
    private FeedClock? ReadClock()
    {
        var clockNow = new FeedClock(
            NameOf(clock.Mode), clock.Scale, clock.GetUtcNow(), clock.Mode is ClockMode.Manual ? clock.NextDue : null);
        var isManual = clock.Mode is ClockMode.Manual;
        if (IfChanged("clock", isManual ? clockNow : clockNow with { Now = default }) is null
            && (isManual || !HasJumped(clockNow.Now, clock.Mode is ClockMode.Scaled ? clock.Scale : 1)))
        {
            return null;
        }

        _sentTime = (clockNow.Now, Stopwatch.GetTimestamp());
        return clockNow;
    }

    private bool HasJumped(DateTimeOffset now, double speed) =>
        (now - _sentTime.Now - (Stopwatch.GetElapsedTime(_sentTime.Timestamp) * speed)).Duration() > LeastJump;

    private static string NameOf(Enum value) => value.ToString().ToLowerInvariant();

    private static List<T>? OrNull<T>(IEnumerable<T> rows)
    {
        List<T> list = [.. rows];
        return list.Count == 0 ? null : list;
    }

    private T? IfChanged<T>(string name, T value)
        where T : class
    {
        var json = JsonSerializer.Serialize(value, ControlJson.Options);
        if (_sent.GetValueOrDefault(name) == json)
        {
            return null;
        }

        _sent[name] = json;
        return value;
    }
}
