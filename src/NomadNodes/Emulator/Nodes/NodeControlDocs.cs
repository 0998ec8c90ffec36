using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints that act as the client of a node.</summary>
internal static class NodeControlDocs
{
    // Another node of the demo cluster, so that the other examples still work afterwards.
    private const string SpareNode = "787796f7-c28d-76f4-f9e4-ee3488a175a2";

    private const string View =
        """{"ID": "f7476465-4d6e-c0de-26d0-e383c49be941", "Name": "nomad-4", "Status": "ready", "Silent": false, "Reachable": true, "LastHeartbeat": null}""";

    public static readonly EndpointDoc Show = ControlDocs.Node(
        "Show how a node's client behaves",
        "Whether it is silent, whether the server can reach it, and when it sent its last heartbeat. A machine that has not joined has "
            + "the Status booting, JoinsAt and its Node. ReadyAt is there until the boot ends.",
        null,
        ControlDocs.Response("The client.", View));

    public static readonly EndpointDoc Status = ControlDocs.Node(
        "Report a node's status",
        "Index is 0 if the node had this status already.",
        new BodyDoc("initializing, ready, down or disconnected.", new Example("""{"Status": "ready"}""", typeof(StatusRequest))),
        ControlDocs.Index("Done."));

    public static readonly EndpointDoc Events = ControlDocs.Node(
        "Report node events",
        "An event without a Timestamp gets the current time.",
        new BodyDoc(
            "A list of events.",
            new Example("""[{"Message": "disk full", "Subsystem": "Storage", "Details": {"volume": "data"}}]""", typeof(NodeEvent))),
        ControlDocs.Index("Done."));

    public static readonly EndpointDoc Heartbeat = ControlDocs.Node(
        "Send a heartbeat",
        "The node becomes ready, as after the heartbeat of a real client. Returns 409 for a silent node.",
        new BodyDoc("An empty object or no body.", "{}", Required: false),
        ControlDocs.Index("Done."));

    public static readonly EndpointDoc Expire = ControlDocs.Node(
        "Expire a node's heartbeat",
        "The node goes down now, as if no heartbeat had arrived within its TTL.",
        new BodyDoc("An empty object or no body.", "{}", Required: false),
        ControlDocs.Index("Done."));

    public static readonly EndpointDoc Silence = ControlDocs.Node(
        "Stop or resume a node's heartbeats",
        "A silent node goes down when its TTL is over.",
        new BodyDoc("Silent or not.", new Example("""{"Silent": true}""", typeof(SilenceRequest))),
        ControlDocs.Response("The client.", View));

    public static readonly EndpointDoc Reachable = ControlDocs.Node(
        "Make a node's client reachable or unreachable",
        "Requests that the server forwards to an unreachable client fail.",
        new BodyDoc("Reachable or not.", new Example("""{"Reachable": false}""", typeof(ReachableRequest))),
        ControlDocs.Response("The client.", View));

    public static readonly EndpointDoc Usage = ControlDocs.Node(
        "Set the usage of a node's machine",
        "GET /v1/client/stats and the metrics report it. A member that is left out is simulated.",
        new BodyDoc("Shares from 0 to 1.", new Example("""{"Cpu": 0.9, "Memory": 0.5, "Disk": 0.25}""", typeof(UsageRequest))),
        ControlDocs.Response("The usage.", new Example("""{"Cpu": 0.9, "Memory": 0.5, "Disk": 0.25}""", typeof(HostUsage))));

    public static readonly EndpointDoc Terminate = ControlDocs.Node(
        "End a node's machine",
        "A node that has joined becomes silent and unreachable, and goes down when its TTL is over. A machine that boots never joins.",
        new BodyDoc("An empty object or no body.", "{}", Required: false),
        ControlDocs.Index("Done.")) with
    {
        Parameters = [ControlDocs.NodeId with { Example = SpareNode }],
    };

    public static readonly EndpointDoc Remove = ControlDocs.Node(
        "Remove a node", "Its client does not register again. A machine that boots never joins.", null, ControlDocs.Index("Done.")) with
    {
        Parameters = [ControlDocs.NodeId with { Example = SpareNode }],
    };

    public static readonly EndpointDoc Register = new("Register nodes, as their clients would")
    {
        Description = "One node, a list, or an object with Nodes and Fill. Either all nodes register or none. ID, Name, Datacenter and "
            + "SecretID are generated if they are left out. With Fill, so are the attributes and resources of a typical machine. A "
            + "node's Attributes replace the generated ones, and its ExtraAttributes are added to them. With "
            + "JoinAfter and ReadyAfter, such as 90s, a new node is absent, then initializing, and then ready.",
        Body = new BodyDoc(
            "The nodes.",
            new Example("""{"Nodes": [{"Name": "web-1", "NodePool": "gpu", "Status": "ready"}], "Fill": true}""", typeof(NodesRequest))),
        Responses =
        [
            ControlDocs.Response(
                "Registered. Index is that of the last node.",
                """{"Index": 22, "Nodes": [{"ID": "f7476465-4d6e-c0de-26d0-e383c49be941", "SecretID": "46b6f5b4-0d4c-4b0b-9a58-6a1c5f1d4f11"}]}"""),
            ControlDocs.Invalid("Nodes[0].Status: 'up' is not one of initializing, ready, down, disconnected."),
            ControlDocs.Rejected,
        ],
    };
}
