using NomadNodes.Emulator.History;
using NomadNodes.Emulator.Sweeps;

namespace NomadNodes.Emulator.Scripts;

/// <summary>What is known after one start of a script.</summary>
/// <param name="Code">The exit code.</param>
/// <param name="Cluster">The cluster five minutes after the exit.</param>
internal sealed record ScriptEnd(int Code, ClusterPicture Cluster)
{
    /// <summary>Gets whether a request has reached Nomad's API. Only the requests that are points of a sweep count.</summary>
    public bool HasSentRequest { get; init; }

    /// <summary>Gets whether the script has changed a node, a machine or a pool, even if it has undone that.</summary>
    public bool HasChanged { get; init; }

    /// <summary>Gets the nodes whose drain the script has begun, and which still drained allocations at its exit.</summary>
    public IReadOnlyList<NodePicture> OpenDrains { get; init; } = [];

    /// <summary>Gets the fewest allocations that have run in each group of the seed's services.</summary>
    public Dictionary<GroupKey, int> LowestRunning { get; init; } = [];

    /// <summary>Gets the final Count of each group of the seed's services. It is 0 if the group is gone or its job is stopped.</summary>
    public Dictionary<GroupKey, long> Counts { get; init; } = [];

    /// <summary>Gets whether <see cref="Counts"/> differ from those of the seed.</summary>
    public bool HasScaled { get; init; }

    /// <summary>Gets the IDs of the seed's nodes that the script has changed, also through their machines or in an earlier start.</summary>
    public IReadOnlyList<string> NodesWorkedOn { get; init; } = [];

    /// <summary>Gets the first sentence of the warning removed-while-running, or null if there is none or it is allowed.</summary>
    public string? LostWork { get; init; }

    /// <summary>Gets the kinds of warnings and hints that fail the run, because --allow does not name them.</summary>
    public IReadOnlyList<string> Mistakes { get; init; } = [];

    /// <summary>Gets the script's checks whose last response was 417, in this start or an earlier one.</summary>
    public IReadOnlyList<UnmetCheck> UnmetChecks { get; init; } = [];

    /// <summary>Gets whether the crash of a sweep has killed the script.</summary>
    public bool HasCrashed { get; init; }

    /// <summary>Gets the real time after which the script was killed, or null if it has ended by itself.</summary>
    public TimeSpan? HungAfter { get; init; }
}
