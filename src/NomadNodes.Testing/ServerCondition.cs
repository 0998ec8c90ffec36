namespace NomadNodes.Testing;

/// <summary>The condition of the server that clients talk to. It does not affect the requests of the fixture.</summary>
public sealed record ServerCondition
{
    /// <summary>
    /// Gets whether the server is one of three and not the leader. Errors that come from the leader begin with <c>rpc error: </c>.
    /// </summary>
    public bool Follower { get; init; }

    /// <summary>Gets whether stale reads and event streams stay at the state of the moment at which this was set.</summary>
    public bool Lagging { get; init; }

    /// <summary>
    /// Gets whether the two other servers have ended. Requests that need the leader get <c>No cluster leader</c> after 5 s on the cluster's
    /// clock. Stale reads and event streams go on without changes.
    /// </summary>
    public bool NoQuorum { get; init; }

    /// <summary>
    /// Gets whether the server notices <see cref="NoQuorum"/> as late as a real one: a leader after 0.7 s, and a follower after 1.5 s.
    /// </summary>
    public bool Gradual { get; init; }

    /// <summary>Gets how long the condition lasts on the cluster's clock, or null for no end. The server does not return it.</summary>
    public TimeSpan? For { get; init; }

    /// <summary>Gets whether an election is in progress. The server sets it.</summary>
    public bool Election { get; init; }
}
