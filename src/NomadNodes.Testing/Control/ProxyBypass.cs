using System.Collections.Concurrent;
using System.Net;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Wraps the default proxy of the process, so that a tested service reaches the servers of this process directly. .NET sends requests for
/// loopback to a proxy, too. All other addresses keep their proxy. This type is thread-safe.
/// </summary>
internal sealed class ProxyBypass(IWebProxy inner) : IWebProxy
{
    private static readonly Lock Wrapping = new();
    private static readonly string[] LoopbackNames = ["localhost", "cluster.localhost", "127.1.0.0"];

    // A server stays here after its stop, so that a late request fails as without a proxy, and does not carry a token there.
    private static readonly ConcurrentDictionary<Endpoint, bool> Servers = new();

    public ICredentials? Credentials
    {
        get => inner.Credentials;
        set => inner.Credentials = value;
    }

    /// <summary>Lets requests to a server bypass the default proxy. If they do so anyway, the default proxy stays as it is.</summary>
    public static void Add(Uri server)
    {
        Servers[KeyOf(server)] = true;
        lock (Wrapping)
        {
            var proxy = HttpClient.DefaultProxy;
            if (proxy is not ProxyBypass && SpellingsOf(server).Any(address => IsProxied(proxy, address)))
            {
                HttpClient.DefaultProxy = new ProxyBypass(proxy);
            }
        }
    }

    public Uri? GetProxy(Uri destination) => Servers.ContainsKey(KeyOf(destination)) ? null : inner.GetProxy(destination);

    public bool IsBypassed(Uri host) => Servers.ContainsKey(KeyOf(host)) || inner.IsBypassed(host);

    private static bool IsProxied(IWebProxy proxy, Uri address) =>
        !proxy.IsBypassed(address) && proxy.GetProxy(address) is { } through && through != address;

    // NO_PROXY can have one name of loopback, and lack another.
    private static Uri[] SpellingsOf(Uri server) =>
        [server, .. LoopbackNames.Select(host => new UriBuilder(server) { Host = host }.Uri)];

    // Each machine of a server has its own loopback address.
    private static Endpoint KeyOf(Uri address) => address.IsLoopback ? new Endpoint("localhost", address.Port) : Endpoint.Of(address);
}
