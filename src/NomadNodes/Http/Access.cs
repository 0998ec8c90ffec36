using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Http;

/// <summary>
/// Authenticates and authorizes requests. Every endpoint calls it once, after it has read its parameters and its body and before it does
/// anything else. Nomad: the region is checked before the token, and both before IDs, filters and contents.
/// </summary>
internal sealed class Access(RegionRule region, Callers callers, CurrentMode mode)
{
    public ApiVersion Version => mode.ApiVersion;

    public bool IsEnabled => callers.IsEnabled;

    /// <summary>Authenticates the caller. Returns an error for an unknown region or a token that is not valid.</summary>
    public Outcome<Caller> Authenticate(string regionName, string token) =>
        ErrorForRegion(regionName) is { } error ? error : callers.Resolve(token);

    /// <summary>
    /// Authenticates the caller like <see cref="Authenticate"/>, but the error describes what is wrong with the token. Endpoints for the
    /// token itself use it.
    /// </summary>
    public Outcome<Caller> Identify(string regionName, string token) =>
        ErrorForRegion(regionName) is { } error ? error : callers.Identify(token);

    /// <summary>Gets whether a token is the secret of a node.</summary>
    public bool IsNodeSecret(string token) => callers.Identify(token).Succeeded(out var caller, out _) && caller.Node is not null;

    /// <summary>
    /// Returns null if the region is known and its leader responds. Nomad: this is the point at which a request is passed to the leader.
    /// </summary>
    public ApiError? ErrorForRegion(string regionName) => region.ErrorFor(regionName) ?? ServerCall.Current?.Forward();

    /// <summary>
    /// Nomad: if ACLs are enabled, some writes go to the authoritative region, whatever region the request names. This server is always in
    /// that region.
    /// </summary>
    public Outcome<Caller> AuthenticateInAuthoritativeRegion(string regionName, string token) =>
        Authenticate(callers.IsEnabled ? "" : regionName, token);

    /// <summary>Returns null if the request is authorized.</summary>
    public ApiError? ErrorFor(string regionName, string token, in Permission permission) =>
        Authenticate(regionName, token).Succeeded(out var caller, out var error) ? ErrorFor(caller, permission) : error;

    /// <summary>Returns null if the caller has the permission.</summary>
    public static ApiError? ErrorFor(Caller caller, in Permission permission) =>
        caller.Permissions.Allow(permission) ? null : AclErrors.PermissionDenied;
}

/// <summary>Checks the region of a request. The server knows only its own region.</summary>
internal sealed class RegionRule(ServerSettings settings)
{
    public string Own => settings.Agent.Region;

    /// <summary>Returns null if the region is known.</summary>
    public ApiError? ErrorFor(string region) => region.Length == 0 || region == Own ? null : RegionErrors.NoPath;
}

/// <summary>The errors about regions.</summary>
internal static class RegionErrors
{
    public static readonly ApiError NoPath = new(500, "No path to region");
}

/// <summary>
/// Reads the token of a request from the X-Nomad-Token header or, without that, from a bearer Authorization header. Cookies and parameters
/// are not used.
/// </summary>
internal static class RequestToken
{
    /// <summary>Gets the secret, or an empty string if there is none.</summary>
    internal static string Of(HttpRequest request)
    {
        var headers = request.Headers;
        if (headers.TryGetValue("X-Nomad-Token", out var own) && First(own).Trim() is { Length: > 0 } token)
        {
            return token;
        }

        return StringValues.IsNullOrEmpty(headers.Authorization) ? "" : Bearer(First(headers.Authorization));
    }

    private static string First(in StringValues values) => values.Count == 0 ? "" : values[0] ?? "";

    /// <summary>
    /// Nomad: the header is split at single spaces. The first part is the scheme, in any letter case, and the next word is the token.
    /// </summary>
    private static string Bearer(ReadOnlySpan<char> line)
    {
        var scheme = line.IndexOf(' ');
        if (scheme < 0 || !line[..scheme].Equals("bearer", StringComparison.OrdinalIgnoreCase))
        {
            return "";
        }

        var rest = line[scheme..].Trim();
        var end = rest.IndexOf(' ');
        return (end < 0 ? rest : rest[..end]).ToString();
    }
}
