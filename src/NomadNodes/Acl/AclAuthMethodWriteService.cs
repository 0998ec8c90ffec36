using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Acl;

/// <summary>Creates, replaces and deletes auth methods.</summary>
internal sealed class AclAuthMethodWriteService(StateStore store)
{
    public Task<Outcome<ACLAuthMethod>> UpsertAsync(ACLAuthMethod sent) => store.WriteAsync<Outcome<ACLAuthMethod>>(write =>
    {
        if (AclAuthMethodRules.Check(sent) is { } error)
        {
            return error;
        }

        if (sent.Default && OtherDefault(write, sent.Name) is { } other)
        {
            return AclLoginErrors.DefaultExists(other.Name);
        }

        var known = write.Acl.AuthMethods.Find(new TextKey(sent.Name));
        var index = write.NextIndex();
        var method = sent with
        {
            Hash = ACLHash.Of(sent),
            CreateTime = known?.CreateTime ?? write.Now,
            ModifyTime = write.Now,
            CreateIndex = known?.CreateIndex ?? index,
            ModifyIndex = index,
        };
        write.Acl.AuthMethods.Put(method, index);
        write.Events.ACLAuthMethod(EventType.ACLAuthMethodUpserted, method);
        return method;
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
