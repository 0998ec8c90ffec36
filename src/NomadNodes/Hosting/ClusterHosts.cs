using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Http;
using NomadNodes.Emulator;
using NomadNodes.Settings;

namespace NomadNodes.Hosting;

/// <summary>
/// Selects the cluster of a request: the cluster in the X-Emulator-Cluster header, the cluster in the host name NAME.localhost, or
/// otherwise the default cluster. If the named cluster does not exist, the response is an error.
/// </summary>
/// <param name="defaultCluster">Handles requests to the default cluster.</param>
/// <param name="clusters">The other clusters.</param>
/// <param name="settings">The settings of the control API. If it is disabled, there are no other clusters.</param>
internal sealed class ClusterHosts(RequestDelegate defaultCluster, ClusterDirectory clusters, ControlSettings settings)
{
    public const string Suffix = ".localhost";
    public const string Header = "X-Emulator-Cluster";

    private readonly bool _isAlone = settings.Access is ControlAccess.Off || settings.MaxClusters == 0;

    public Task RespondAsync(HttpContext context)
    {
        if (_isAlone || !IsNamed(context.Request, out var name))
        {
            return defaultCluster(context);
        }

        return clusters.Find(name)?.RespondOrNull(context) ?? ControlJson.RejectAsync(context, ClusterErrors.NotFoundAtAddress(name));
    }

    private bool IsNamed(HttpRequest request, [NotNullWhen(true)] out string? name)
    {
        name = null;
        if (request.Headers.TryGetValue(Header, out var named) && named.ToString() is { Length: > 0 } wanted)
        {
            name = wanted;
        }
        else if (request.Headers.Host is [{ } host] && WithoutPort(host).EndsWith(Suffix, StringComparison.OrdinalIgnoreCase))
        {
            name = NameIn(host);
        }

        return name is not null;
    }

    /// <summary>Returns null if the settings assign the name to the server itself.</summary>
    private string? NameIn(string host)
    {
        var whole = WithoutPort(host).ToString();
        return settings.Hosts.Contains(whole, StringComparer.OrdinalIgnoreCase) ? null : whole[..^Suffix.Length];
    }

    private static ReadOnlySpan<char> WithoutPort(string host)
    {
        var end = host.LastIndexOf(':');
        return end < 0 ? host : host.AsSpan(0, end);
    }
}
