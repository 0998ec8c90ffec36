using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Nodes;

/// <summary>
/// Creates the signed tokens of clients: introduction tokens, with which a client can join, and the claims of identities.
/// </summary>
internal sealed class NodeTokens(
    StateStore store,
    SigningKey key,
    NodeAgentStates agents,
    MachineFacts machines,
    [ClusterTime] TimeProvider clock,
    Func<Guid> newId,
    ServerSettings settings)
{
    private const long DefaultTtl = 5 * GoDuration.Minute;
    private const long LongestTtl = 30 * GoDuration.Minute;

    /// <summary>Creates a token with which a client can join.</summary>
    /// <param name="ttl">The TTL in nanoseconds. 0 stands for the default, and the maximum replaces longer values.</param>
    /// <param name="name">The name of the node, or an empty string for any name.</param>
    /// <param name="pool">The node pool, or an empty string for the default pool.</param>
    public byte[] Introduce(long ttl, string name, string pool)
    {
        if (pool.Length == 0)
        {
            pool = NodePool.Default;
        }

        var now = clock.GetUtcNow().ToUnixTimeSeconds();
        var seconds = Math.Min(ttl <= 0 ? DefaultTtl : ttl, LongestTtl) / GoDuration.Second;
        var claims = WireBytes.Of(
            (Now: now, Ttl: seconds, Name: name, Pool: pool, Id: newId().ToString(), Region: settings.Agent.Region),
            static (w, token) =>
            {
                w.BeginObject();
                w.Member("aud"u8, "nomadproject.io");
                w.Member("exp"u8, token.Now + token.Ttl);
                w.Member("iat"u8, token.Now);
                w.Member("jti"u8, token.Id);
                w.Member("nbf"u8, token.Now);
                w.Member("nomad_node_name"u8, token.Name);
                w.Member("nomad_node_pool"u8, token.Pool);
                w.Member("sub"u8, $"node-introduction:{token.Region}:{token.Pool}:{token.Name}:default");
                w.EndObject();
            });
        return WireBytes.Of(key.Sign(claims), static (w, token) =>
        {
            w.BeginObject();
            w.Member("JWT"u8, token);
            w.EndObject();
        });
    }

    /// <summary>
    /// Gets the claims of a node's identity. Nomad: the identity is created at the registration of the node and is valid for the TTL of the
    /// node pool. A heartbeat renews it after two thirds of that time. A drain or a restart of the agent does not.
    /// </summary>
    public byte[] IdentityOf(Node node)
    {
        var ttl = store.Current.NodePools.Find(new TextKey(node.NodePool))?.Record.NodeIdentityTTL ?? NodePool.DefaultIdentityTTL;
        var seconds = ttl / GoDuration.Second;
        var (joined, period) = (machines.JoinOf(node), Math.Max(1, seconds * 2 / 3));
        var lastContact = agents.Of(UuidKey.Of(node.ID)) is { Silent: true, Since: { } since } ? since : clock.GetUtcNow();
        var renewals = Math.Max(0, lastContact.ToUnixTimeSeconds() - joined) / period;
        var id = HashedId.Of(renewals == 0 ? $"identity of {node.ID}" : $"identity {renewals} of {node.ID}");
        var claims = (Node: node, Id: id, Issued: joined + (renewals * period), Ttl: seconds, settings.Agent.Region);
        return WireBytes.Of(claims, static (w, identity) =>
        {
            var node = identity.Node;
            w.BeginObject();
            w.Name("Claims"u8);
            w.BeginObject();
            w.Member("aud"u8, "nomadproject.io");
            w.Member("exp"u8, (double?)(identity.Issued + identity.Ttl));
            w.Member("iat"u8, (double?)identity.Issued);
            w.Member("jti"u8, identity.Id.ToString());
            w.Member("nbf"u8, (double?)identity.Issued);
            if (node.NodeClass.Length > 0)
            {
                w.Member("nomad_node_class"u8, node.NodeClass);
            }

            w.Member("nomad_node_datacenter"u8, node.Datacenter);
            w.Member("nomad_node_id"u8, node.ID);
            w.Member("nomad_node_pool"u8, node.NodePool);
            w.Member("sub"u8, $"node:{identity.Region}:{node.NodePool}:{node.ID}:default");
            w.EndObject();
            w.EndObject();
        });
    }
}
