using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Acl;

/// <summary>Creates, replaces and deletes auth methods.</summary>
internal sealed class AclAuthMethodWriteService(StateStore store)
{
    public Task<Outcome<AclUpsert>> UpsertAsync(ACLAuthMethod sent) => store.WriteAsync<Outcome<AclUpsert>>(write =>
    {
        var known = write.Acl.AuthMethods.Find(new TextKey(sent.Name));
        var method = Complete(sent, known ?? new ACLAuthMethod { TokenNameFormat = ACLAuthMethod.DefaultTokenNameFormat });
        if (AclAuthMethodRules.Check(method) is { } error)
        {
            return error;
        }

        if (method.Default && OtherDefault(write, method.Name) is { } other)
        {
            return AclLoginErrors.DefaultExists(other.Name);
        }

        var index = write.NextIndex();
        method = method with
        {
            Hash = ACLHash.Of(method),
            CreateTime = known?.CreateTime ?? write.Now,
            ModifyTime = write.Now,
            CreateIndex = known?.CreateIndex ?? index,
            ModifyIndex = index,
        };
        if (known is not null && IsSame(known, method))
        {
            return new AclUpsert(AclAuthMethodSecrets.Redact(known), index);
        }

        write.Acl.AuthMethods.Put(method, index);
        write.Events.ACLAuthMethod(EventType.ACLAuthMethodUpserted, method);
        return new AclUpsert(AclAuthMethodSecrets.Redact(method), index);
    });

    /// <summary>Nomad: deleting a method that does not exist fails, but increases the index.</summary>
    public Task<Outcome<ulong>> DeleteAsync(string name) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        var index = write.NextIndex();
        if (write.Acl.AuthMethods.Find(new TextKey(name)) is not { } method)
        {
            return AclLoginErrors.MethodNotFoundByDelete;
        }

        write.Acl.AuthMethods.Remove(new TextKey(name), index);
        write.Events.ACLAuthMethod(EventType.ACLAuthMethodDeleted, method);
        return index;
    });

    /// <summary>Nomad: an update keeps the members that it leaves out, except Default. A Config replaces the whole stored one.</summary>
    private static ACLAuthMethod Complete(ACLAuthMethod sent, ACLAuthMethod known) => sent with
    {
        Type = sent.Type.Length > 0 ? sent.Type : known.Type,
        TokenLocality = sent.TokenLocality.Length > 0 ? sent.TokenLocality : known.TokenLocality,
        TokenNameFormat = sent.TokenNameFormat.Length > 0 ? sent.TokenNameFormat : known.TokenNameFormat,
        MaxTokenTTL = sent.MaxTokenTTL != 0 ? sent.MaxTokenTTL : known.MaxTokenTTL,
        Config = sent.Config ?? known.Config,
    };

    // The hash does not cover the client assertion.
    private static bool IsSame(ACLAuthMethod known, ACLAuthMethod sent) =>
        ACLHash.IsSame(ACLHash.Of(known), sent.Hash) && Equals(known.Config?.OIDCClientAssertion, sent.Config?.OIDCClientAssertion);

    private static ACLAuthMethod? OtherDefault(WriteTransaction write, string name)
    {
        foreach (var method in write.Acl.AuthMethods.Rows().Records())
        {
            if (method.Default && method.Name != name)
            {
                return method;
            }
        }

        return null;
    }
}
