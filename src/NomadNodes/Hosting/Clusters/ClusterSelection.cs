using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Clusters;
using NomadNodes.Settings;

namespace NomadNodes.Hosting;

/// <summary>Selects the cluster of a request, and makes the cluster's scope the source of the request's services.</summary>
internal abstract class ClusterSelection
{
    /// <summary>Gets the cluster of the requests that name none.</summary>
    public abstract Cluster OfPort { get; }

    public abstract Task InvokeAsync(HttpContext context, RequestDelegate next);

    protected static string? NameInHeader(HttpRequest request) =>
        request.Headers["X-Emulator-Cluster"].ToString() is { Length: > 0 } name ? name : null;

    /// <summary>If the cluster does not exist or is closing, the response is an error. Another cluster must not respond instead.</summary>
    protected static Task RunAsync(HostedCluster? cluster, string name, HttpContext context, RequestDelegate next) =>
        cluster?.RunOrNull(context, next) ?? new ControlError(ClusterErrors.NotFoundAtAddress(name)).ExecuteAsync(context);
}

/// <summary>
/// At the server's port: the cluster in the X-Emulator-Cluster header, the cluster in the host name NAME.localhost, or otherwise the
/// default cluster.
/// </summary>
internal sealed class SelectionByName(DefaultCluster defaultCluster, ClusterDirectory others, ServerOptions options) : ClusterSelection
{
    private readonly ControlSettings _control = options.Settings.Control;

    public override Cluster OfPort => defaultCluster.Value;

    public override Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        var canHaveOthers = _control.Access is not ControlAccess.Off && _control.MaxClusters > 0;
        if (canHaveOthers && (NameInHeader(context.Request) ?? NameInHost(context.Request)) is { } name)
        {
            return RunAsync(others.Find(name), name, context, next);
        }

        context.RequestServices = defaultCluster.Value.Services;
        return next(context);
    }

    /// <summary>Also returns null if the settings assign the host name to the server itself.</summary>
    private string? NameInHost(HttpRequest request)
    {
        if (request.Headers.Host is not [{ } host]
            || !WithoutPort(host).EndsWith(IClusterDirectory.HostSuffix, StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        var whole = WithoutPort(host).ToString();
        return _control.Hosts.Contains(whole, StringComparer.OrdinalIgnoreCase) ? null : whole[..^IClusterDirectory.HostSuffix.Length];
    }

    private static ReadOnlySpan<char> WithoutPort(string host) => host.LastIndexOf(':') is >= 0 and var end ? host.AsSpan(0, end) : host;
}

/// <summary>At a cluster's separate port. The Host header is ignored, and X-Emulator-Cluster with another name is a mistake.</summary>
internal sealed class SelectionByPort(HostedCluster cluster, string name) : ClusterSelection
{
    public override Cluster OfPort => cluster.Cluster;

    public override Task InvokeAsync(HttpContext context, RequestDelegate next) =>
        NameInHeader(context.Request) is { } other && !other.Equals(name, StringComparison.OrdinalIgnoreCase)
            ? new ControlError(ClusterErrors.OtherPort(name, other)).ExecuteAsync(context)
            : RunAsync(cluster, name, context, next);
}
