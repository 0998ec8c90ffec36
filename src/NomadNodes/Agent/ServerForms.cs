using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Agent;

/// <summary>Writes the servers of the cluster in the forms that operators read.</summary>
internal static class ServerForms
{
    private const string StableSince = "0001-01-01T00:00:00Z";

    /// <summary>Nomad: a new leader reports no servers at first. Later, it lists itself first.</summary>
    public static void Health(GoWriter w, (ServersView Servers, AgentSelf Self) cluster)
    {
        var servers = cluster.Servers;
        ServerView[] peers = servers.IsSurveyed ? [.. servers.Peers.OrderBy(peer => peer != servers.Leader)] : [];
        w.BeginObject();
        w.Member("FailureTolerance"u8, (long)Math.Max(0, peers.Count(peer => peer.IsHealthy) - ((peers.Length / 2) + 1)));
        w.Member("Healthy"u8, servers.IsHealthy);
        w.Member("Leader"u8, servers.IsSurveyed ? servers.Leader?.Id ?? "" : "");
        w.Name("Servers"u8);
        if (servers.IsSurveyed)
        {
            w.BeginArray();
            Array.ForEach(peers, peer => HealthOfServer(w, peer, servers, cluster.Self));
            w.EndArray();
        }
        else
        {
            w.Null();
        }

        w.List("Voters"u8, [.. peers.Select(peer => peer.Id)]);
        w.EndObject();
    }

    public static void Raft(GoWriter w, ServersView servers)
    {
        w.BeginObject();
        w.Name("Servers"u8);
        w.BeginArray();
        foreach (var peer in servers.Peers)
        {
            w.BeginObject();
            w.Member("ID"u8, peer.Id);
            w.Member("Node"u8, peer.Name);
            w.Member("Address"u8, peer.Address);
            w.Member("Leader"u8, peer == servers.Leader);
            w.Member("Voter"u8, true);
            w.Member("RaftProtocol"u8, "3");
            w.EndObject();
        }

        w.EndArray();
        w.Member("Index"u8, 0L);
        w.EndObject();
    }

    private static void HealthOfServer(GoWriter w, ServerView server, ServersView servers, AgentSelf self)
    {
        var hasContact = server.IsHealthy && server != servers.Leader;
        w.BeginObject();
        w.Member("LastContact"u8, GoDuration.Format(hasContact ? (long)ServerCondition.UsualContact.TotalNanoseconds : 0));
        w.Member("ID"u8, server.Id);
        w.Member("Name"u8, server.Name);
        w.Member("Address"u8, server.Address);
        w.Member("SerfStatus"u8, server.Status);
        w.Member("Version"u8, self.Version);
        w.Member("Leader"u8, server == servers.Leader);
        w.Member("LastTerm"u8, server.IsHealthy ? servers.Term : 0);
        w.Member("LastIndex"u8, server.IsHealthy ? self.LastIndex : 0);
        w.Member("Healthy"u8, server.IsHealthy);
        w.Member("Voter"u8, true);
        w.Member("StableSince"u8, StableSince);
        w.EndObject();
    }
}
