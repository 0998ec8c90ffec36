using System.Text;
using NomadNodes.Authentication;
using NomadNodes.Errors;
using NomadNodes.Filtering;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Acl;

/// <summary>Creates, replaces and deletes binding rules.</summary>
internal sealed class AclBindingRuleWriteService(StateStore store, Func<Guid> newId)
{
    // The length in bytes of UTF-8.
    private const int LongestDescription = 256;

    public Task<Outcome<AclUpsert>> UpsertAsync(ACLBindingRule sent) => store.WriteAsync<Outcome<AclUpsert>>(write =>
    {
        var known = sent.ID.Length > 0 ? write.Acl.BindingRules.Find(new TextKey(sent.ID)) : null;
        if (CheckSent(write, sent, known) is { } error)
        {
            return error;
        }

        var index = write.NextIndex();
        var rule = sent with
        {
            ID = known?.ID ?? newId().ToString("D"),
            CreateTime = known?.CreateTime ?? write.Now,
            ModifyTime = write.Now,
            CreateIndex = known?.CreateIndex ?? index,
            ModifyIndex = index,
        };
        rule = rule with { Hash = ACLHash.Of(rule) };
        if (known is not null && ACLHash.IsSame(ACLHash.Of(known), rule.Hash))
        {
            return new AclUpsert(known, index);
        }

        write.Acl.BindingRules.Put(rule, index);
        write.Events.ACLBindingRule(EventType.ACLBindingRuleUpserted, rule);
        return new AclUpsert(rule, index);
    });

    /// <summary>Nomad: deleting a rule that does not exist fails, but increases the index.</summary>
    public Task<Outcome<ulong>> DeleteAsync(string id) => store.WriteAsync<Outcome<ulong>>(write =>
    {
        var index = write.NextIndex();
        if (write.Acl.BindingRules.Find(new TextKey(id)) is not { } rule)
        {
            return AclLoginErrors.RuleNotFoundByDelete;
        }

        write.Acl.BindingRules.Remove(new TextKey(id), index);
        write.Events.ACLBindingRule(EventType.ACLBindingRuleDeleted, rule);
        return index;
    });

    public static IEnumerable<string> ErrorsOf(ACLBindingRule rule)
    {
        if (Encoding.UTF8.GetByteCount(rule.Description) > LongestDescription)
        {
            yield return $"description longer than {LongestDescription}";
        }

        if (rule.BindType is ACLBindingRule.ToRole or ACLBindingRule.ToPolicy)
        {
            if (rule.BindName.Length == 0)
            {
                yield return "bind name is missing";
            }
        }
        else if (rule.BindType != ACLBindingRule.ToManagement)
        {
            yield return AclLoginErrors.UnsupportedBindType(rule.BindType);
        }
        else if (rule.BindName.Length > 0)
        {
            yield return "bind name should be empty";
        }
    }

    private static ApiError? CheckSent(WriteTransaction write, ACLBindingRule sent, ACLBindingRule? known)
    {
        var errors = ErrorsOf(sent).ToList();

        // This is no part of ErrorsOf, because seeds and exports can have any selector.
        if (sent.Selector.Length > 0 && !Filter.TryParse(sent.Selector, out _, out var reason))
        {
            errors.Add("selector is invalid: " + reason);
        }

        if (errors.Count > 0)
        {
            return AclErrors.Invalid("binding rule", errors);
        }

        if (sent.ID.Length > 0 && known is null)
        {
            return AclLoginErrors.CannotFindRule(sent.ID);
        }

        return write.Acl.AuthMethods.Find(new TextKey(sent.AuthMethod)) is null ? AclLoginErrors.NoSuchMethod(sent.AuthMethod) : null;
    }
}
