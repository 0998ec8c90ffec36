using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Http;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>A request without the parameters of reads. Nomad: some reads ignore them, so a malformed one is not an error.</summary>
internal class PlainRequest(HttpContext context) : EndpointRequest(context, AccessOf(context))
{
    public override string Region => Parameters.Region;

    public override string Token => Parameters.Token;

    public override string Namespace => Parameters.Namespace;

    public override GoQuery Query => Parameters.Query;

    protected WriteParameters Parameters { get; } = WriteParameters.Bind(context);

    public static ValueTask<PlainRequest> BindAsync(HttpContext context) => new(new PlainRequest(context));
}

/// <summary>A request to change data.</summary>
internal sealed class WriteRequest(HttpContext context) : PlainRequest(context)
{
    private string _regionOfBody = "";
    private string _tokenOfBody = "";
    private bool _ignoresRegion;

    public override string Region => _ignoresRegion ? "" : base.Region.Length > 0 ? base.Region : _regionOfBody;

    public override string Token => base.Token.Length > 0 ? base.Token : _tokenOfBody;

    public string IdempotencyToken => Parameters.IdempotencyToken;

    public static new ValueTask<WriteRequest> BindAsync(HttpContext context) => new(new WriteRequest(context));

    public ValueTask<Outcome<T>> ReadBodyAsync<T>(GoObject<T> form)
        where T : class, new() => RequestBody.ReadAsync(Context, form);

    /// <summary>
    /// Nomad: some writes accept the parameters of reads and validate them after the body. They have no effect on a write.
    /// </summary>
    public bool ValidateReadParameters([NotNullWhen(false)] out ApiError? error) =>
        ReadParameters.Bind(Context).Succeeded(out _, out error);

    /// <summary>Nomad: the body of some writes can contain the region and the token, if the query and the headers do not.</summary>
    public void CompleteFrom(string region, string token) => (_regionOfBody, _tokenOfBody) = (region, token);

    /// <summary>Treats the request as one for the server's region.</summary>
    public void IgnoreRegion() => _ignoresRegion = true;

    /// <summary>
    /// Authorizes the request, for writes that Nomad forwards to the authoritative region. This server is in that region, whatever region
    /// the request names.
    /// </summary>
    public bool AuthorizeInAuthoritativeRegion(in Permission permission, [NotNullWhen(false)] out ApiError? error)
    {
        error = Access.AuthenticateInAuthoritativeRegion(Region, Token).Succeeded(out var caller, out var rejected)
            ? Access.ErrorFor(InVersion(caller), permission)
            : rejected;
        return error is null;
    }
}
