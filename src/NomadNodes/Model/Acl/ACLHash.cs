using System.Text;

namespace NomadNodes.Model;

/// <summary>Nomad: the hash is BLAKE2b-256 of the members that clients can set, one after another without separators.</summary>
internal static class ACLHash
{
    /// <summary>
    /// Hashes the name, the type, the policies, <c>global</c> or <c>local</c>, and the IDs of the roles, but not the TTL and the secret.
    /// </summary>
    internal static byte[] Of(ACLToken token)
    {
        var text = new StringBuilder(token.Name).Append(token.Type).AppendJoin("", token.Policies ?? []);
        text.Append(token.Global ? "global" : "local").AppendJoin("", (token.Roles ?? []).Select(role => role.ID));
        return Of(text);
    }

    internal static byte[] Of(ACLPolicy policy)
    {
        var text = new StringBuilder(policy.Name).Append(policy.Description).Append(policy.Rules);
        if (policy.JobACL is { } job)
        {
            text.Append(job.Namespace).Append(job.JobID).Append(job.Group).Append(job.Task);
        }

        return Of(text);
    }

    internal static byte[] Of(ACLRole role) =>
        Of(new StringBuilder(role.Name).Append(role.Description).AppendJoin("", (role.Policies ?? []).Select(policy => policy.Name)));

    internal static byte[] Of(ACLBindingRule rule) =>
        Of(
            new StringBuilder(rule.ID)
                .Append(rule.Description)
                .Append(rule.AuthMethod)
                .Append(rule.Selector)
                .Append(rule.BindType)
                .Append(rule.BindName));

    internal static byte[] Of(ACLAuthMethod method)
    {
        var text = new StringBuilder(method.Name).Append(method.Type).Append(method.TokenLocality).Append(method.TokenNameFormat);
        text.Append(GoDuration.Format(method.MaxTokenTTL)).Append(Bool(method.Default));
        if (method.Config is { } config)
        {
            Append(text, config);
        }

        return Of(text);
    }

    /// <summary>Gets whether a write leaves an object as it is. Compute both hashes, because an imported one can be outdated.</summary>
    internal static bool IsSame(byte[]? known, byte[]? sent) => known.AsSpan().SequenceEqual(sent);

    /// <summary>Nomad: single values come first, then the leeways, the lists and the maps.</summary>
    private static void Append(StringBuilder text, ACLAuthMethodConfig config)
    {
        text.Append(config.OIDCDiscoveryURL)
            .Append(config.OIDCClientID)
            .Append(config.OIDCClientSecret)
            .Append(config.JWKSURL)
            .Append(config.JWKSCACert);
        text.Append(Bool(config.OIDCEnablePKCE)).Append(Bool(config.OIDCDisableUserInfo)).Append(Bool(config.VerboseLogging));
        text.AppendJoin("", new[] { config.ExpirationLeeway, config.NotBeforeLeeway, config.ClockSkewLeeway }.Select(GoDuration.Format));
        foreach (var list in new[]
        {
            config.OIDCScopes, config.BoundAudiences, config.BoundIssuer, config.AllowedRedirectURIs,
            config.DiscoveryCaPem, config.SigningAlgs, config.JWTValidationPubKeys,
        })
        {
            text.AppendJoin("", list ?? []);
        }

        HashedMeta.Append(text, config.ClaimMappings);
        HashedMeta.Append(text, config.ListClaimMappings);
    }

    private static string Bool(bool value) => value ? "true" : "false";

    private static byte[] Of(StringBuilder text) => Blake2b.Hash256(RawText.Bytes(text.ToString()));
}
