using NomadNodes.Testing.Control;

namespace NomadNodes.Testing.Handles;

/// <summary>Puts the server in trouble: as a follower, behind the others, without a quorum, or in an election.</summary>
public sealed class ConditionHandle
{
    private const string Path = "/_emulator/condition";

    private readonly ServerLink _link;

    internal ConditionHandle(ServerLink link) => _link = link;

    /// <summary>Gets the condition.</summary>
    public Task<ServerCondition> GetAsync(CancellationToken cancellationToken = default) =>
        _link.GetAsync<ServerCondition>(Path, cancellationToken);

    /// <summary>Replaces the condition. It also affects requests that are in progress.</summary>
    public Task SetAsync(ServerCondition condition, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(condition);
        var body = LinkJson.NodeOf(condition).AsObject();
        body.Remove(nameof(ServerCondition.Election));
        return _link.SendAsync(HttpMethod.Put, Path, body, cancellationToken);
    }

    /// <summary>Makes the server the only one again. Held requests continue, and stale reads and event streams catch up.</summary>
    public Task ClearAsync(CancellationToken cancellationToken = default) => SetAsync(new ServerCondition(), cancellationToken);

    /// <summary>
    /// Ends the leader. Requests that need one fail for 2 s and are held until 3.5 s, on the cluster's clock. Then another server is the
    /// leader, and this one is a follower. The task completes at the start of the election.
    /// </summary>
    /// <exception cref="NomadControlException">There is no quorum, or an election is in progress.</exception>
    public Task StartElectionAsync(CancellationToken cancellationToken = default) =>
        _link.SendAsync(HttpMethod.Post, "/_emulator/election", null, cancellationToken);
}
