namespace NomadNodes.State;

/// <summary>
/// The condition of the server among the servers of its cluster. All times are timestamps of the cluster's clock. The servers are numbered
/// from 0 to 2, and this server has the number 0. The durations were observed on Nomad 1.11.3.
/// </summary>
internal sealed record ServerCondition
{
    /// <summary>Gets the median time since a follower in good health has heard of its leader.</summary>
    public static TimeSpan UsualContact { get; } = TimeSpan.FromMilliseconds(34);

    /// <summary>Gets the condition of a server that is the only one, and so the leader.</summary>
    public static ServerCondition Healthy { get; } = new();

    /// <summary>Gets the number of the leader. During an election, it is the one that takes over.</summary>
    public int Leader { get; init; }

    public long Term { get; init; } = 2;

    public TimeSpan? LaggingSince { get; init; }

    public QuorumLoss? Loss { get; init; }

    /// <summary>Gets the latest election, which can be over.</summary>
    public Election? Election { get; init; }

    public bool IsFollower => Leader != 0;

    public bool HasThreeServers => IsFollower || Loss is not null;

    /// <summary>Gets whether new writes do not reach the server's own copy of the state.</summary>
    public bool IsBehind => LaggingSince is not null || Loss is not null;

    /// <summary>Gets the times at which the <see cref="LeaderPhase"/> changes.</summary>
    public TimeSpan[] PhaseChanges => Loss is not null ? [Loss.Noticed] : Election is not null ? [Election.Noticed, Election.Over] : [];

    public bool IsElectingAt(TimeSpan now) => Loss is null && now < Election?.Over;

    /// <summary>Gets whether this server is the leader that has just ended.</summary>
    public bool IsDownAt(TimeSpan now) => Loss is null && Election is { Ended: 0 } && now < Election.Noticed;

    public LeaderPhase PhaseAt(TimeSpan now)
    {
        if (Loss is not null)
        {
            return now >= Loss.Noticed ? LeaderPhase.Absent : IsFollower ? LeaderPhase.Unreachable : LeaderPhase.Alone;
        }

        return now < Election?.Noticed ? LeaderPhase.Unreachable : now < Election?.Over ? LeaderPhase.Absent : LeaderPhase.Serving;
    }

    /// <summary>Gets the number of the server that this server takes for the leader, or null.</summary>
    public int? KnownLeaderAt(TimeSpan now)
    {
        if (Loss is not null)
        {
            return now < Loss.Noticed ? Leader : null;
        }

        return now < Election?.Noticed ? Election.Ended : now < Election?.Won ? null : Leader;
    }

    /// <summary>Gets what a stale read reports.</summary>
    public LeaderContact ContactAt(TimeSpan now)
    {
        var lost = LeaderLostAt(now);
        var since = lost is null || LaggingSince < lost ? LaggingSince : lost;
        var elapsed = now - since ?? (IsFollower ? UsualContact : TimeSpan.Zero);
        return new LeaderContact(KnownLeaderAt(now) is not null, elapsed > TimeSpan.Zero ? elapsed : TimeSpan.Zero);
    }

    /// <summary>Gets the time since a server has ended, or null if this server takes it for running.</summary>
    public TimeSpan? DowntimeAt(int server, TimeSpan now)
    {
        // Server 0 is this server. The client's next request reaches it, so it counts as started again.
        if (server == 0)
        {
            return null;
        }

        if (server == Election?.Ended)
        {
            return now - Election.Start;
        }

        return now >= Loss?.Noticed ? now - Loss.Start : null;
    }

    /// <summary>Gets the time from which this server has had no contact with a leader, or null if it has contact.</summary>
    private TimeSpan? LeaderLostAt(TimeSpan now)
    {
        if (Loss is not null)
        {
            // Nomad: a leader counts from the moment at which it steps down.
            return IsFollower ? Loss.Start : Loss.Noticed;
        }

        return now < Election?.Won ? Election.Start : null;
    }
}

/// <summary>What happens to a request that needs the leader.</summary>
internal enum LeaderPhase
{
    /// <summary>The leader responds.</summary>
    Serving,

    /// <summary>The leader has ended, and the server still tries to connect to it.</summary>
    Unreachable,

    /// <summary>The server is the leader, and has not noticed that the others have ended.</summary>
    Alone,

    /// <summary>The request waits for a leader.</summary>
    Absent,
}

/// <summary>The end of the two other servers.</summary>
/// <param name="Noticed">The time from which the server knows that there is no leader.</param>
internal sealed record QuorumLoss(TimeSpan Start, TimeSpan Noticed)
{
    /// <summary>Creates a loss that the server notices as late as a real one.</summary>
    public static QuorumLoss Gradual(TimeSpan start, bool isFollower) => new(start, start + TimeSpan.FromSeconds(isFollower ? 1.5 : 0.7));
}

/// <param name="Ended">The number of the leader that has ended.</param>
internal sealed record Election(TimeSpan Start, int Ended)
{
    /// <summary>Gets the time at which the server gives up the old leader.</summary>
    public TimeSpan Noticed => Start + TimeSpan.FromSeconds(2);

    /// <summary>Gets the time at which the server learns of the new leader.</summary>
    public TimeSpan Won => Start + TimeSpan.FromSeconds(2.5);

    /// <summary>Gets the time from which the new leader responds.</summary>
    public TimeSpan Over => Start + TimeSpan.FromSeconds(3.5);

    /// <summary>Gets the time from which the new leader knows the health of the servers.</summary>
    public TimeSpan Surveyed => Start + TimeSpan.FromSeconds(6.5);
}

/// <summary>What a read reports of the leader.</summary>
/// <param name="Elapsed">The time since the last contact with it.</param>
internal readonly record struct LeaderContact(bool IsKnown, TimeSpan Elapsed)
{
    public static LeaderContact OfLeader => new(true, TimeSpan.Zero);

    /// <summary>Gets what the current request reports with a result of the index.</summary>
    public static LeaderContact For(ulong index) => ServerCall.Current?.ContactFor(index) ?? OfLeader;
}

/// <summary>Holds the condition of a cluster's server. This type is thread-safe.</summary>
internal sealed class CurrentCondition([ClusterTime] TimeProvider clock)
{
    private volatile ServerCondition _value = ServerCondition.Healthy;

    public ServerCondition Value
    {
        get => _value;
        set => _value = value;
    }

    public TimeSpan Now => clock.GetElapsedTime(0);

    public LeaderPhase Phase => Value.PhaseAt(Now);
}
