using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Acl;

/// <summary>Creates, replaces and deletes roles.</summary>
internal sealed class AclRoleWriteService(StateStore store, Func<Guid> newId)
{
    public Task<Outcome<AclUpsert>> UpsertAsync(ACLRole sent) => store.WriteAsync<Outcome<AclUpsert>>(write =>
    {
        if (ErrorFor(write, sent) is { } error)
        {
            return error;
        }

        var known = sent.ID.Length > 0 ? write.Acl.Roles.Find(new TextKey(sent.ID)) : null;
        var index = write.NextIndex();
        var role = sent with
        {
            ID = known?.ID ?? newId().ToString("D"),
            Hash = ACLHash.Of(sent),
            CreateIndex = known?.CreateIndex ?? index,
            ModifyIndex = index,
        };
        if (known is not null && ACLHash.IsSame(ACLHash.Of(known), role.Hash))
        {
            return new AclUpsert(known, index);
        }

        write.Acl.Roles.Put(role, index);
        write.Events.ACLRole(EventType.ACLRoleUpserted, role);
        return new AclUpsert(role, index);
    });

    public Task<Outcome<ulong>> DeleteAsync(string id) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        if (write.Acl.Roles.Find(new TextKey(id)) is not { } role)
        {
            return AclErrors.RoleNotFoundByDelete;
        }

        var index = write.NextIndex();
        write.Acl.Roles.Remove(new TextKey(id), index);
        write.Events.ACLRole(EventType.ACLRoleDeleted, role);
        return index;
    });

    private static ApiError? ErrorFor(WriteTransaction write, ACLRole sent)
    {
        var errors = AclPolicyRules.Validate(sent);
        if (errors.Count > 0)
        {
            return AclErrors.Invalid("role", errors);
        }

        if (sent.ID.Length > 0 && write.Acl.Roles.Find(new TextKey(sent.ID)) is null)
        {
            return AclErrors.CannotFindRole(sent.ID);
        }

        if (AclRoleNames.Find(write.Acl.Roles.Rows(), sent.Name) is { } other && other.ID != sent.ID)
        {
            return AclErrors.RoleExists(sent.Name);
        }

        var missing = (sent.Policies ?? []).FirstOrDefault(policy => write.Acl.Policies.Find(new TextKey(policy.Name)) is null);
        return missing is null ? null : AclErrors.CannotFindPolicy(missing.Name);
    }
}

/// <summary>Finds roles by name. Names are as unique as IDs. There are few roles, so all of them are compared.</summary>
internal static class AclRoleNames
{
    public static ACLRole? Find(SortedTree<TextKey, Row<ACLRole>> roles, string name)
    {
        foreach (var role in roles.Records())
        {
            if (role.Name == name)
            {
                return role;
            }
        }

        return null;
    }
}
