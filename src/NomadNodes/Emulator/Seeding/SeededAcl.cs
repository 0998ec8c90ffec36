using NomadNodes.Acl;
using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.Seeding;

/// <summary>
/// Stores the policies, roles and tokens of a seed, each at a separate index. Required values that are missing are generated.
/// </summary>
internal static class SeededAcl
{
    public static void Put(WriteTransaction write, StateAcl acl, Func<Guid> newId)
    {
        foreach (var policy in acl.Policies ?? [])
        {
            Put(write, policy);
        }

        foreach (var role in acl.Roles ?? [])
        {
            Put(write, role, newId);
        }

        foreach (var method in acl.AuthMethods ?? [])
        {
            Put(write, method);
        }

        foreach (var rule in acl.BindingRules ?? [])
        {
            Put(write, rule, newId);
        }

        foreach (var token in acl.Tokens ?? [])
        {
            Put(write, token, newId);
        }
    }

    private static void Put(WriteTransaction write, ACLPolicy policy)
    {
        var index = write.NextIndex();
        write.Acl.Policies.Put(policy with { Hash = ACLHash.Of(policy), CreateIndex = index, ModifyIndex = index }, index);
    }

    private static void Put(WriteTransaction write, ACLRole role, Func<Guid> newId)
    {
        var index = write.NextIndex();
        write.Acl.Roles.Put(
            role with { ID = IdOf(role.ID, newId), Hash = ACLHash.Of(role), CreateIndex = index, ModifyIndex = index },
            index);
    }

    private static void Put(WriteTransaction write, ACLAuthMethod method)
    {
        var index = write.NextIndex();
        var named = method.TokenNameFormat.Length > 0 ? method : method with { TokenNameFormat = ACLAuthMethod.DefaultTokenNameFormat };
        write.Acl.AuthMethods.Put(
            named with
            {
                Hash = ACLHash.Of(named),
                CreateTime = write.Now,
                ModifyTime = write.Now,
                CreateIndex = index,
                ModifyIndex = index,
            },
            index);
    }

    private static void Put(WriteTransaction write, ACLBindingRule rule, Func<Guid> newId)
    {
        var index = write.NextIndex();
        var whole = rule with
        {
            ID = IdOf(rule.ID, newId),
            CreateTime = write.Now,
            ModifyTime = write.Now,
            CreateIndex = index,
            ModifyIndex = index,
        };
        write.Acl.BindingRules.Put(whole with { Hash = ACLHash.Of(whole) }, index);
    }

    /// <summary>Stores a token. A management token implies that the ACLs were bootstrapped.</summary>
    private static void Put(WriteTransaction write, ACLToken token, Func<Guid> newId)
    {
        var index = write.NextIndex();
        var whole = token with
        {
            AccessorID = IdOf(token.AccessorID, newId),
            SecretID = IdOf(token.SecretID, newId),
            Policies = token.Roles is { Count: > 0 } ? token.Policies ?? [] : token.Policies,
            Roles = RolesOf(write, token),
            CreateTime = token.CreateTime.IsZero ? write.Now : token.CreateTime,
            CreateIndex = index,
            ModifyIndex = index,
        };
        if (whole.ExpirationTime.IsZero && whole.ExpirationTTL != 0)
        {
            whole = whole with { ExpirationTime = whole.CreateTime.AddNanoseconds(whole.ExpirationTTL) };
        }

        write.Acl.Tokens.Put(whole with { Hash = ACLHash.Of(whole) }, index);
        if (whole.IsManagement && write.Acl.BootstrapIndex == 0)
        {
            write.Acl.BootstrapIndex = index;
        }
    }

    /// <summary>Gets whether a link refers to the role by ID or name.</summary>
    public static bool IsLinkTo(ACLTokenRoleLink link, ACLRole role) => link.ID.Length > 0 ? link.ID == role.ID : link.Name == role.Name;

    private static IReadOnlyList<ACLTokenRoleLink>? RolesOf(WriteTransaction write, ACLToken token) =>
        token.Roles is not { Count: > 0 } links
            ? null
            : [.. links.Select(link => RoleOf(write, link)).Select(role => new ACLTokenRoleLink { ID = role.ID, Name = role.Name })];

    private static ACLRole RoleOf(WriteTransaction write, ACLTokenRoleLink link)
    {
        var known = link.ID.Length > 0 ? write.Acl.Roles.Find(new TextKey(link.ID)) : AclRoleNames.Find(write.Acl.Roles.Rows(), link.Name);
        return known
            ?? throw new InvalidOperationException(
                $"The role '{link.ID}{link.Name}' of a token does not exist, although the seed was validated.");
    }

    private static string IdOf(string given, Func<Guid> newId) => given.Length > 0 ? given : newId().ToString("D");
}
