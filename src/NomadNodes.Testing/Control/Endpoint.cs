using System.Net;

namespace NomadNodes.Testing.Control;

/// <summary>A host and a port. All names of loopback are one host.</summary>
internal readonly record struct Endpoint(string Host, int Port)
{
    private const int DefaultPort = 4646;

    public bool IsLoopback => Host == "localhost" || (IPAddress.TryParse(Host, out var ip) && IPAddress.IsLoopback(ip));

    /// <summary>Gets whether a request reaches a Nomad that runs on this computer with its default port.</summary>
    public bool IsLocalAgent => Port == DefaultPort && IsLoopback;

    public static Endpoint Of(Uri address)
    {
        var host = address.IdnHost.TrimEnd('.');
        var isLoopback = host is "localhost" or "127.0.0.1" or "::1" or "0.0.0.0" or "::"
            || host.EndsWith(".localhost", StringComparison.Ordinal);
        return new(isLoopback ? "localhost" : host, address.Port);
    }

    public static Endpoint? InVariable(string name)
    {
        var text = Environment.GetEnvironmentVariable(name)?.Trim() ?? "";
        var url = text.Contains("://", StringComparison.Ordinal) ? text : $"http://{text}";
        return Uri.TryCreate(url, UriKind.Absolute, out var address) && address.Host.Length > 0 ? Of(address) : null;
    }

    public override string ToString() => Host.Contains(':', StringComparison.Ordinal) ? $"[{Host}]:{Port}" : $"{Host}:{Port}";
}
