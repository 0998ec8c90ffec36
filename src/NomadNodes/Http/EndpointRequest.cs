using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Http;
using NomadNodes.Authentication;
using NomadNodes.Emulator;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Http;

/// <summary>
/// A request to an endpoint with its common parameters. Nomad: the endpoint first reads its own parameters and the body, then authorizes
/// the request, and then validates everything else.
/// </summary>
internal abstract class EndpointRequest(HttpContext context, Access access)
{
    public HttpContext Context => context;

    /// <summary>Gets the decoded value of {id} in the path. It can contain slashes or be empty.</summary>
    public string Id => RouteId.Of(context);

    public CancellationToken Aborted => context.RequestAborted;

    /// <summary>Gets the region, or an empty string for the server's region.</summary>
    public abstract string Region { get; }

    /// <summary>Gets the secret of the token, or an empty string for an anonymous request.</summary>
    public abstract string Token { get; }

    public abstract string Namespace { get; }

    public abstract bool Pretty { get; }

    /// <summary>Gets the query, for parameters that only some endpoints have.</summary>
    public abstract GoQuery Query { get; }

    /// <summary>Gets whether ACLs are enabled.</summary>
    public bool HasAcl => access.IsEnabled;

    /// <summary>Checks the region and the token. Endpoints that return only data that the caller may see need no further check.</summary>
    public bool Authenticate([NotNullWhen(true)] out Caller? caller, [NotNullWhen(false)] out ApiError? error)
    {
        var succeeded = access.Authenticate(Region, Token).Succeeded(out caller, out error);
        Caller = caller;
        return succeeded;
    }

    /// <summary>Authenticates the caller and checks that they have the permission.</summary>
    public bool Authorize(in Permission permission, [NotNullWhen(false)] out ApiError? error)
    {
        if (Authenticate(out var caller, out error))
        {
            error = Access.ErrorFor(caller, permission);
        }

        return error is null;
    }

    /// <summary>Authenticates the caller and checks that they have the capability in the request's namespace.</summary>
    public bool Authorize(NamespaceCapability capability, [NotNullWhen(false)] out ApiError? error) =>
        Authorize(Permission.Namespace(Namespace, capability), out error);

    /// <summary>Authenticates the caller and checks that they have both permissions.</summary>
    public bool Authorize(in Permission first, in Permission second, [NotNullWhen(false)] out ApiError? error)
    {
        if (Authenticate(out var caller, out error))
        {
            error = Access.ErrorFor(caller, first) ?? Access.ErrorFor(caller, second);
        }

        return error is null;
    }

    /// <summary>Authorizes the request without checking its region, for endpoints that every server can respond to.</summary>
    public bool AuthorizeInAnyRegion(in Permission permission, [NotNullWhen(false)] out ApiError? error)
    {
        error = access.ErrorFor("", Token, permission);
        return error is null;
    }

    /// <summary>Authorizes the request without checking its region. The error describes what is wrong with the token.</summary>
    /// <param name="permission">The required permission.</param>
    /// <param name="describe">Creates the response from the token's error.</param>
    /// <param name="error">Null if the request is authorized.</param>
    public bool AuthorizeInAnyRegion(in Permission permission, Func<ApiError, ApiError> describe, [NotNullWhen(false)] out ApiError? error)
    {
        error = access.Identify("", Token).Succeeded(out var caller, out var tokenError)
            ? Access.ErrorFor(caller, permission)
            : describe(tokenError);
        return error is null;
    }

    /// <summary>Authenticates the caller, for endpoints about the token itself. The error describes what is wrong with the token.</summary>
    public bool Identify([NotNullWhen(true)] out Caller? caller, [NotNullWhen(false)] out ApiError? error) =>
        access.Identify(Region, Token).Succeeded(out caller, out error);

    /// <summary>Nomad: if ACLs are disabled, endpoints under /v1/acl return an error before they check the token.</summary>
    public bool RequireAcl([NotNullWhen(false)] out ApiError? error)
    {
        error = HasAcl ? null : AclErrors.Disabled;
        return error is null;
    }

    /// <summary>Checks only the region, for endpoints that do not require a valid token.</summary>
    public bool ValidateRegion([NotNullWhen(false)] out ApiError? error)
    {
        error = access.ErrorForRegion(Region);
        return error is null;
    }

    /// <summary>Gets whether the authenticated caller has the permission, for responses that depend on it.</summary>
    public bool Allows(in Permission permission) => Caller?.Permissions.Allow(permission) == true;

    /// <summary>Checks a permission after <see cref="Authenticate"/>, for endpoints that validate something between the two.</summary>
    public bool Require(in Permission permission, [NotNullWhen(false)] out ApiError? error)
    {
        error = Allows(permission) ? null : AclErrors.PermissionDenied;
        return error is null;
    }

    /// <summary>Gets the caller, or null before authentication.</summary>
    protected Caller? Caller { get; private set; }

    protected Access Access => access;
}

/// <summary>A request to read data.</summary>
internal sealed class ReadRequest(HttpContext context, Access access, ReadParameters parameters) : EndpointRequest(context, access)
{
    public override string Region => parameters.Region;

    public override string Token => parameters.Token;

    public override string Namespace => parameters.Namespace;

    public override bool Pretty => parameters.Pretty;

    public override GoQuery Query => parameters.Query;

    public string Prefix => parameters.Prefix;

    public string Filter => parameters.Filter;

    /// <summary>Gets the options of the blocking query and the permissions of the authenticated caller.</summary>
    public ReadOptions Options =>
        (Caller is { } caller ? parameters.ToReadOptions(caller) : parameters.ToReadOptions()) with { Target = WatchedTarget };

    /// <summary>Gets the page and the order of the list.</summary>
    public ListOptions List => parameters.ToListOptions();

    /// <summary>Gets the parameters of a list in the order of creation.</summary>
    public CreationListRequest CreationList => new(Namespace, Prefix, Filter, List);

    // Only blocking queries wait.
    private string? WatchedTarget => parameters.Index == 0 || TrafficMiddleware.IsUnseen(Context.Request) ? null : RawTarget.Of(Context);

    /// <summary>Reads a boolean parameter. A missing parameter is false.</summary>
    public bool TryReadBool(string name, out bool value, [NotNullWhen(false)] out ApiError? error)
    {
        error = Query.ReadBool(name, out value) is { } text ? ListErrors.BadBool(text) : null;
        return error is null;
    }
}

/// <summary>A request to change data.</summary>
internal sealed class WriteRequest(HttpContext context, Access access, WriteParameters parameters) : EndpointRequest(context, access)
{
    private string _region = parameters.Region;
    private string _token = parameters.Token;

    public override string Region => _region;

    public override string Token => _token;

    public override string Namespace => parameters.Namespace;

    public override bool Pretty => parameters.Pretty;

    public override GoQuery Query => parameters.Query;

    public string IdempotencyToken => parameters.IdempotencyToken;

    public ValueTask<Outcome<T>> ReadBodyAsync<T>(GoObject<T> form)
        where T : class, new() => RequestBody.ReadAsync(Context, form);

    /// <summary>
    /// Nomad: some writes accept the parameters of reads and validate them after the body. They have no effect on a write.
    /// </summary>
    public bool ValidateReadParameters([NotNullWhen(false)] out ApiError? error) =>
        ReadParameters.Bind(Context).Succeeded(out _, out error);

    /// <summary>Nomad: the body of some writes can contain the region and the token, if the query and the headers do not.</summary>
    public void CompleteFrom(string region, string token)
    {
        _region = _region.Length > 0 ? _region : region;
        _token = _token.Length > 0 ? _token : token;
    }

    /// <summary>
    /// Authorizes the request, for writes that Nomad forwards to the authoritative region. This server is in that region, whatever region
    /// the request names.
    /// </summary>
    public bool AuthorizeInAuthoritativeRegion(in Permission permission, [NotNullWhen(false)] out ApiError? error)
    {
        error = Access.AuthenticateInAuthoritativeRegion(Region, Token).Succeeded(out var caller, out var rejected)
            ? Access.ErrorFor(caller, permission)
            : rejected;
        return error is null;
    }
}

/// <summary>Converts the common parameters of a read to the options of the services.</summary>
internal static class ReadParameterOptions
{
    private const long NanosecondsPerTick = 100;

    public static ReadOptions ToReadOptions(this ReadParameters read) =>
        new(read.Index, TimeSpan.FromTicks(read.Wait is > 0 and < NanosecondsPerTick ? 1 : read.Wait / NanosecondsPerTick));

    /// <summary>Creates the options of a read.</summary>
    /// <param name="read">The parameters.</param>
    /// <param name="caller">The caller, whose permissions limit the visible objects.</param>
    public static ReadOptions ToReadOptions(this ReadParameters read, Caller caller) =>
        read.ToReadOptions() with { Permissions = caller.IsManagement ? null : caller.Permissions };

    public static ListOptions ToListOptions(this ReadParameters read) => new(read.PerPage, read.NextToken, read.Reverse);
}

/// <summary>Reads the decoded value of {id} in the path. It can contain slashes or be empty.</summary>
internal static class RouteId
{
    public static string Of(HttpContext context) => (string)context.Request.RouteValues["id"]!;
}
