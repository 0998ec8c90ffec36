using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Acl;

/// <summary>Hides the secrets of an auth method in a response. Nomad: even a management token cannot read them.</summary>
internal static class AclAuthMethodSecrets
{
    private static readonly HashSet<string> SecretsOfAssertion = new(StringComparer.OrdinalIgnoreCase) { "ClientSecret", "PemKey" };

    public static ACLAuthMethod Redact(ACLAuthMethod method) => method.Config is not { } config ? method : method with
    {
        Config = config with
        {
            OIDCClientSecret = config.OIDCClientSecret.Length > 0 ? SecretNames.Redacted : "",
            OIDCClientAssertion = config.OIDCClientAssertion is { } assertion ? new AnyValue(Redact("", assertion.Value)) : null,
        },
    };

    private static object? Redact(string name, object? value) => value switch
    {
        IReadOnlyDictionary<string, object?> block => block.ToDictionary(member => member.Key, member => Redact(member.Key, member.Value)),
        string { Length: > 0 } when SecretsOfAssertion.Contains(name) => SecretNames.Redacted,
        _ => value,
    };
}
