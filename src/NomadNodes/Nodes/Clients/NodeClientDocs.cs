using NomadNodes.Errors;
using NomadNodes.Http;
using NomadNodes.Jobs;

namespace NomadNodes.Nodes;

/// <summary>The API document of the endpoints of clients.</summary>
internal static class NodeClientDocs
{
    private const string Id = "f7476465-4d6e-c0de-26d0-e383c49be941";

    public static readonly EndpointDoc Stats = Of(
        "Read the resource usage of a node's machine",
        "Simulated: the sum of what the node's allocations request, and a value that changes with the clock. `DeviceStats` is empty, even "
            + "for a node with devices. Every method is accepted.",
        """{"Memory": {"Total": 8589934592, "Available": 7730941132, "Used": 858993460, "Free": 3865470566}, "CPU": [], "DiskStats": [], "AllocDirStats": {}, "DeviceStats": [], "Uptime": 600, "Timestamp": 1795311890585302414, "CPUTicksConsumed": 240.5}""",
        404);

    public static readonly EndpointDoc Gc = Of(
        "Collect garbage on a node", "Simulated clients keep no garbage, so nothing happens. Every method is accepted.", "", 500);

    public static readonly EndpointDoc Metadata = Of(
        "Read a node's metadata",
        "The effective values, the values that were set at run time, and the values in the client's configuration.",
        """{"Meta": {"rack": "r1"}, "Dynamic": {"rack": "r1"}, "Static": {}}""",
        500);

    public static readonly EndpointDoc SetMetadata = Metadata with
    {
        Summary = "Change a node's metadata",
        Description =
            "The node registers again with the effective values. Values that were set at run time survive a restart of the server.",
        Body = new("Null removes a key.", new Example("""{"Meta": {"rack": "r1", "old": null}}""", typeof(NodeMetaRequest))),
        Responses =
        [
            .. Metadata.Responses,
            CommonDocs.Error("Meta is missing", ClientErrors.MetaMissing),
            CommonDocs.Error("A key is not a valid identifier", ClientErrors.MetaKeyInvalid("a b")),
            .. CommonDocs.BodyErrors,
        ],
    };

    public static readonly EndpointDoc Identity = Of(
        "Read the claims of a node's identity",
        "The claims are generated. An agent renews its identity after two thirds of the TTL of its node pool.",
        """{"Claims": {"aud": "nomadproject.io", "exp": 1795398475.0, "iat": 1795312075.0, "jti": "f7476465-4d6e-c0de-26d0-e383c49be941", "nbf": 1795312075.0, "nomad_node_datacenter": "dc1", "nomad_node_id": "f7476465-4d6e-c0de-26d0-e383c49be941", "nomad_node_pool": "default", "sub": "node:global:default:f7476465-4d6e-c0de-26d0-e383c49be941:default"}}""",
        500);

    public static readonly EndpointDoc RenewIdentity = Identity with
    {
        Summary = "Renew a node's identity",
        Description = "Nothing happens. An agent renews its identity by itself.",
        Body = new(
            "The node, if the query does not contain it.",
            new Example($$"""{"NodeID": "{{Id}}"}""", typeof(NodeIdentityRequest)),
            Required: false),
        Responses = [new ResponseDoc(200, "Done.", ResponseDoc.Json, "{}"), .. Identity.Responses.Skip(1)],
    };

    public static readonly EndpointDoc AllocationStats = new("Read the resource usage of an allocation")
    {
        Description = "Simulated: a running task uses about half of the resources that it requests, and other tasks use nothing. "
            + "`TotalTicks` is in MHz, and a `Percent` of 100 is one core. The usage of the allocation is the sum of its tasks.",
        Parameters = [Allocation, ParameterDoc.Text("task", "Only this task.", "webapp")],
        Responses =
        [
            new ResponseDoc(
                200,
                "The resource usage.",
                ResponseDoc.Json,
                """{"ResourceUsage": {"MemoryStats": {"RSS": 33554432}, "CpuStats": {"TotalTicks": 50.5}}, "Tasks": {}, "Timestamp": 1795311890585302414}"""),
            CommonDocs.Error("The allocation does not exist", ClientErrors.UnknownAllocation(Id)),
            CommonDocs.Error("The server cannot connect to the client", ClientErrors.NoPath),
        ],
    };

    public static readonly EndpointDoc Checks = new("Read the results of an allocation's checks")
    {
        Description = "Simulated clients do not run checks. An allocation that has checks with the provider `nomad` gets status 501.",
        Parameters = [Allocation],
        Responses =
        [
            new ResponseDoc(
                200, "Null: there are no checks with the provider nomad.", ResponseDoc.Json, new Example("{}") { CanBeNull = true }),
            CommonDocs.Error("The allocation does not exist", ClientErrors.UnknownAllocation(Id)),
            CommonDocs.Error("The allocation has such checks", RequestErrors.NotImplemented("the results of health checks")),
        ],
    };

    public static readonly EndpointDoc Introduce = new("Create a token with which a client can join")
    {
        Description = "The token is signed with the cluster's key. Clients of this server do not need one.",
        Body = new(
            "TTL is a number of nanoseconds or a Go duration. The default is 5m, and the maximum is 30m.",
            new Example("""{"TTL": "10m", "NodeName": "web-1", "NodePool": "gpu"}""", typeof(IntroductionRequest))),
        Responses =
        [
            new ResponseDoc(
                200, "The token.", ResponseDoc.Json, """{"JWT": "eyJhbGciOiJSUzI1NiJ9.eyJhdWQiOiJub21hZHByb2plY3QuaW8ifQ.c2ln"}"""),
            .. CommonDocs.BodyErrors,
        ],
    };

    private static ParameterDoc Allocation => ParameterDoc.Path("id", "The allocation's ID, in full.", JobExamples.AllocationId);

    private static EndpointDoc Of(string summary, string description, Example example, int unknown) => new(summary)
    {
        Description = description,
        Parameters =
        [
            ParameterDoc.Text(
                "node_id",
                "The full ID of the node. The default is the agent's local client, if it has one (Client:Enabled).",
                Id).Prefilled(),
        ],
        Responses =
        [
            new ResponseDoc(200, "The request succeeded.", example.Json.Length == 0 ? "" : ResponseDoc.Json, example),
            CommonDocs.Error("The request does not name a node, and the agent has no local client", ClientErrors.NodeMissing),
            CommonDocs.Error("The ID is not valid", NodeErrors.LookupFailed("UUID must be 36 characters")),
            CommonDocs.Error("The node does not exist", ClientErrors.UnknownNode(unknown, Id)),
            CommonDocs.Error("The server cannot connect to the client", ClientErrors.NoPath),
        ],
    };
}
