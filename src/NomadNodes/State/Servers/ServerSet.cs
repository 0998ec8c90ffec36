using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using NomadNodes.Settings;

namespace NomadNodes.State;

/// <summary>Describes the servers of the cluster. The two others of a cluster of three exist only in these descriptions.</summary>
internal sealed class ServerSet(StateStore store, CurrentCondition current, ServerSettings settings, ServerFacts facts)
{
    private const int PortDistance = 10;

    /// <summary>Nomad: a server that has ended is shown as alive for this time.</summary>
    private static readonly TimeSpan UntilFailed = TimeSpan.FromSeconds(40);

    /// <summary>Nomad: after this time, the leader removes it.</summary>
    private static readonly TimeSpan UntilRemoved = TimeSpan.FromSeconds(45);

    /// <summary>Nomad: a server that is alone finds the other two failed one after the other.</summary>
    private static readonly TimeSpan UntilSecondFailed = TimeSpan.FromSeconds(60);

    /// <summary>Gets the times at which the health or the status of a server can change.</summary>
    public static IEnumerable<TimeSpan> ChangesOf(ServerCondition condition) => new[]
    {
        condition.Election?.Surveyed,
        condition.Election?.Start + UntilFailed,
        condition.Election?.Start + UntilRemoved,
        condition.Loss?.Start + UntilFailed,
        condition.Loss?.Start + UntilSecondFailed,
    }.OfType<TimeSpan>();

    public ServersView Describe()
    {
        var (condition, now) = (current.Value, current.Now);
        ServerView[] members = [.. Enumerable.Range(0, condition.HasThreeServers ? 3 : 1).Select(number => Of(number, condition, now))];
        var leader = ServerCall.Current?.KnowsLeader is false ? null : condition.KnownLeaderAt(now);
        return new ServersView(
            members,
            leader is { } known ? members[known] : null,
            condition.Term,
            condition.ContactAt(now).Elapsed,
            IsSurveyed: !(now < condition.Election?.Surveyed));
    }

    /// <summary>Gets the RPC address of the leader that has ended last.</summary>
    public string AddressOfEndedLeader()
    {
        var condition = current.Value;
        return Of(condition is { Loss: null, Election: { } election } ? election.Ended : condition.Leader, condition, current.Now).Address;
    }

    private ServerView Of(int number, ServerCondition condition, TimeSpan now)
    {
        var id = store.Current.Identity.ServerId;
        var downtime = condition.DowntimeAt(number, now);
        var rpcPort = PortOf(number, facts.RpcPort);
        return new ServerView(
            number == 0 ? id : new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(id + number)).AsSpan(0, 16)).ToString(),
            $"{settings.Agent.Name}{(number == 0 ? "" : $"-{number + 1}")}.{settings.Agent.Region}",
            facts.RpcAddress[..(facts.RpcAddress.LastIndexOf(':') + 1)] + rpcPort.ToString(CultureInfo.InvariantCulture),
            rpcPort,
            PortOf(number, facts.SerfPort),
            StatusOf(number, condition, downtime),
            IsHealthy: downtime is null);
    }

    private static string StatusOf(int number, ServerCondition condition, TimeSpan? downtime)
    {
        if (downtime is null)
        {
            return ServerView.Alive;
        }

        if (number == condition.Election?.Ended)
        {
            var downtimeWithQuorum = condition.Loss is { } loss ? loss.Start - condition.Election.Start : downtime;
            if (downtimeWithQuorum >= UntilRemoved)
            {
                return ServerView.Left;
            }
        }

        var isFirstToFail = number == (condition.Election?.Ended ?? Math.Max(1, condition.Leader));
        var untilFailed = isFirstToFail ? UntilFailed : UntilSecondFailed;
        return downtime >= untilFailed ? ServerView.Failed : ServerView.Alive;
    }

    private static int PortOf(int number, int own) => own + (number * (own > ushort.MaxValue - (2 * PortDistance) ? -1 : 1) * PortDistance);
}

/// <param name="Members">All servers, beginning with this one.</param>
/// <param name="Leader">The leader that this server knows, or null.</param>
/// <param name="LastContact">The time since this server has heard of the leader.</param>
/// <param name="IsSurveyed">Whether the leader knows the health of the servers.</param>
internal sealed record ServersView(IReadOnlyList<ServerView> Members, ServerView? Leader, long Term, TimeSpan LastContact, bool IsSurveyed)
{
    public ServerView Self => Members[0];

    /// <summary>Gets the servers in the Raft configuration.</summary>
    public IReadOnlyList<ServerView> Peers => [.. Members.Where(member => member.Status != ServerView.Left)];

    public bool IsHealthy => IsSurveyed && Peers.All(peer => peer.IsHealthy);
}

/// <param name="Address">The RPC address as host:port.</param>
/// <param name="Status">The status among the members.</param>
internal sealed record ServerView(string Id, string Name, string Address, int RpcPort, int SerfPort, string Status, bool IsHealthy)
{
    public const string Alive = "alive";
    public const string Failed = "failed";
    public const string Left = "left";
}
