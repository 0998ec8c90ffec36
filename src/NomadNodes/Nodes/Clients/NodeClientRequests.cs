using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>A request to change the metadata of a client. Null removes a key.</summary>
internal sealed class NodeMetaRequest
{
    public static readonly GoObject<NodeMetaRequest> Form = new GoObject<NodeMetaRequest>("structs.NodeMetaApplyRequest")
        .String("NodeID", (r, v) => r.NodeID = v)
        .Member("Meta", GoKinds.Map(GoKinds.Pointer(GoKinds.String)), r => r.Meta, (r, v) => r.Meta = v);

    public string NodeID { get; set; } = "";

    public Dictionary<string, string?>? Meta { get; set; }
}

/// <summary>The body of a request to renew the identity of a node.</summary>
internal sealed class NodeIdentityRequest
{
    public static readonly GoObject<NodeIdentityRequest> Form =
        new GoObject<NodeIdentityRequest>("structs.NodeIdentityRenewReq").String("NodeID", (r, v) => r.NodeID = v);

    public string NodeID { get; set; } = "";
}

/// <summary>The body of a request for a token with which a client can join the cluster.</summary>
internal sealed class IntroductionRequest
{
    public static readonly GoObject<IntroductionRequest> Form =
        new GoObject<IntroductionRequest>("struct { TTL interface {}; *structs.Alias }")
            .Member("TTL", GoKinds.Any, r => r.TTL, (r, v) => r.TTL = v)
            .Embed("Alias", Embedded, r => r);

    private static GoObject<IntroductionRequest> Embedded =>
        new GoObject<IntroductionRequest>("structs.Alias")
            .String("NodeName", (r, v) => r.NodeName = v)
            .String("NodePool", (r, v) => r.NodePool = v);

    /// <summary>A number or a text, as read by <see cref="AnyKind"/>.</summary>
    public object? TTL { get; set; }

    public string NodeName { get; set; } = "";

    public string NodePool { get; set; } = "";

    /// <summary>Reads the TTL in nanoseconds. A number is a number of nanoseconds, and a text is a Go duration.</summary>
    public Outcome<long> ReadTtl()
    {
        if (TTL is double number)
        {
            return number is >= 0 and < long.MaxValue ? (long)number : 0L;
        }

        if (TTL is not string { Length: > 0 } text)
        {
            return 0L;
        }

        return GoDuration.TryParse(text, out var ttl, out var error) ? ttl : RequestErrors.UnreadableBody(error);
    }
}
