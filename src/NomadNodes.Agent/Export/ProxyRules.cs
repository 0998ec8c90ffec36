using System.Globalization;
using System.Net;

namespace NomadNodes.Cli.Export;

/// <summary>
/// Chooses a proxy as the <c>nomad</c> command does. .NET's own rules differ: they use <c>ALL_PROXY</c> and the settings of Windows, and
/// know neither ranges nor <c>*</c>. See https://pkg.go.dev/golang.org/x/net/http/httpproxy.
/// </summary>
/// <param name="Http">The proxy for HTTP, or an empty string.</param>
/// <param name="Https">The proxy for HTTPS, or an empty string.</param>
/// <param name="Excluded">The addresses that need no proxy, separated by commas.</param>
internal sealed record ProxyRules(string Http = "", string Https = "", string Excluded = "")
{
    private const int SocksPort = 1080;

    /// <param name="environment">Reads an environment variable.</param>
    public static ProxyRules Read(Func<string, string?> environment)
    {
        string Either(string name, string other) => environment(name) is { Length: > 0 } value ? value : environment(other) ?? "";

        return new(Either("HTTP_PROXY", "http_proxy"), Either("HTTPS_PROXY", "https_proxy"), Either("NO_PROXY", "no_proxy"));
    }

    /// <summary>Gets the proxy for an address, or null for a direct connection.</summary>
    public Uri? Find(Uri url) =>
        url.IsLoopback || Excluded.Split(',', StringSplitOptions.TrimEntries).Any(entry => Excludes(entry, url))
            ? null
            : ParseProxy(url.Scheme == Uri.UriSchemeHttps ? Https : Http);

    private static Uri? ParseProxy(string text)
    {
        if (!Uri.TryCreate(text.Contains("://", StringComparison.Ordinal) ? text : "http://" + text, UriKind.Absolute, out var proxy))
        {
            return null;
        }

        // .NET always lets a SOCKS 5 proxy resolve the name. Go takes an unknown scheme for HTTP.
        return proxy.Scheme switch
        {
            "http" or "https" => proxy,
            "socks5h" => new UriBuilder(proxy) { Scheme = "socks5", Port = proxy.Port < 0 ? SocksPort : proxy.Port }.Uri,
            "socks5" or "socks4" or "socks4a" => new UriBuilder(proxy) { Port = proxy.Port < 0 ? SocksPort : proxy.Port }.Uri,
            _ => proxy.Host.Length == 0 ? null : new UriBuilder(proxy) { Scheme = Uri.UriSchemeHttp }.Uri,
        };
    }

    private static bool Excludes(string entry, Uri url)
    {
        if (entry == "*")
        {
            return true;
        }

        var address = ParseAddress(url.IdnHost);
        if (entry.Split('/') is [var first, _])
        {
            return address is not null && ParseAddress(first) is not null
                && IPNetwork.TryParse(entry, out var range) && range.Contains(address);
        }

        var (host, port) = SplitPort(entry);
        if (port.Length > 0 && port != url.Port.ToString(CultureInfo.InvariantCulture))
        {
            return false;
        }

        return address is null ? IsInDomain(url.IdnHost, host) || IsInDomain(url.Host, host) : address.Equals(ParseAddress(host));
    }

    // With a dot or *. in front, a domain stands only for its subdomains.
    private static bool IsInDomain(string name, string domain) => domain switch
    {
        "" => false,
        ['*', '.', ..] => IsInDomain(name, domain[1..]),
        ['.', ..] => name.EndsWith(domain, StringComparison.OrdinalIgnoreCase),
        _ => IsInDomain("." + name, "." + domain),
    };

    // An IPv6 address has a port only after brackets.
    private static (string Host, string Port) SplitPort(string entry) => entry.Split("]:") is [['[', .. var address], var number]
        ? (address, number)
        : entry.Split(':') is [var host, var port] ? (host, port) : (entry, "");

    // .NET would also read 10 and 10.1 as addresses.
    private static IPAddress? ParseAddress(string text) =>
        IPAddress.TryParse(text, out var address) && (text.Contains(':', StringComparison.Ordinal) || address.ToString() == text)
            ? address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address
            : null;
}
