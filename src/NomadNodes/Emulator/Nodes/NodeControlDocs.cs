using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator;

/// <summary>The API document of the endpoints that act as the client of a node.</summary>
internal static class NodeControlDocs
{
    // Another node of the demo cluster, so that the other examples still work afterwards.
    private const string SpareNode = "787796f7-c28d-76f4-f9e4-ee3488a175a2";

    private const string ByService = "ByService is true if the tested service has ordered this, and false if it is the test's own trouble. "
        + "It decides whether the end of a busy machine gets the warning removed-while-running.";

    private const string View =
        """{"ID": "f7476465-4d6e-c0de-26d0-e383c49be941", "Name": "nomad-4", "Status": "ready", "Silent": false, "Reachable": true, "LastHeartbeat": null}""";

    public static readonly EndpointDoc Show = ControlDocs.Node(
        "Show how a node's client behaves",
        "Whether it is silent, whether the server can reach it, and when it sent its last heartbeat. A machine that has not joined has "
            + "the Status booting, JoinsAt and its Node. One that reboots has JoinsAt, too. ReadyAt is there until the boot ends.",
        null,
        ControlDocs.Response("The client.", View)) with
    {
        Details = """
            The behaviour of an agent is not part of the stored state. The removal of the node clears it, and so does a purge, unless the
            node joins again.
            """,
    };

    public static readonly EndpointDoc Status = ControlDocs.Node(
        "Report a node's status",
        "Index is 0 if the node had this status already.",
        new BodyDoc("initializing, ready, down or disconnected.", new Example("""{"Status": "ready"}""", typeof(StatusRequest))),
        ControlDocs.Index("Done.")) with
    {
        Details = """
            Nomad's rules apply. `ready` after `disconnected` becomes `initializing`, and a change from `down` adds the event `Node
            reregistered by heartbeat`. A node with live allocations stays `initializing` until its client has reported on one of them.
            """,
    };

    public static readonly EndpointDoc Events = ControlDocs.Node(
        "Report node events",
        "An event without a Timestamp gets the current time.",
        new BodyDoc(
            "A list of events.",
            new Example("""[{"Message": "disk full", "Subsystem": "Storage", "Details": {"volume": "data"}}]""", typeof(NodeEvent))),
        ControlDocs.Index("Done.")) with
    {
        Details = """
            `Message` is required, and can be empty only beside `Details`. A node keeps its newest ten events.
            """,
    };

    public static readonly EndpointDoc Heartbeat = ControlDocs.Node(
        "Send a heartbeat",
        "The node becomes ready, as after the heartbeat of a real client. Returns 409 for a silent node.",
        new BodyDoc("An empty object or no body.", "{}", Required: false),
        ControlDocs.Index("Done."));

    public static readonly EndpointDoc Expire = ControlDocs.Node(
        "Expire a node's heartbeat",
        "The node goes down now, as if no heartbeat had arrived within its TTL.",
        new BodyDoc("An empty object or no body.", "{}", Required: false),
        ControlDocs.Index("Done.")) with
    {
        Details = """
            The node gets the event `Node heartbeat missed` and, if it was in contact, `LastMissedHeartbeatIndex`. The call returns after
            the scheduler has handled its allocations. For a node that is down, it writes nothing.
            """,
    };

    public static readonly EndpointDoc Silence = ControlDocs.Node(
        "Stop or resume a node's heartbeats",
        "A silent node goes down when its TTL is over.",
        new BodyDoc("Silent or not.", new Example("""{"Silent": true}""", typeof(SilenceRequest))),
        ControlDocs.Response("The client.", View)) with
    {
        Details = """
            The TTL counts from the silence, or from the node's last status report or registration. `Reachable` does not change, and a test
            can still report a status and events. A reported status outlasts the silence. `false` starts a terminated machine.
            """,
    };

    public static readonly EndpointDoc Reachable = ControlDocs.Node(
        "Make a node's client reachable or unreachable",
        "Requests that the server forwards to an unreachable client fail.",
        new BodyDoc("Reachable or not.", new Example("""{"Reachable": false}""", typeof(ReachableRequest))),
        ControlDocs.Response("The client.", View));

    public static readonly EndpointDoc Usage = ControlDocs.Node(
        "Set the usage of a node's machine",
        "GET /v1/client/stats and the metrics report it. A member that is left out is simulated.",
        new BodyDoc("Shares from 0 to 1.", new Example("""{"Cpu": 0.9, "Memory": 0.5, "Disk": 0.25}""", typeof(UsageRequest))),
        ControlDocs.Response("The usage.", new Example("""{"Cpu": 0.9, "Memory": 0.5, "Disk": 0.25}""", typeof(HostUsage)))) with
    {
        Details = """
            `{}` undoes the call. The scheduler ignores the usage.
            """,
    };

    public static readonly EndpointDoc Terminate = ControlDocs.Node(
        "End a node's machine",
        "A node that has joined becomes silent and unreachable, and goes down when its TTL is over. A machine that boots never joins.",
        new BodyDoc(ByService, new Example("""{"ByService": false}""", typeof(TerminateRequest)), Required: false),
        ControlDocs.Index("Done.")) with
    {
        Parameters = [ControlDocs.NodeId with { Example = SpareNode }],
        Details = """
            The machine stays off through a restart of the server and a restore as Nomad. `reboot`, a registration, and `silence` with
            `false` start it.
            """,
    };

    public static readonly EndpointDoc Reboot = ControlDocs.Node(
        "Reboot a node's machine",
        "The machine is off for JoinAfter, such as 90s. Then its node is initializing for ReadyAfter, and then ready. It keeps its ID, "
            + "name, pool, metadata and eligibility. Meta replaces its static metadata, and ExtraAttributes are added to its attributes.",
        new BodyDoc(
            "The times of the boot, the new static metadata, the changed attributes, and ByService. All are optional. " + ByService,
            new Example(
                """{"JoinAfter": "90s", "ReadyAfter": "10s", "ExtraAttributes": {"kernel.version": "6.12"}, "ByService": false}""",
                typeof(RebootRequest)),
            Required: false),
        ControlDocs.Response("The client.", View)) with
    {
        Parameters = [ControlDocs.NodeId with { Example = SpareNode }],
        Details = """
            * Each time is at most 8760h. A missing one is 0s.
            * The node goes down if the machine is off for longer than its TTL. Otherwise, it keeps its allocations and its drain, and their
              tasks start again.
            * The call also starts a machine that is off, and begins a boot anew. It ends an earlier `silence` and `reachable`.
            * If the node is purged or collected while the machine reboots, it joins as a new node.
            """,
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
        Details = """
            * The body can be the output of the API or of the `nomad` command. Without `Fill`, other missing members stay missing, and
              `Status` is `initializing`.
            * Each node gets its own index: first the nodes with a `CreateIndex`, in that order, then the others in the order of the list.
            * `Fill` can also be a member of a single node. It gives each of a node's `HostNetworks` an address, unless the node has
              `NodeResources`. Networks with the same `CIDR` and `Interface` share one.
            * What `Fill` adds depends only on the node's ID. Numbered IDs get different loopback addresses; among thousands of random ones,
              two can get the same.
            * A known node keeps its status, eligibility, drain, events, `CreateIndex` and the metadata that was set at run time, as in
              Nomad. Its `SecretID` cannot change. If its machine is off, the machine starts, and the node becomes ready.
            * The call rejects an ID that is a duplicate or not a UUID, an unknown `Status` or `SchedulingEligibility`, a pool name that is
              `all` or not valid, and null in a list or map of objects.

            `JoinAfter` and `ReadyAfter` are at most 8760h. Each node can have its own.

            * With them, a known node whose machine runs gets 409, and a `Status` other than `ready` gets 400.
            * Before a node has joined, another registration replaces it and its times. Without times, it joins at once. `status`,
              `heartbeat` and `expire` return 409 until then. Afterwards, their status takes the place of `ready`.
            * A boot is not part of the stored state. After an import, or a new start of the process, an `initializing` node keeps this
              status.
            """,
    };
}
