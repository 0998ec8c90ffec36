using NomadNodes.Errors;

namespace NomadNodes.Emulator.Conditions;

/// <summary>The errors of a cluster in trouble.</summary>
internal static class ConditionErrors
{
    /// <summary>Nomad: a follower puts this before the text of an error of status 500 that comes from the leader.</summary>
    public const string Forwarded = "rpc error: ";

    public static readonly ApiError LeaderEnded = new(500, Forwarded + "EOF");

    public static readonly ApiError LeadershipLost = new(500, "leadership lost while committing log");

    public static readonly ApiError ElectionWithoutQuorum =
        new(409, "There is no quorum, so no leader can be elected. Clear NoQuorum with PUT /_emulator/condition first.");

    public static readonly ApiError ElectionInProgress =
        new(409, "An election is in progress. It ends 3.5s after its start on the cluster's clock; wait, or advance the clock.");

    public static ApiError LeaderUnreachable(string address) =>
        new(500, $"{Forwarded}failed to get conn: dial tcp {address}: connect: connection refused");
}
