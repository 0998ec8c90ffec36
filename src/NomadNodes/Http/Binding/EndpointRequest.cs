using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Http;

/// <summary>
/// A request to an endpoint with its common parameters. Nomad: the endpoint first reads its own parameters and the body, then authorizes
/// the request, and then validates everything else.
/// </summary>
internal abstract class EndpointRequest(HttpContext context, Access access)
{
    public HttpContext Context => context;

    public CancellationToken Aborted => context.RequestAborted;

    /// <summary>Gets the region, or an empty string for the server's region.</summary>
    public abstract string Region { get; }

    /// <summary>Gets the secret of the token, or an empty string for an anonymous request.</summary>
    public abstract string Token { get; }

    public abstract string Namespace { get; }

    /// <summary>Gets the query, for parameters that only some endpoints have.</summary>
    public abstract GoQuery Query { get; }

    /// <summary>Gets the version as which the cluster responds.</summary>
    public ApiVersion Version => access.Version;

    /// <summary>Gets whether ACLs are enabled.</summary>
    public bool HasAcl => access.IsEnabled;

    /// <summary>Checks the region and the token. Endpoints that return only data that the caller may see need no further check.</summary>
    public bool Authenticate([NotNullWhen(true)] out Caller? caller, [NotNullWhen(false)] out ApiError? error)
    {
        if (!access.Authenticate(Region, Token).Succeeded(out caller, out error))
        {
            Caller = null;
            return false;
        }

        Caller = caller = InVersion(caller);
        return true;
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

    /// <summary>Checks that the token is not the secret of a node. Nomad: clients reject these secrets, even their own.</summary>
    public bool RequireAclToken([NotNullWhen(false)] out ApiError? error)
    {
        error = access.IsNodeSecret(Token) ? AclErrors.NoToken : null;
        return error is null;
    }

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

    /// <summary>Checks that the leader responds, for endpoints that check neither the region nor the token.</summary>
    public bool ReachLeader([NotNullWhen(false)] out ApiError? error)
    {
        error = access.ErrorForRegion("");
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

    /// <summary>Gives the secret of a node the permissions that it has on nodes and node pools in the cluster's version.</summary>
    protected Caller InVersion(Caller caller) =>
        caller.Node is not null && OlderRequest.VersionOf(context).Has(VersionRules.NodeSecretHasAllPermissions)
            ? caller with { Permissions = Permissions.Management }
            : caller;

    protected static Access AccessOf(HttpContext context) => context.RequestServices.GetRequiredService<Access>();
}
