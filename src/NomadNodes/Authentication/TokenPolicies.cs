using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Authentication;

/// <summary>Finds the policies and roles of a token.</summary>
internal static class TokenPolicies
{
    /// <summary>
    /// Gets the names of the token's own policies and of those of its roles, without duplicates. The policies may not exist.
    /// </summary>
    public static IReadOnlySet<string> NamesOf(AclState state, ACLToken token)
    {
        var names = new HashSet<string>(token.Policies ?? [], StringComparer.Ordinal);
        foreach (var link in token.Roles ?? [])
        {
            if (state.Roles.Find(new TextKey(link.ID)) is { } role)
            {
                names.UnionWith((role.Record.Policies ?? []).Select(policy => policy.Name));
            }
        }

        return names;
    }

    /// <summary>Returns the token with the current names of its roles. Nomad: deleted roles are left out.</summary>
    public static ACLToken WithPresentRoles(AclState state, ACLToken token) => token.Roles is null ? token : token with
    {
        Roles =
        [
            .. token.Roles
                .Select(link => state.Roles.Find(new TextKey(link.ID))?.Record)
                .OfType<ACLRole>()
                .Select(role => new ACLTokenRoleLink { ID = role.ID, Name = role.Name }),
        ],
    };

    /// <summary>
    /// Returns the token in the form of lists. Nomad: lists contain the roles as they are stored, without names and including deleted ones.
    /// </summary>
    public static ACLToken AsStored(ACLToken token) => token.Roles is not { } links ? token : token with
    {
        Policies = token.Policies is { Count: > 0 } ? token.Policies : null,
        Roles = [.. links.Select(link => new ACLTokenRoleLink { ID = link.ID })],
    };

    public static bool HasRole(ACLToken token, string id) => (token.Roles ?? []).Any(link => link.ID == id);
}
