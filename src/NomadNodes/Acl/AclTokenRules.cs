using System.Text;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;

namespace NomadNodes.Acl;

/// <summary>Validates tokens and creates them from requests.</summary>
internal static class AclTokenRules
{
    // The length in bytes of UTF-8.
    private const int LongestName = 256;

    // Nomad: these are the defaults of the agent's settings token_min_expiration_ttl and token_max_expiration_ttl.
    private const long ShortestLife = GoDuration.Minute;
    private const long LongestLife = 24 * GoDuration.Hour;

    /// <summary>Creates a token from a request. Nomad: the TTL is read after the rest of the body was validated.</summary>
    public static Outcome<ACLToken> Read(ACLTokenRequest request)
    {
        var ttl = request.ExpirationTTL is double number ? (long)number : 0;
        if (request.ExpirationTTL is string { Length: > 0 } text && !GoDuration.TryParse(text, out ttl, out var error))
        {
            return RequestErrors.UnreadableBody(error);
        }

        return new ACLToken
        {
            AccessorID = request.AccessorID,
            SecretID = request.SecretID,
            Name = request.Name,
            Type = request.Type,
            Policies = request.Policies,
            Roles = request.Roles?.ConvertAll(role => role?.Over(new()) ?? new()),
            Global = request.Global,
            ExpirationTime = request.ExpirationTime,
            ExpirationTTL = ttl,
        };
    }

    /// <summary>Returns null if the token may be stored.</summary>
    /// <param name="token">The token with its times.</param>
    /// <param name="known">The stored token, or null for a new one.</param>
    public static ApiError? Check(ACLToken token, ACLToken? known)
    {
        var errors = new List<string>();
        if (Encoding.UTF8.GetByteCount(token.Name) > LongestName)
        {
            errors.Add("token name too long");
        }

        if (ErrorOfType(token) is { } error)
        {
            errors.Add(error);
        }

        errors.AddRange(known is null ? ValidateTimes(token) : ValidateChange(token, known));
        return errors.Count == 0 ? null : AclErrors.Invalid("token", errors);
    }

    private static string? ErrorOfType(ACLToken token)
    {
        var names = (token.Policies?.Count ?? 0) + (token.Roles?.Count ?? 0);
        return token.Type switch
        {
            ACLToken.Client => names == 0 ? "client token missing policies or roles" : null,
            ACLToken.Management => names == 0 ? null : "management token cannot be associated with policies or roles",
            _ => "token type must be client or management",
        };
    }

    private static IEnumerable<string> ValidateTimes(ACLToken token)
    {
        if (token.ExpirationTTL < 0)
        {
            yield return $"token expiration TTL '{GoDuration.Format(token.ExpirationTTL)}' should not be negative";
        }

        if (token.ExpirationTime.IsZero)
        {
            yield break;
        }

        if (token.ExpirationTime < token.CreateTime)
        {
            yield return "expiration time cannot be before create time";
        }

        var life = Between(token.CreateTime, token.ExpirationTime);
        if (life > LongestLife)
        {
            yield return $"expiration time cannot be more than {GoDuration.Format(LongestLife)} in the future (was "
                + $"{GoDuration.Format(life)})";
        }
        else if (life < ShortestLife)
        {
            yield return $"expiration time cannot be less than {GoDuration.Format(ShortestLife)} in the future (was "
                + $"{GoDuration.Format(life)})";
        }
    }

    /// <summary>Nomad: members that cannot change are compared even if the update does not contain them.</summary>
    private static IEnumerable<string> ValidateChange(ACLToken token, ACLToken known)
    {
        if (token.Global != known.Global)
        {
            yield return "cannot toggle global mode";
        }

        if (token.ExpirationTTL != known.ExpirationTTL)
        {
            yield return "cannot update expiration TTL";
        }

        // Nomad: a TTL without an expiration time stands for an expiration time that is calculated from the current time.
        if (token.ExpirationTime.IsZero ? token.ExpirationTTL != 0 : token.ExpirationTime.CompareTo(known.ExpirationTime) != 0)
        {
            yield return "cannot update expiration time";
        }
    }

    /// <summary>Gets the difference in nanoseconds. Go: if it does not fit in 64 bits, it is the largest possible value.</summary>
    private static long Between(Timestamp from, Timestamp to)
    {
        var span = ((Int128)(to.UnixSeconds - from.UnixSeconds) * GoDuration.Second) + (to.Nanosecond - from.Nanosecond);
        return (long)Int128.Clamp(span, long.MinValue, long.MaxValue);
    }
}
