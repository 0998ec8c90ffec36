using FluentValidation;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using NomadNodes.Errors;
using NomadNodes.Hosting;
using NomadNodes.Http;
using NomadNodes.Model;
using NomadNodes.Settings;

namespace NomadNodes.Emulator;

/// <summary>The endpoints that manage the clusters of the server under /_emulator/clusters. Every cluster has them.</summary>
internal static class ClusterControl
{
    public static void MapClusters(this IEndpointRouteBuilder control, IClusterDirectory clusters, ClusterServices cluster)
    {
        var group = control.MapGroup("/clusters");
        group.MapGet(
                "/",
                context => ControlJson.WriteAsync(context, new { Clusters = clusters.Names.Select(name => Describe(name, clusters)) }))
            .Describe(() => ClusterDocs.List);
        group.MapPost("/{name}", context => AddAsync(context, clusters, cluster)).Describe(() => ClusterDocs.Add);
        group.MapDelete("/{name}", context => RemoveAsync(context, clusters)).Describe(() => ClusterDocs.Remove);
    }

    private static ClusterView Describe(string name, IClusterDirectory clusters)
    {
        var byName = clusters.AddressOf(name);
        return new ClusterView(name, byName.Authority, (clusters.PortAddressOf(name) ?? byName).ToString().TrimEnd('/'));
    }

    private static async Task AddAsync(HttpContext context, IClusterDirectory clusters, ClusterServices cluster)
    {
        if (await ControlName.ForHostOrRejectAsync(context) is not { } name)
        {
            return;
        }

        if (await ControlBody.ReadOrRejectAsync(context, ClusterRequest.Rules, (request, errors) => ValidateSeed(request, cluster, errors))
            is not { } request)
        {
            return;
        }

        try
        {
            if ((await clusters.AddAsync(name, request.ToOptions(), HostOf(context.Request))).Succeeded(out _, out var error))
            {
                await ControlJson.WriteAsync(context, Describe(name, clusters));
            }
            else
            {
                await ControlJson.RejectAsync(context, error);
            }
        }
        catch (SettingsException wrong)
        {
            // The file of the server's seed has changed since the start.
            await ControlJson.RejectAsync(context, wrong.Faults);
        }
    }

    private static async Task RemoveAsync(HttpContext context, IClusterDirectory clusters)
    {
        if (await ControlName.ForHostOrRejectAsync(context) is not { } name)
        {
            return;
        }

        if (await clusters.RemoveAsync(name, context) is { } error)
        {
            await ControlJson.RejectAsync(context, error);
        }
        else
        {
            await ControlJson.WriteAsync(context, new { Name = name });
        }
    }

    // A request that names another cluster in its Host reached this machine, too.
    private static string HostOf(HttpRequest request) =>
        request.Host.Host is { Length: > 0 } host && !host.EndsWith(ClusterHosts.Suffix, StringComparison.OrdinalIgnoreCase)
            ? host
            : "localhost";

    private static void ValidateSeed(ClusterRequest request, ClusterServices cluster, DocumentErrors errors)
    {
        if (request.Seed is { } seed)
        {
            cluster.Emulator.Resets.ReadSeed(seed, errors);
        }
    }
}

/// <summary>The body of POST /_emulator/clusters/:name. Missing members have the values of the server's settings.</summary>
internal sealed class ClusterRequest : ModeRequest
{
    public static IValidator<ClusterRequest> Rules { get; } = new Validator();

    public ClockRequest? Clock { get; set; }

    public int? Port { get; set; }

    /// <summary>Creates the options. The request must be valid.</summary>
    public NewClusterOptions ToOptions() => new(ToOverrides(), Clock?.ParsedMode, Clock?.Scale, Clock?.ParsedNow, Port);

    private sealed class Validator : ModeValidator<ClusterRequest>
    {
        public Validator()
        {
            RuleFor(request => request.Port)
                .Must(port => port is null or (>= 0 and <= 65535))
                .WithMessage("Port: {PropertyValue} is not between 0 (any free port) and 65535.");
            When(request => request.Clock is not null, () =>
            {
                RuleFor(request => request.Clock!).SetValidator(ClockRequest.Rules).OverridePropertyName("Clock");
                RuleFor(request => request.Clock!.Now).Null().When(request => request.Clock!.ParsedMode is not ClockMode.Manual)
                    .WithMessage("Now: is only valid with the Mode manual. Other clocks start at the real time.");
            });
        }
    }
}

/// <summary>The errors of the endpoints that manage clusters.</summary>
internal static class ClusterErrors
{
    public static readonly ApiError Stopping = new(503, "The server is stopping.");

    public static ApiError Exists(string name) => new(409, $"The cluster '{name}' exists already.");

    public static ApiError TooMany(int most) =>
        new(
            409,
            $"The server has {most} clusters besides the default one, which is the limit. "
                + "Delete one with DELETE /_emulator/clusters/:name, or raise Control:MaxClusters.");

    public static ApiError PortInUse(int port, string reason) =>
        new(409, $"Port: the server cannot listen on {port}: {reason}. Use another port, or 0 for any free one.");

    public static ApiError OtherPort(string name, string other) =>
        new(
            400,
            $"This port belongs to the cluster '{name}', but the header X-Emulator-Cluster names '{other}'. "
                + "Send the request to the server's own address.");

    public static ApiError Missing(string name, IReadOnlyCollection<string> names) =>
        new(404, Suggestion.NotFound("cluster", name, names));

    /// <summary>The error for a request that names a cluster that does not exist. Another cluster must not respond in its place.</summary>
    public static ApiError NotFoundAtAddress(string name) =>
        new(
            404,
            $"The cluster '{name}' does not exist. The request names it in its Host header ({name}.localhost) or in X-Emulator-Cluster. "
                + $"Create it with POST /_emulator/clusters/{name}, sent to the server's own address.");
}

/// <summary>Manages the clusters of a server besides the default cluster.</summary>
internal interface IClusterDirectory
{
    /// <summary>Gets the sorted names.</summary>
    IReadOnlyList<string> Names { get; }

    /// <summary>Gets the address of a cluster.</summary>
    Uri AddressOf(string name);

    /// <summary>Gets the address of a cluster's separate port, or null if it has none.</summary>
    Uri? PortAddressOf(string name);

    /// <summary>Creates a cluster, which is ready when the task completes.</summary>
    /// <param name="name">The name of the cluster.</param>
    /// <param name="options">The options of the cluster.</param>
    /// <param name="host">The name by which the client reached the server.</param>
    /// <exception cref="Settings.SettingsException">The seed is not valid.</exception>
    Task<Outcome<Uri>> AddAsync(string name, NewClusterOptions options, string host);

    /// <summary>Creates a cluster that no request can reach, with an empty seed and a manual clock. The caller disposes it.</summary>
    Task<Cluster> OpenTemporaryAsync(DateTimeOffset start);

    /// <summary>
    /// Removes a cluster after ending its blocking queries and event streams. If the request was sent to the same cluster, its response is
    /// sent first.
    /// </summary>
    /// <param name="name">The name of the cluster.</param>
    /// <param name="context">The request to remove the cluster.</param>
    Task<ApiError?> RemoveAsync(string name, HttpContext context);
}

/// <summary>A cluster as the responses show it.</summary>
/// <param name="Name">The name.</param>
/// <param name="Host">The Host header that selects the cluster at the server's own address.</param>
/// <param name="Address">The address for clients: the cluster's separate port, or the host name at the server's port.</param>
internal sealed record ClusterView(string Name, string Host, string Address);

/// <summary>The API document of the endpoints that manage clusters.</summary>
internal static class ClusterDocs
{
    private const string One = """{"Name": "suite-1", "Host": "suite-1.localhost:4646", "Address": "http://suite-1.localhost:4646"}""";

    public static readonly EndpointDoc List = ControlDocs.Call(
        "List the clusters besides the default one", "", null, ControlDocs.Response("By name.", $$"""{"Clusters": [{{One}}]}"""));

    public static readonly EndpointDoc Add = Named(
        "Create a cluster",
        "It is in memory and has its own state, clock and events. Send requests to its Host, or name it in the header X-Emulator-Cluster. "
            + "With a Port (0 is any free one), it also has an Address that needs neither. "
            + "Members that are left out have the values of the server's settings.",
        ControlDocs.Response("The cluster is ready.", One),
        "The cluster 'suite-1' exists already.",
        409,
        new BodyDoc(
            "The cluster's options.",
            new Example(
                """{"Seed": "empty", "Simulation": "manual", "Edition": "community", "Acl": false, "Port": 0, "Clock": {"Mode": "manual", "Now": "2026-01-01T00:00:00Z"}}""",
                typeof(ClusterRequest)),
            Required: false));

    public static readonly EndpointDoc Remove = Named(
        "Remove a cluster",
        "Its blocking queries return and its event streams end first.",
        ControlDocs.Response("Removed.", """{"Name": "suite-1"}"""),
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
