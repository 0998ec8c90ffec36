using System.Globalization;
using System.Net;
using NomadNodes.Settings;

namespace NomadNodes.Cli.Nomad;

/// <summary>Validates the addresses on which an agent listens and those that it advertises.</summary>
internal static class AgentAddresses
{
    private static readonly (string Name, string Key, int Port)[] Services =
        [("HTTP", "http", 4646), ("RPC", "rpc", 4647), ("Serf", "serf", 4648)];

    public static AdvertisedAddresses Advertised(ConfigTree tree) => new()
    {
        Http = WithoutTemplate(tree.Text("advertise", "http")),
        Rpc = WithoutTemplate(tree.Text("advertise", "rpc")),
        Serf = WithoutTemplate(tree.Text("advertise", "serf")),
        RpcPort = PortOf(tree, "rpc", 4647),
        SerfPort = PortOf(tree, "serf", 4648),
    };

    public static IEnumerable<string> TemplateWarnings(ConfigTree tree) =>
        from service in Services
        where tree.Text("advertise", service.Key) is { } address && IsTemplate(address)
        select $"advertise.{service.Key} is a template, which NomadNodes does not evaluate. It advertises the listening address instead.";

    /// <summary>
    /// Returns null if other agents can connect to this one. Nomad: a loopback address is advertised only in development mode, or if the
    /// configuration contains it.
    /// </summary>
    public static string? Validate(ConfigTree tree, bool isDev)
    {
        foreach (var (name, key, defaultPort) in Services)
        {
            var bind = tree.Text("addresses", key) ?? tree.Text("bind_addr") ?? (isDev ? "127.0.0.1" : "0.0.0.0");
            var port = PortOf(tree, key, defaultPort);
            var advertised = tree.Text("advertise", key);
            if (ErrorOf(advertised, bind, port, isDev) is { } error)
            {
                return $"Failed to parse {name} advertise address ({advertised}, {bind}, {port}, {(isDev ? "true" : "false")}): {error}";
            }
        }

        return null;
    }

    private static string? ErrorOf(string? advertised, string bind, int port, bool isDev)
    {
        if (advertised is null)
        {
            return !isDev && IsLoopback(bind) ? "Defaulting advertise to localhost is unsafe, please set advertise manually" : null;
        }

        return HasPort(AdvertisedAddresses.Join(WithoutTemplate(advertised), "", port)) ? null : "the port is not a number";
    }

    private static bool IsTemplate(string address) => address.Contains("{{", StringComparison.Ordinal);

    /// <summary>Keeps only the port that follows a template, as in <c>:4647</c>. Returns null for a template without one.</summary>
    private static string? WithoutTemplate(string? address)
    {
        if (address is null || !IsTemplate(address))
        {
            return address;
        }

        var colon = address.LastIndexOf(':');
        return colon > address.LastIndexOf('}') ? address[colon..] : null;
    }

    private static int PortOf(ConfigTree tree, string key, int otherwise) =>
        (int)Math.Clamp(tree.NumberOrNull("ports", key) ?? otherwise, 0, ushort.MaxValue);

    private static bool IsLoopback(string address) =>
        address is "localhost" || (IPAddress.TryParse(address, out var ip) && IPAddress.IsLoopback(ip));

    private static bool HasPort(string address) =>
        ushort.TryParse(address.AsSpan(address.LastIndexOf(':') + 1), NumberStyles.None, CultureInfo.InvariantCulture, out _);
}
