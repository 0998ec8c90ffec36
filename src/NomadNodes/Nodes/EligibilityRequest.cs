using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Nodes;

/// <summary>The body of PUT /v1/node/:id/eligibility. The type of its UpdatedAt is checked, but the value is ignored.</summary>
internal sealed class EligibilityRequest
{
    public static readonly GoObject<EligibilityRequest> Form = new GoObject<EligibilityRequest>("structs.NodeUpdateEligibilityRequest")
        .String("NodeID", (r, v) => r.NodeID = v)
        .String("Eligibility", (r, v) => r.Eligibility = v)
        .Member("NodeEvent", GoKinds.Pointer(NodeEventRequest.Form), r => r.NodeEvent, (r, v) => r.NodeEvent = v)
        .Ignored("UpdatedAt", GoKinds.Int64)
        .Embed("WriteRequest", ServerFields.Form, r => r.WriteRequest);

    /// <summary>Nomad: if this value is not empty, it takes precedence over the path.</summary>
    public string NodeID { get; set; } = "";

    public string Eligibility { get; set; } = "";

    /// <summary>Nomad: must be null.</summary>
    public NodeEventRequest? NodeEvent { get; set; }

    /// <summary>Nomad: the members of this object are members of the body.</summary>
    public ServerFields WriteRequest { get; } = new();
}

/// <summary>
/// A node event in a request body. Nomad: the server checks the types of its members and then rejects it, so no value is stored.
/// </summary>
/// <remarks>Not generated: an event is always rejected, so no value is kept.</remarks>
internal sealed class NodeEventRequest
{
    public static readonly GoObject<NodeEventRequest> Form = new GoObject<NodeEventRequest>("structs.NodeEvent")
        .Ignored("Message", GoKinds.String)
        .Ignored("Subsystem", GoKinds.String)
        .Ignored("Details", GoKinds.StringMap)
        .Ignored("CreateIndex", GoKinds.Uint64);
}
