using System.Diagnostics.CodeAnalysis;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Acl;

/// <summary>Validates auth methods and creates them from requests.</summary>
internal static class AclAuthMethodRules
{
    private const long ShortestTTL = GoDuration.Minute;
    private const long LongestTTL = 24 * GoDuration.Hour;

    /// <summary>Creates an auth method from a request. Nomad: durations are read after the rest of the body.</summary>
    public static Outcome<ACLAuthMethod> Read(ACLAuthMethodRequest request)
    {
        ACLAuthMethodConfig? config = null;
        if (request.Config is { } sent && !Read(sent).Succeeded(out config, out var error))
        {
            return error;
        }

        if (!TryReadDuration(request.MaxTokenTTL, out var ttl, out error))
        {
            return error;
        }

        return new ACLAuthMethod
        {
            Name = request.Name,
            Type = request.Type,
            TokenLocality = request.TokenLocality,
            TokenNameFormat = request.TokenNameFormat,
            MaxTokenTTL = ttl,
            Default = request.Default,
            Config = config,
        };
    }

    /// <summary>Returns null if the auth method may be stored.</summary>
    public static ApiError? Check(ACLAuthMethod method)
    {
        var errors = ErrorsOf(method).ToList();
        return errors.Count == 0 ? null : AclErrors.Invalid("auth method", errors);
    }

    public static IEnumerable<string> ErrorsOf(ACLAuthMethod method)
    {
        if (!AclPolicyRules.IsValidName(method.Name))
        {
            yield return $"invalid name '{method.Name}'";
        }

        if (method.TokenLocality is not ("local" or "global"))
        {
            yield return $"invalid token locality '{method.TokenLocality}'";
        }

        if (method.Type is not ("OIDC" or "JWT"))
        {
            yield return $"invalid token type '{method.Type}'";
        }

        if (method.MaxTokenTTL is < ShortestTTL or > LongestTTL)
        {
            yield return $"invalid MaxTokenTTL value '{GoDuration.Format(method.MaxTokenTTL)}' (should be between "
                + $"{GoDuration.Format(ShortestTTL)} and {GoDuration.Format(LongestTTL)})";
        }

        if (method.Config is null)
        {
            yield return "invalid config: missing auth method Config";
        }
    }

    private static Outcome<ACLAuthMethodConfig> Read(ACLAuthMethodConfigRequest request)
    {
        if (!TryReadDuration(request.ExpirationLeeway, out var expiration, out var error)
            || !TryReadDuration(request.NotBeforeLeeway, out var notBefore, out error)
            || !TryReadDuration(request.ClockSkewLeeway, out var clockSkew, out error))
        {
            return error;
        }

        return new ACLAuthMethodConfig
        {
            ExpirationLeeway = expiration,
            NotBeforeLeeway = notBefore,
            ClockSkewLeeway = clockSkew,
            JWTValidationPubKeys = request.JWTValidationPubKeys,
            JWKSURL = request.JWKSURL,
            OIDCDiscoveryURL = request.OIDCDiscoveryURL,
            OIDCClientID = request.OIDCClientID,
            OIDCClientSecret = request.OIDCClientSecret,
            OIDCClientAssertion = request.OIDCClientAssertion is { } assertion ? new AnyValue(assertion) : null,
            OIDCEnablePKCE = request.OIDCEnablePKCE,
            OIDCDisableUserInfo = request.OIDCDisableUserInfo,
            OIDCScopes = request.OIDCScopes,
            BoundAudiences = request.BoundAudiences,
            BoundIssuer = request.BoundIssuer,
            AllowedRedirectURIs = request.AllowedRedirectURIs,
            DiscoveryCaPem = request.DiscoveryCaPem,
            JWKSCACert = request.JWKSCACert,
            SigningAlgs = request.SigningAlgs,
            ClaimMappings = request.ClaimMappings,
            ListClaimMappings = request.ListClaimMappings,
            VerboseLogging = request.VerboseLogging,
        };
    }

    private static bool TryReadDuration(object? value, out long nanoseconds, [NotNullWhen(false)] out ApiError? error)
    {
        nanoseconds = value is double number ? (long)number : 0;
        error = value is string { Length: > 0 } text && !GoDuration.TryParse(text, out nanoseconds, out var reason)
            ? RequestErrors.UnreadableBody(reason)
            : null;
        return error is null;
    }
}
