using NomadNodes.Acl;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.Replacements;

/// <summary>Keeps the secret of a management token through a reset. A secret that the seed itself has is never replaced.</summary>
internal static class KeptToken
{
    /// <summary>Gives the secret to the first management token that has none and does not expire.</summary>
    public static StateDocument Complete(StateDocument seed, string? secret)
    {
        var tokens = seed.ACL?.Tokens?.ToList() ?? [];
        var at = tokens.FindIndex(token => token is { IsManagement: true, SecretID: "", ExpirationTime.IsZero: true, ExpirationTTL: 0 });
        if (secret is null || at < 0 || tokens.Exists(token => token.SecretID == secret))
        {
            return seed;
        }

        tokens[at] = tokens[at] with { SecretID = secret };
        return seed with { ACL = seed.ACL! with { Tokens = tokens } };
    }

    /// <summary>Bootstraps the ACLs with the secret, unless the seed has done that.</summary>
    public static Snapshot Bootstrap(Snapshot state, string? secret, TimeProvider clock, Func<Guid> newId)
    {
        if (secret is null || state.Acl.BootstrapIndex > 0 || Tables.RecordsOf(state.Acl.Tokens).Any(token => token.SecretID == secret))
        {
            return state;
        }

        var write = new WriteTransaction(state, clock);
        write.Begin();
        AclBootstrap.Put(write, secret, newId);
        return write.ToSnapshot();
    }

    public static void WarnIfUnused(Snapshot state, string? secret, DocumentErrors errors)
    {
        if (secret is not null && !Tables.RecordsOf(state.Acl.Tokens).Any(token => token.IsManagement && token.SecretID == secret))
        {
            errors.Warn(nameof(KeptToken), () => "BootstrapSecret: was not used, because the seed has its own tokens. Use one of those.");
        }
    }
}
