using NomadNodes.Emulator.Binding;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Nodes;

namespace NomadNodes.Emulator.Nodes;

/// <summary>The API document of the endpoints that act as the agent of a node.</summary>
internal static class NodeControlDocs
{
    // Another node of the demo cluster, so that the other examples still work afterwards.
    private const string SpareNode = "787796f7-c28d-76f4-f9e4-ee3488a175a2";

    private const string ByService = "The call counts as that of your service. If the test injects a failure, set ByService to false.";

    private const string View =
        """{"ID": "f7476465-4d6e-c0de-26d0-e383c49be941", "Name": "nomad-4", "Status": "ready", "Silent": false, "Reachable": true, "LastHeartbeat": null}""";

    public static readonly EndpointDoc Show = ControlDocs.Node(
        "Show the state of a node's agent",
        "The response shows whether the agent's heartbeats are stopped (`Silent`), whether the server can reach the agent, and when it "
            + "sent its last heartbeat. A machine that has not joined yet has the `Status` `booting`, and the fields `JoinsAt` and `Node`. "
            + "A machine that is rebooting also has `JoinsAt`. `ReadyAt` is present until the boot is complete.",
        null,
        ControlDocs.Response("The state of the agent.", View)) with
    {
        Details = """
            The behaviour of an agent is not part of the stored state. The server clears it when you remove the node. A purge also clears
            it, unless the node joins again.
            """,
    };

    public static readonly EndpointDoc Status = ControlDocs.Node(
        "Set a node's status",
        "The call [reports a status](add-and-fail-nodes.md#take-a-node-down) in place of the agent. `Index` is 0 if nothing has "
            + "changed. A second `down` evaluates the node's jobs again.",
        new BodyDoc(
            "Status is initializing, ready, down or disconnected.", new Example("""{"Status": "ready"}""", typeof(StatusRequest))),
        ControlDocs.Index("Done.")) with
    {
        Details = """
            Nomad's rules apply. If you report `ready` for a `disconnected` node, it becomes `initializing`. A change from `down` adds the
            event `Node reregistered by heartbeat`. A node with live allocations stays `initializing` until its client has reported the
            status of one of them.
            """,
    };

    public static readonly EndpointDoc Events = ControlDocs.Node(
        "Add events to a node",
        "The body is a list of events. A node keeps its newest ten events.",
        new BodyDoc(
            "A list of events.",
            new Example("""[{"Message": "disk full", "Subsystem": "Storage", "Details": {"volume": "data"}}]""", typeof(NodeEvent))),
        ControlDocs.Index("Done.")) with
    {
        Details = """
            An event has these fields:

            * `Message` is required. It can be an empty string only if the event has `Details`.
            * `Subsystem` names the source of the event, such as `Driver` or `Storage`.
            * `Details` is an object whose values are strings.
            * `Timestamp` is the time of the event. The default is the current time.
            """,
    };

    public static readonly EndpointDoc Driver = ControlDocs.Node(
        "Change the health of a node's driver",
        "The agent [reports the driver](add-and-fail-nodes.md#break-a-driver) as a real one does. If the machine is off or booting, "
            + "the report takes effect when its agent starts. `Index` is 0 if the node has not changed. The call returns 400 if the node "
            + "does not list the driver, and 409 if the heartbeats of its running machine are stopped.",
        new BodyDoc(
            "Name is required, and so is Healthy, unless Detected is false.",
            new Example(
                """{"Name": "docker", "Healthy": false, "Detected": true, "HealthDescription": "Failed to connect to docker daemon"}""",
                typeof(DriverRequest))),
        ControlDocs.Index("Done.")) with
    {
        Details = """
            * `Detected` is true by default. A healthy driver must be detected.
            * The default `HealthDescription` is `Healthy` for a healthy driver, and the text of the example for `docker`. For another
              driver, it is `Unhealthy`, or empty if the driver is not detected.
            * A healthy driver has the node's attributes that begin with `driver.NAME`. An unhealthy one has none.
            """,
    };

    public static readonly EndpointDoc Heartbeat = ControlDocs.Node(
        "Send a heartbeat",
        "The node becomes ready, as after the [heartbeat](add-and-fail-nodes.md#heartbeats) of a real agent. The call returns 409 if the "
            + "heartbeats of the node are stopped.",
        new BodyDoc("An empty object or no body.", "{}", Required: false),
        ControlDocs.Index("Done."));

    public static readonly EndpointDoc Expire = ControlDocs.Node(
        "Make a node miss a heartbeat",
        "The node [goes down at once](add-and-fail-nodes.md#miss-one-heartbeat), as if no heartbeat had arrived within its TTL.",
        new BodyDoc("An empty object or no body.", "{}", Required: false),
        ControlDocs.Index("Done.")) with
    {
        Details = """
            The node gets the event `Node heartbeat missed`. If it was in contact with the server, it also gets a
            `LastMissedHeartbeatIndex`. The call returns after the scheduler has handled the allocations of the node. If the node is already
            down, the call writes nothing.
            """,
    };

    public static readonly EndpointDoc Silence = ControlDocs.Node(
        "Stop or resume a node's heartbeats",
        "A node without [heartbeats](add-and-fail-nodes.md#heartbeats) goes down after its TTL plus the grace time.",
        new BodyDoc(
            "Silent is true to stop the heartbeats, and false to resume them.",
            new Example("""{"Silent": true}""", typeof(SilenceRequest))),
        ControlDocs.Response("The state of the agent.", View)) with
    {
        Details = """
            * The TTL counts from this call, or from the last status report or registration of the node.
            * `Reachable` does not change, and a test can still report a status and events. A status that the test has reported stays after
              the heartbeats resume.
            * `{"Silent": false}` also starts a terminated machine.
            """,
    };

    public static readonly EndpointDoc Reachable = ControlDocs.Node(
        "Make a node reachable or unreachable",
        "While a node is [unreachable](add-and-fail-nodes.md#make-a-node-unreachable), the requests that the server forwards to its client "
            + "fail.",
        new BodyDoc("Reachable is true or false.", new Example("""{"Reachable": false}""", typeof(ReachableRequest))),
        ControlDocs.Response("The state of the agent.", View));

    public static readonly EndpointDoc Usage = ControlDocs.Node(
        "Set the resource usage that a machine reports",
        "`GET /v1/client/stats` and the metrics report this usage. If you omit a field, the server simulates its value.",
        new BodyDoc(
            "Cpu, Memory and Disk are shares between 0 and 1.",
            new Example("""{"Cpu": 0.9, "Memory": 0.5, "Disk": 0.25}""", typeof(UsageRequest))),
        ControlDocs.Response("The usage.", new Example("""{"Cpu": 0.9, "Memory": 0.5, "Disk": 0.25}""", typeof(HostUsage)))) with
    {
        Details = """
            Send `{}` to return to the simulated usage. The scheduler ignores the usage.
            """,
    };

    public static readonly EndpointDoc Terminate = ControlDocs.Node(
        "Terminate a node's machine",
        "The call [turns the machine off](add-and-fail-nodes.md#a-machine-that-is-off). Its agent stops sending heartbeats and becomes "
            + "unreachable, and the node goes down after its TTL plus the grace time. A machine that has not joined yet never joins.",
        new BodyDoc(ByService, new Example("""{"ByService": false}""", typeof(TerminateRequest)), Required: false),
        ControlDocs.Index("Done.")) with
    {
        Parameters = [ControlDocs.NodeId with { Example = SpareNode }],
        Details = """
            * The machine stays off after a restart of the server, and after a restore with `AsNomad`. To start it, reboot it, register its
              node again, or send `{"Silent": false}` to `silence`.
            * `ByService` determines whether turning off a busy machine
              [causes the warning `removed-while-running`](checks.md#terminating-a-node-that-runs-jobs).
            """,
    };

    public static readonly EndpointDoc Reboot = ControlDocs.Node(
        "Reboot a node's machine",
        "The call [turns the machine off and on again](add-and-fail-nodes.md#what-a-reboot-does). The machine is off for `JoinAfter`. Its "
            + "node is then `initializing` for `ReadyAfter`, and `ready` afterwards. `Meta` replaces the static metadata of the node, and "
            + "`ExtraAttributes` are added to its attributes.",
        new BodyDoc(
            "All fields are optional. " + ByService,
            new Example(
                """{"JoinAfter": "90s", "ReadyAfter": "10s", "ExtraAttributes": {"kernel.version": "6.12"}, "ByService": false}""",
                typeof(RebootRequest)),
            Required: false)
        {
            Fields = RebootRequest.Members,
        },
        ControlDocs.Response("The state of the agent.", View)) with
    {
        Parameters = [ControlDocs.NodeId with { Example = SpareNode }],
        Details = """
            * `JoinAfter` and `ReadyAfter` can each be up to 8760h. The default of `JoinAfter` is 1m, or 0s if `ByService` is false.
              That of `ReadyAfter` is 0s.
            * The call also starts a machine that is off. If the machine is booting, its boot starts again.
            * If the node is purged or garbage-collected during the reboot, it joins as a new node.
            * `ByService` determines whether turning off a busy machine
              [causes the warning `removed-while-running`](checks.md#terminating-a-node-that-runs-jobs).
            """,
    };

    public static readonly EndpointDoc Remove = ControlDocs.Node(
        "Remove a node",
        "The call [removes the node together with its machine](add-and-fail-nodes.md#remove-a-node), so the node does not register again. "
            + "A machine that has not joined yet never joins.",
        null,
        ControlDocs.Index("Done.")) with
    {
        Parameters = [ControlDocs.NodeId with { Example = SpareNode }],
    };

    public static readonly EndpointDoc Register = new("Register nodes, as their agents would")
    {
        Description = "The body is one node, a list of nodes, or an object with the fields `Nodes` and `Fill`. If one node is not valid, "
            + "none is registered. The server generates a missing `ID`, `Name`, `Datacenter` or `SecretID`. "
            + "[`Fill`](add-and-fail-nodes.md#fields-of-new-nodes) adds the drivers, resources and attributes of a typical machine. The "
            + "`Attributes` of a node replace the generated ones, and its `ExtraAttributes` are added to them.",
        Body = new BodyDoc(
            "The nodes.",
            new Example("""{"Nodes": [{"Name": "web-1", "NodePool": "gpu", "Status": "ready"}], "Fill": true}""", typeof(NodesRequest)))
        {
            Fields = NodesRequest.Fields,
        },
        Responses =
        [
            ControlDocs.Response(
                "The nodes were registered. Index is the index of the last node.",
                """{"Index": 22, "Nodes": [{"ID": "f7476465-4d6e-c0de-26d0-e383c49be941", "SecretID": "46b6f5b4-0d4c-4b0b-9a58-6a1c5f1d4f11"}]}"""),
            ControlDocs.Invalid("Nodes[0].Status: 'up' is not one of initializing, ready, down, disconnected."),
            ControlDocs.Rejected,
        ],
        Details = """
            * The body can be the output of Nomad's API or of the `nomad` command. Without `Fill`, other missing fields stay missing. The
              default `Status` is `initializing`.
            * Each node gets a separate index. The nodes with a `CreateIndex` come first, in the order of that field. The others follow in
              the order of the list.
            * Each node can have its own `Fill`, which takes precedence over that of the request.
            * `Fill` gives an address to each of the `HostNetworks` of a node, unless its `NodeResources` have `Networks` or `NodeNetworks`.
              Networks with the same `CIDR` and `Interface` share one address.
            * If `CpuShares` differs from the total of `Processors`, that total counts, and the response has a warning.
            * The values that `Fill` adds depend only on the ID and the resources of the node. It generates at most 1,024 cores. Numbered
              IDs get different loopback addresses. Among thousands of random IDs, two can get the same address.
            * If you [register a known node again](add-and-fail-nodes.md#restart-an-agent), the request replaces the whole node. It
              keeps its status, eligibility, drain, events, `CreateIndex`, and the metadata that was set at run time, as in Nomad. Its
              `SecretID` cannot change. If its machine is off, the machine starts, and the node becomes ready.
            * The call rejects an ID that is a duplicate or not a UUID, an unknown `Status` or `SchedulingEligibility`, a pool name that is
              `all` or not valid, and null in a list or map of objects.

            With `JoinAfter` and `ReadyAfter`, a machine [takes time to boot](add-and-fail-nodes.md#add-a-node-that-takes-time-to-boot).
            Each duration can be up to 8760h, and each node can have its own values.

            * With these fields, the call returns 409 for a known node whose machine is running, and 400 for a `Status` other than `ready`.
            * If you register a node again before it has joined, the new request replaces the node and its durations. If the new request has
              no durations, the node joins at once.
            * The endpoints `status`, `heartbeat` and `expire` return 409 until the node has joined. If you call them later during the boot,
              the node gets their status instead of `ready`.
            * A boot is not part of the stored state. After an import, or after a new start of the process, an `initializing` node keeps
              that status.
            """,
    };
}
