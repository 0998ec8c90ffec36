using NomadNodes.Errors;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Acl;

/// <summary>Creates, replaces and deletes policies.</summary>
internal sealed class AclPolicyWriteService(StateStore store)
{
    public async Task<Outcome<ulong>> UpsertAsync(ACLPolicy sent)
    {
        // The validation does not depend on the state and can take long, so it does not run inside the write.
        if (AclPolicyRules.CheckSent(sent) is { } error)
        {
            return error;
        }

        return await store.WriteAsync(write =>
        {
            var index = write.NextIndex();
            var known = write.Acl.Policies.Find(new TextKey(sent.Name));
            var policy = sent with { Hash = ACLHash.Of(sent), CreateIndex = known?.CreateIndex ?? index, ModifyIndex = index };
            write.Acl.Policies.Put(policy, index);
            write.Events.ACLPolicy(EventType.ACLPolicyUpserted, policy);
            return index;
        });
    }

    /// <summary>Nomad: deleting a policy that does not exist is a normal write.</summary>
    public Task<ulong> DeleteAsync(string name) => store.WriteAsync(write =>
    {
        var index = write.NextIndex();
        var known = write.Acl.Policies.Find(new TextKey(name));
        write.Acl.Policies.Remove(new TextKey(name), index);
        if (known is not null)
        {
            write.Events.ACLPolicy(EventType.ACLPolicyDeleted, known);
        }

        return index;
    });
}
