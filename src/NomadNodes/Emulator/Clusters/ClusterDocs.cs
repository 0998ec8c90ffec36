using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Replacements;
using NomadNodes.Http;

namespace NomadNodes.Emulator.Clusters;

/// <summary>The API document of the endpoints that manage clusters.</summary>
internal static class ClusterDocs
{
    private const string One = """{"Name": "suite-1", "Host": "suite-1.localhost:4646", "Address": "http://suite-1.localhost:4646"}""";

    public static readonly EndpointDoc List = ControlDocs.Call(
        "List the additional clusters",
        "The list does not contain the default cluster.",
        null,
        ControlDocs.Response("The clusters, sorted by name.", $$"""{"Clusters": [{{One}}]}"""));

    public static readonly EndpointDoc Add = Named(
        "Create a cluster",
        "An [additional cluster](ci.md#run-suites-in-parallel) is kept in memory, and has its own state, clock and events. Send requests "
            + "to its `Host`, or send its name in the header `X-Emulator-Cluster`. With a `Port`, the cluster also "
            + "has an `Address` that needs neither. The port 0 selects a free port. A field that you omit has the "
            + "value from the settings of the server. " + ResetDocs.VersionRule,
        ControlDocs.Response("The cluster is ready.", One),
        "The cluster 'suite-1' exists already.",
        409,
        new BodyDoc(
            "The cluster's options.",
            new Example(
                """{"Seed": "empty", "Simulation": "manual", "Edition": "community", "Acl": false, "Port": 0, "Clock": {"Mode": "manual", "Now": "2026-01-01T00:00:00Z"}}""",
                typeof(ClusterRequest)),
            Required: false)) with
    {
        Details = """
            * A name has up to 63 letters, digits and hyphens. The setting `Control:MaxClusters` limits the number of clusters.
            * The body has the fields of a reset, except for `Document`, `BootstrapSecret` and `Waits`. It also has a `Port` and a `Clock`.
              `Waits` belongs in the `Clock`, whose `Now` is the start time of a manual clock. A reset of the cluster returns to these
              values.
            * A cluster with a manual or scaled clock is [realistic](clients.md#realistic-mode), unless `Realistic` is false.
            * `MaxConnectionsPerClient` replaces the setting `Http:Limits:MaxConnectionsPerClient` for the cluster's `Port`. Without a
              `Port`, it can only have the value of the server.
            * If the `Port` is in use, the call returns 409. Without a `Port`, the `Address` is `http://` followed by the `Host`.
            * The `Host` has the port at which you have reached the server, such as the published port of a container.
            * The header takes precedence over the host name, and a request that names an unknown cluster gets 404. The host name works with
              or without a port. Every other host name selects the default cluster, including the names in `Control:Hosts`.
            * In the log, the `debug` lines of a cluster begin with its name.
            """,
    };

    public static readonly EndpointDoc Remove = Named(
        "Remove a cluster",
        "Before the server removes the cluster, its blocking queries return and its event streams close.",
        ControlDocs.Response("The cluster was removed.", """{"Name": "suite-1"}"""),
        "The cluster 'suite-1' does not exist. There are no clusters.",
        404);

    private static EndpointDoc Named(string summary, string description, ResponseDoc done, string error, int status, BodyDoc? body = null)
    {
        var doc = ControlDocs.Named(summary, description, "The cluster's name, as in a host name.", "suite-1", done, error, body);
        return doc with
        {
            Responses =
            [
                .. doc.Responses.Select(response =>
                    response.Status == 404
                        ? response with { Status = status, Description = "A cluster with this name exists already, or does not exist" }
                        : response),
            ],
        };
    }
}
