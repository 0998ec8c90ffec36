using System.Text.Json.Nodes;
using NomadNodes.Model;

namespace NomadNodes.Cli.Export;

/// <summary>A node of the cluster: its record for the seed, and what the rest of the export must know of it.</summary>
internal sealed class RemoteNode
{
    // A shorter duration in a seed causes a warning.
    private const long ShortestDeadline = 1_000_000;

    private const long Forced = -1;

    private static readonly string[] OmittedMembers =
    [
        "SecretID",
        "ComputedClass",
        "Drain",
        "DrainStrategy",
        "LastDrain",
        "Events",
        "StatusUpdatedAt",
        "StatusDescription",
        "LastMissedHeartbeatIndex",
        "LastAllocUpdateIndex",
        "IdentitySigningKeyID", "Resources", "Reserved", .. RemoteRecords.Bookkeeping,
    ];

    /// <param name="keepsDrain">Whether the seed has the node's drain.</param>
    /// <param name="now">The time from which the rest of the drain is measured.</param>
    public RemoteNode(JsonObject node, bool keepsDrain, DateTimeOffset now, SeedRecordFactory records)
    {
        ID = node.Text("ID");
        Name = node.Text("Name");
        NodePool = node.Text("NodePool");
        CreateIndex = node.Number("CreateIndex");
        IsDisconnected = node.Text("Status") == NodeStatus.Disconnected;
        // Nomad: a node shows a dynamic host volume as one with an ID.
        var volumes = node["HostVolumes"] as JsonObject ?? [];
        DynamicVolumes = [.. volumes.Where(volume => volume.Value.Text("ID").Length > 0).Select(volume => volume.Key)];

        var own = node.Without(OmittedMembers);
        if (keepsDrain && node["DrainStrategy"] is JsonObject drain)
        {
            var remaining = RemainingDeadline(drain, now);
            HasOverdueDrain = remaining == Forced && drain.Number("Deadline") > 0;
            // Without its times, the drain begins when the seed is loaded, whatever the clock of the copy shows.
            own["DrainStrategy"] = new JsonObject { ["Deadline"] = remaining, ["IgnoreSystemJobs"] = drain.IsTrue("IgnoreSystemJobs") };
        }

        Record = records.Create(own, ModelJson.Default.Node);
    }

    public string ID { get; }

    public string Name { get; }

    public string NodePool { get; }

    public long CreateIndex { get; }

    public bool IsDisconnected { get; }

    public bool HasOverdueDrain { get; }

    /// <summary>Gets the names of the node's dynamic host volumes.</summary>
    public IReadOnlyList<string> DynamicVolumes { get; }

    public SeedRecord Record { get; }

    /// <summary>Nomad: 0 means no deadline, and a negative one forces the drain.</summary>
    private static long RemainingDeadline(JsonObject drain, DateTimeOffset now)
    {
        var deadline = drain.Number("Deadline");
        if (deadline <= 0)
        {
            return deadline;
        }

        var left = drain.Time("ForceDeadline").ToDateTimeOffset() - now;
        var nanoseconds = long.CreateSaturating((Int128)left.Ticks * TimeSpan.NanosecondsPerTick);
        return nanoseconds > 0 ? Math.Max(nanoseconds, ShortestDeadline) : Forced;
    }
}
