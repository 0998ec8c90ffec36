namespace NomadNodes.Http;

/// <summary>A kind of request or connection that is refused before it reaches a cluster, so that its client gets no reason.</summary>
/// <param name="Text">The reason and the remedy. It has no part of the request, which can contain secrets.</param>
internal sealed record Refusal(string Text)
{
    public static Refusal Target { get; } = new(
        "A request got an empty 400, because its URL has a # or a character that is not ASCII, has %00 in the path, or is malformed. "
        + "Percent-encode the URL, for example with curl -G --data-urlencode.");

    public static Refusal MissingLength { get; } = new(
        "A request got an empty 400, because it is a POST or PUT of HTTP/1.0 without Content-Length. "
        + "Send Content-Length: 0, or use HTTP/1.1. In nginx, set proxy_http_version 1.1.");

    public static Refusal Header { get; } = new(
        "A request got an empty 400, because a header is malformed or continues on a second line. Send each header on one line.");

    public static Refusal Length { get; } = new(
        "A request got an empty 400, because its Content-Length is repeated or is not a number. Send this header once.");

    public static Refusal Host { get; } = new(
        "A request got an empty 400, because its Host header is not valid. "
        + "Send a name or an address, such as localhost:4646 or [::1]:4646. "
        + "An empty host as in :4646, the address [::], a zone, an empty port and IPv6 without brackets are rejected.");

    public static Refusal PlainHttp { get; } = new(
        "A connection was closed, because its client sent plain HTTP to a port with TLS. Begin the address with https://.");

    public static Refusal MissingCertificate { get; } = new(
        "A connection was closed, because its client sent no certificate, and Http:Tls:VerifyClient is set. "
        + "Give the client one, for example with NOMAD_CLIENT_CERT and NOMAD_CLIENT_KEY.");

    public static Refusal ExpiredCertificate { get; } = new(
        "A connection was closed, because the client's certificate, or that of an authority, has expired or is not valid yet. Renew it.");

    public static Refusal CertificateUsage { get; } = new(
        "A connection was closed, because the client's certificate is not for clients. Use one with the extended key usage clientAuth.");

    public static Refusal UntrustedCertificate { get; } = new(
        "A connection was closed, because the client's certificate does not lead to one in Http:Tls:CaFile, "
        + "or in the nomad-agent-ca.pem of Http:Tls:Directory. Add the certificate of its issuer to that file.");
}

/// <summary>The kinds of refusals that have occurred on all ports of a server. This type is thread-safe.</summary>
internal sealed class RefusalList
{
    private readonly Lock _lock = new();
    private readonly List<Refusal> _refusals = [];

    /// <summary>Gets each kind once, oldest first.</summary>
    public IReadOnlyList<Refusal> Read()
    {
        lock (_lock)
        {
            return [.. _refusals];
        }
    }

    /// <summary>Returns whether the refusal is the first of its kind.</summary>
    public bool Add(Refusal refusal)
    {
        lock (_lock)
        {
            if (_refusals.Contains(refusal))
            {
                return false;
            }

            _refusals.Add(refusal);
            return true;
        }
    }
}
