using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Nodes;

namespace NomadNodes.Agent;

/// <summary>The API document of the endpoints of the agent.</summary>
internal static class AgentDocs
{
    private const string NodeId = "f7476465-4d6e-c0de-26d0-e383c49be941";

    public static readonly ParameterDoc[] Target =
    [
        ParameterDoc.Text("node_id", "The full ID of the node whose agent should respond. All agents run in this process.", NodeId),
        ParameterDoc.Text("server_id", "The ID or name of the server that should respond, or leader.", "leader"),
    ];

    public static readonly ResponseDoc BadToken =
        CommonDocs.Error("The token has expired or is malformed", ServerErrors.BadToken(new ApiError(500, "ACL token expired")));

    public static readonly EndpointDoc Self = new("Read the agent")
    {
        Description = "The configuration (Nomad's defaults with the settings of this server), the membership and the statistics of the "
            + "agent. All statistics are strings.",
        Responses =
        [
            new ResponseDoc(
                200,
                "The request succeeded.",
                ResponseDoc.Json,
                """{"config": {"Region": "global", "Datacenter": "dc1"}, "member": {"Name": "nomadnodes.global", "Status": "alive"}, "stats": {"nomad": {"server": "true", "leader": "true"}}}"""),
            BadToken,
        ],
    };

    public static readonly EndpointDoc Members = StatusDocs.Plain(
        "List the servers of the cluster", "A cluster has one server.",
        """{"ServerName": "nomadnodes", "ServerRegion": "global", "ServerDC": "dc1", "Members": [{"Name": "nomadnodes.global", "Addr": "127.0.0.1", "Port": 4648, "Tags": {"role": "nomad", "port": "4647"}, "Status": "alive", "ProtocolMin": 1, "ProtocolMax": 5, "ProtocolCur": 2, "DelegateMin": 2, "DelegateMax": 5, "DelegateCur": 4}]}""");

    public static readonly EndpointDoc Health = StatusDocs.Plain(
        "Read the agent's health",
        "The health of the requested roles. By default, the agent is only a server.",
        """{"server": {"message": "ok", "ok": true}}""") with
    {
        Parameters =
        [
            ParameterDoc.Text("type", "client or server. The parameter can be repeated. The default is every role of the agent.", "server"),
        ],
        Responses =
        [
            new ResponseDoc(200, "The agent is healthy.", ResponseDoc.Json, """{"server": {"message": "ok", "ok": true}}"""),
            ResponseDoc.Error(
                500,
                "The agent does not have a requested role",
                """{"client":{"ok":false,"message":"client not enabled"}}"""),
        ],
    };

    public static readonly EndpointDoc Host = StatusDocs.Plain(
        "Read information about the agent's machine",
        "Only the operating system is included. The request requires agent:read and fails if ACLs are disabled.",
        """{"AgentID": "f7476465-4d6e-c0de-26d0-e383c49be941", "HostData": {"OS": "Linux", "Network": [], "ResolvConf": "", "Hosts": "", "Environment": {}, "Disk": {}}}""") with
    {
        Parameters = [.. Target],
        Responses =
        [
            new ResponseDoc(
                200,
                "The information.",
                ResponseDoc.Json,
                """{"AgentID": "f7476465-4d6e-c0de-26d0-e383c49be941", "HostData": {"OS": "Linux"}}"""),
            CommonDocs.Error("The node does not exist", ClientErrors.UnknownNode(400, NodeId)),
            CommonDocs.Error("The server does not exist", ServerErrors.UnknownServer("x")),
            BadToken,
        ],
    };

    public static readonly EndpointDoc Schedulers = Read(
        "List the scheduler's workers", "There is one worker by default. The request requires agent:read.",
        """{"schedulers": [{"enabled_schedulers": ["batch", "system", "sysbatch", "service", "_core"], "id": "5669d6fa-0def-8369-a558-a47c35fdc675", "started": "2026-11-22T01:45:24.937Z", "status": "Started", "workload_status": "WaitingToDequeue"}], "server_id": "nomadnodes.global"}""");

    public static readonly EndpointDoc SchedulerWorkers = Read(
        "Read the number and types of the scheduler's workers", "There is one worker by default. The request requires agent:read.",
        """{"enabled_schedulers": ["batch", "system", "sysbatch", "service", "_core"], "num_schedulers": 1, "server_id": "nomadnodes.global"}""");

    public static readonly EndpointDoc ConfigureSchedulers = new("Set the number and types of the scheduler's workers")
    {
        AcceptsAnyRegion = true,
        Description = "The values are reported, but have no effect on the scheduler. The request requires agent:write.",
        Body = new(
            "The type _core is required.",
            new Example("""{"num_schedulers": 2, "enabled_schedulers": ["service", "batch", "_core"]}""", typeof(SchedulerWorkersRequest))),
        Responses =
        [
            new ResponseDoc(
                200,
                "The new values.",
                ResponseDoc.Json,
                """{"enabled_schedulers": ["service", "batch", "_core"], "num_schedulers": 2, "server_id": "nomadnodes.global"}"""),
            CommonDocs.Error("The number or a type is not valid", ServerErrors.InvalidWorkers),
        ],
    };
    public static readonly EndpointDoc Servers = Read(
        "List the servers that the agent's client knows",
        "Returns the address of this server. The request requires agent:read and fails without a local client (Client:Enabled).",
        """["127.0.0.1:4647"]""") with
    {
        Responses =
        [
            new ResponseDoc(200, "The addresses.", ResponseDoc.Json, """["127.0.0.1:4647"]"""),
            CommonDocs.Error("The agent is not a client", ServerErrors.NoClient),
        ],
    };

    public static readonly EndpointDoc SetServers = new("Set the servers that the agent's client knows")
    {
        AcceptsAnyRegion = true,
        Description = "The request has no effect. It requires agent:write and fails without a local client (Client:Enabled).",
        Parameters =
            [ParameterDoc.Text("address", "An address as host:port. The parameter can be repeated.", "127.0.0.1:4647").Prefilled()],
        Responses =
        [
            new ResponseDoc(200, "The request was accepted.", "", ""),
            CommonDocs.Error("The address is missing", ServerErrors.MissingServers),
            CommonDocs.Error("The agent is not a client", ServerErrors.NoClient),
        ],
    };

    public static readonly EndpointDoc Join = new("Join other servers")
    {
        AcceptsAnyRegion = true,
        AcceptsAnyToken = true,
        Description = "Agents on the same machine that run as `nomad agent` can join each other. They share only the list of members. "
            + "The request requires no permission.",
        Parameters =
        [
            ParameterDoc.Text(
                "address",
                "The address of a server's Serf port as host:port. The parameter can be repeated.",
                "127.0.0.1:4648"),
        ],
        Responses =
        [
            new ResponseDoc(
                200,
                "The number of servers that were joined, and the errors for the others.",
                ResponseDoc.Json,
                """{"error": "", "num_joined": 1, "warning": ""}"""),
            CommonDocs.Error("The address is missing", ServerErrors.MissingJoinAddress),
        ],
    };

    public static readonly EndpointDoc ForceLeave = new("Make a failed server leave")
    {
        AcceptsAnyRegion = true,
        Description = "The member gets the status leaving. An unknown name is accepted. The request requires agent:write.",
        Parameters =
        [
            ParameterDoc.Text("node", "The name of the server.", "server-2.global").Prefilled(),
            ParameterDoc.Switch("prune", "Remove the member from the list.", "true"),
        ],
        Responses =
        [
            new ResponseDoc(200, "The request was accepted.", "", ""),
            CommonDocs.Error("The name of the server is missing", ServerErrors.MissingLeaver),
        ],
    };

    public static readonly EndpointDoc Reload = new("Reload the configuration")
    {
        AcceptsAnyRegion = true,
        Description = "The request has no effect, because settings are read only at the start. It requires agent:write.",
        Responses = [new ResponseDoc(200, "The request was accepted.", "", ""), BadToken],
    };

    private static EndpointDoc Read(string summary, string description, string example) => new(summary)
    {
        Description = description,
        Responses = [new ResponseDoc(200, "The request succeeded.", ResponseDoc.Json, example)],
    };
}
