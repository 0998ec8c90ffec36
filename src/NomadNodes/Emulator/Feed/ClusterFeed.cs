using System.Diagnostics;
using System.Text.Json;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Clusters;
using NomadNodes.Emulator.Conditions;
using NomadNodes.Emulator.Faults;
using NomadNodes.Emulator.History;
using NomadNodes.Emulator.Journal;
using NomadNodes.Emulator.Replacements;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Feed;

/// <summary>Finds what has changed in a cluster since the last call. Each open feed has its own instance.</summary>
internal sealed class ClusterFeed(
    StateStore store,
    CurrentMode current,
    NamedSnapshots snapshots,
    NodeAgentStates agents,
    RunHistory history,
    SimulatedClock clock,
    RequestJournal journal,
    ClusterWarnings warnings,
    FaultRules faults,
    ConditionChanges condition,
    IClusterDirectory clusters,
    ServerSettings settings,
    ClusterName cluster)
{
    // A browser paints the first nodes while the next ones are on their way.
    private const int RowsInLine = 5000;

    private static readonly TimeSpan LeastJump = TimeSpan.FromMilliseconds(500);

    private readonly Dictionary<string, string> _sent = [];
    private readonly NodeFeed _nodes = new(agents, history);
    private readonly JobFeed _jobs = new();
    private readonly RequestFeed _requests = new(journal);
    private (DateTimeOffset Now, long Timestamp) _sentTime;

    /// <summary>Returns the lines that describe the changes.</summary>
    /// <param name="localPort">The port at which the reader has connected.</param>
    public IEnumerable<FeedLine> ReadChanges(int localPort)
    {
        var state = store.Current;
        var (nodes, removedNodes) = _nodes.Read(state);
        var (jobs, removedJobs) = _jobs.Read(state);
        var (requests, firstRequest) = _requests.Read();
        var mode = current.Value;
        var rules = faults.List();
        var line = new FeedLine
        {
            Cluster = IfChanged(
                "cluster",
                new FeedCluster(
                    cluster.Value,
                    AtOwnPort: clusters.PortAddressOf(cluster.Value)?.Port == localPort,
                    ProductVersion.Text,
                    NameOf(mode.Edition),
                    NameOf(mode.Simulation),
                    mode.Acl,
                    settings.Http.MaxConnectionsPerClient,
                    FiltersHaveNil: !mode.Version.Api.Has(VersionRules.FilterHasNoIsNil),
                    current.RejoinAfterPurge)),
            Clock = ReadClock(),
            Nodes = OrNull(nodes.Take(RowsInLine)),
            RemovedNodes = OrNull(removedNodes),
            Booting = IfChanged("booting", _nodes.ReadBooting()),
            Pools = _nodes.ReadPools(state) is { } pools ? IfChanged("pools", pools) : null,
            Drains = IfChanged("drains", DrainFeed.Describe(state, _nodes.Draining).ToList()),
            Jobs = OrNull(jobs.Take(RowsInLine)),
            RemovedJobs = OrNull(removedJobs),
            Requests = OrNull(requests),
            FirstRequest = firstRequest,
            Warnings = IfChanged("warnings", warnings.Warnings.Read()),
            Hints = IfChanged("hints", warnings.Hints.Read()),
            Faults = IfChanged("faults", rules.Select(FaultView.Of).ToList()),
            SpentFaults = IfChanged("spent", rules.Where(count => count.IsSpent).Select(count => count.Rule.Name).ToList()),
            Condition = IfChanged("condition", condition.Label ?? ""),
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
