using NomadNodes.Model;

namespace NomadNodes.State;

/// <summary>The ACL tables of a snapshot.</summary>
internal sealed record AclState
{
    /// <summary>The name under which storage saves <see cref="BootstrapIndex"/>, among the indexes of the tables.</summary>
    public const string BootstrapName = "acl_bootstrap";

    public required Table<TextKey, ACLPolicy> Policies { get; init; }

    public required Table<UuidKey, ACLToken> Tokens { get; init; }

    public required Table<TextKey, ACLRole> Roles { get; init; }

    public required Table<TextKey, ACLAuthMethod> AuthMethods { get; init; }

    public required Table<TextKey, ACLBindingRule> BindingRules { get; init; }

    /// <summary>Gets the one-time tokens by secret.</summary>
    public required Table<UuidKey, OneTimeToken> OneTimeTokens { get; init; }

    /// <summary>Gets the index of tokens by secret.</summary>
    public required SecretIndex Secrets { get; init; }

    /// <summary>Gets the index of the latest bootstrap, or 0 if there was none.</summary>
    public required ulong BootstrapIndex { get; init; }

    /// <param name="tables">
    /// Of the snapshot. Only those that are here are kept: permissions that were compiled from them can outlive the snapshot.
    /// </param>
    /// <param name="bootstrapIndex">As it is kept.</param>
    /// <param name="secrets">Null: made from the tokens.</param>
    public static AclState Of(TableSet tables, ulong bootstrapIndex = 0, SecretIndex? secrets = null) => new()
    {
        Policies = tables.Of(Schemas.AclPolicies),
        Tokens = tables.Of(Schemas.AclTokens),
        Roles = tables.Of(Schemas.AclRoles),
        AuthMethods = tables.Of(Schemas.AclAuthMethods),
        BindingRules = tables.Of(Schemas.AclBindingRules),
        OneTimeTokens = tables.Of(Schemas.AclOneTimeTokens),
        Secrets = secrets ?? SecretIndex.Of(tables.Of(Schemas.AclTokens)),
        BootstrapIndex = bootstrapIndex,
    };
}
