using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Acl;

/// <summary>Creates one-time tokens and exchanges them for the original token.</summary>
internal sealed class OneTimeTokens(StateStore store, Func<Guid> newId)
{
    private const long Life = 10 * GoDuration.Minute;

    /// <summary>Nomad: a token has at most one one-time token, so an earlier one becomes invalid.</summary>
    public Task<OneTimeToken> CreateAsync(ACLToken token) => store.WriteAsync(write =>
    {
        var index = write.NextIndex();
        foreach (var earlier in write.Acl.OneTimeTokens.Rows().Records())
        {
            if (earlier.AccessorID == token.AccessorID)
            {
                write.Acl.OneTimeTokens.Remove(UuidKey.Of(earlier.OneTimeSecretID), index);
            }
        }

        var created = new OneTimeToken
        {
            OneTimeSecretID = newId().ToString("D"),
            AccessorID = token.AccessorID,
            ExpiresAt = write.Now.AddNanoseconds(Life),
            CreateIndex = index,
            ModifyIndex = index,
        };
        write.Acl.OneTimeTokens.Put(created, index);
        return created;
    });

    /// <summary>Nomad: the error is the same for used, expired and unknown secrets.</summary>
    public Task<Outcome<ExchangedToken>> ExchangeAsync(string secret) => store.WriteAsync<Outcome<ExchangedToken>>(write =>
    {
        if (secret.Length == 0)
        {
            return AclLoginErrors.MissingOneTimeSecret;
        }

        if (!UuidKey.TryParse(secret, out var key, out var reason))
        {
            return AclLoginErrors.OneTimeLookupFailed(reason);
        }

        if (key is not { } known
            || write.Acl.OneTimeTokens.Find(known) is not { } oneTime
            || oneTime.ExpiresAt < write.Now
            || write.Acl.Tokens.Find(UuidKey.Of(oneTime.AccessorID)) is not { } token
            || token.IsExpired(write.Now.ToDateTimeOffset()))
        {
            return AclErrors.PermissionDenied;
        }

        var index = write.NextIndex();
        write.Acl.OneTimeTokens.Remove(known, index);
        return new ExchangedToken(TokenPolicies.WithPresentRoles(store.Current.Acl, token), index);
    });
}

/// <summary>The response to the creation of a one-time token.</summary>
internal sealed record CreatedOneTimeToken(OneTimeToken Token) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("OneTimeToken"u8, Token);
        w.Member("Index"u8, Token.ModifyIndex);
        w.EndObject();
    }
}

/// <summary>The response to the exchange of a one-time token.</summary>
internal sealed record ExchangedToken(ACLToken Token, ulong Index) : IWireForm
{
    public void WriteTo(GoWriter w)
    {
        w.BeginObject();
        w.Member("Token"u8, Token);
        w.Member("Index"u8, Index);
        w.EndObject();
    }
}
