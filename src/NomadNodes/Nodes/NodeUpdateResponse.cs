using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The response to evaluating and to purging a node. Nomad: both have the same members, which are always included.</summary>
internal sealed record NodeUpdateResponse : IWireForm
{
    public IReadOnlyList<string>? EvalIDs { get; init; }

    /// <summary>The index of the evaluations, or 0 if there are none.</summary>
    public ulong EvalCreateIndex { get; init; }

    /// <summary>The index of a removal, or 0 for an evaluation.</summary>
    public ulong NodeModifyIndex { get; init; }

    /// <summary>The RPC address of the leader as host:port, or an empty string for a removal.</summary>
    public string LeaderRPCAddr { get; init; } = "";

    /// <summary>The number of all nodes with any status, or 0 for a removal.</summary>
    public int NumNodes { get; init; }

    public IReadOnlyList<NodeServerInfo>? Servers { get; init; }

    public string SchedulingEligibility { get; init; } = "";

    public ulong Index { get; init; }

    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("HeartbeatTTL"u8, 0L);
        w.List("EvalIDs"u8, EvalIDs);
        w.Member("EvalCreateIndex"u8, EvalCreateIndex);
        w.Member("NodeModifyIndex"u8, NodeModifyIndex);
        w.Member("Features"u8, 0L);
        w.Member("LeaderRPCAddr"u8, LeaderRPCAddr);
        w.Member("NumNodes"u8, (long)NumNodes);
        w.List("Servers"u8, Servers);
        w.Member("SchedulingEligibility"u8, SchedulingEligibility);
        if (!w.Version.Has(VersionRules.NodeUpdateHasNoSignedIdentity))
        {
            w.Name("SignedIdentity"u8);
            w.Null();
        }

        w.Member("Index"u8, Index);
        w.Member("LastContact"u8, 0L);
        w.Member("KnownLeader"u8, false);
        w.Member("NextToken"u8, "");
        w.EndObject();
    }
}

/// <summary>A server that a node can connect to. Nomad: the version numbers are 0 since 1.3.</summary>
internal sealed record NodeServerInfo(string RPCAdvertiseAddr, string Datacenter) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("RPCAdvertiseAddr"u8, RPCAdvertiseAddr);
        w.Member("RPCMajorVersion"u8, 0L);
        w.Member("RPCMinorVersion"u8, 0L);
        w.Member("Datacenter"u8, Datacenter);
        w.EndObject();
    }
}
