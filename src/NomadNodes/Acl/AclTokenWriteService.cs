using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Acl;

/// <summary>Creates, changes and deletes tokens.</summary>
internal sealed class AclTokenWriteService(StateStore store, Func<Guid> newId)
{
    /// <summary>
    /// Stores a token. Without an accessor ID, a token is created. With the accessor ID of an existing token, that token is changed. With
    /// an accessor ID and a secret, the token is imported.
    /// </summary>
    public Task<Outcome<ACLToken>> UpsertAsync(ACLToken sent) => store.WriteAsync<Outcome<ACLToken>>(write =>
    {
        if (Find(write, sent.AccessorID, out var known) is { } unreadable)
        {
            return unreadable;
        }

        if (known is null && sent.AccessorID.Length > 0 && !IsUpload(sent))
        {
            return AclErrors.CannotFindToken(sent.AccessorID);
        }

        var token = Complete(sent, known, write.Now);
        if (AclTokenRules.Check(token, known) is { } invalid)
        {
            return invalid;
        }

        if (!ResolveRoles(write, token).Succeeded(out var resolved, out var error))
        {
            return error;
        }

        var index = write.NextIndex();
        resolved = resolved with { CreateIndex = known?.CreateIndex ?? index, ModifyIndex = index, Hash = ACLHash.Of(resolved) };
        write.Acl.Tokens.Put(resolved, index);
        write.Events.ACLToken(EventType.ACLTokenUpserted, resolved);
        return resolved;
    });

    public Task<Outcome<ulong>> DeleteAsync(string accessor) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        if (!UuidKey.TryParse(accessor, out var key, out var reason))
        {
            return AclErrors.LookupFailedByWrite(400, reason);
        }

        if (key is not { } known || write.Acl.Tokens.Find(known) is not { } token)
        {
            return AclErrors.MissingOnDelete(accessor);
        }

        var index = write.NextIndex();
        write.Acl.Tokens.Remove(known, index);
        write.Events.ACLToken(EventType.ACLTokenDeleted, token);
        return index;
    });

    private static ApiError? Find(WriteTransaction write, string accessor, out ACLToken? token)
    {
        token = null;
        if (accessor.Length == 0)
        {
            return null;
        }

        if (!UuidKey.TryParse(accessor, out var key, out var reason))
        {
            return AclErrors.LookupFailedByWrite(500, reason);
        }

        token = key is { } known ? write.Acl.Tokens.Find(known) : null;
        return null;
    }

    /// <summary>
    /// Nomad: a token with both UUIDs is stored unchanged, so that clusters can share it. This is not possible for management tokens.
    /// </summary>
    private static bool IsUpload(ACLToken sent) =>
        UuidKey.IsCanonical(sent.AccessorID) && UuidKey.IsCanonical(sent.SecretID) && sent.Type != ACLToken.Management;

    private ACLToken Complete(ACLToken sent, ACLToken? known, Timestamp now)
    {
        if (known is not null)
        {
            return sent with { AccessorID = known.AccessorID, SecretID = known.SecretID, CreateTime = known.CreateTime };
        }

        var isNew = sent.AccessorID.Length == 0;
        var expires = sent.ExpirationTTL != 0 && sent.ExpirationTime.IsZero ? now.AddNanoseconds(sent.ExpirationTTL) : sent.ExpirationTime;
        return sent with
        {
            AccessorID = isNew ? newId().ToString("D") : sent.AccessorID,
            // Nomad: a secret without an accessor ID is ignored.
            SecretID = isNew ? newId().ToString("D") : sent.SecretID,
            CreateTime = now,
            ExpirationTime = expires,
        };
    }

    /// <summary>
    /// Finds the IDs of roles that are specified by name, and removes duplicates. Nomad: a token with roles also has a list of policies,
    /// even if it is empty.
    /// </summary>
    private static Outcome<ACLToken> ResolveRoles(WriteTransaction write, ACLToken token)
    {
        if (token.Roles is not { Count: > 0 })
        {
            return token with { Roles = null };
        }

        var links = new List<ACLTokenRoleLink>();
        foreach (var link in token.Roles)
        {
            var role = link.ID.Length > 0
                ? write.Acl.Roles.Find(new TextKey(link.ID))
                : AclRoleNames.Find(write.Acl.Roles.Rows(), link.Name);
            if (role is null)
            {
                return AclErrors.CannotFindRole(link.ID.Length > 0 ? link.ID : link.Name);
            }

            if (links.TrueForAll(one => one.ID != role.ID))
            {
                links.Add(new ACLTokenRoleLink { ID = role.ID, Name = role.Name });
            }
        }

        return token with { Roles = links, Policies = token.Policies ?? [] };
    }
}
