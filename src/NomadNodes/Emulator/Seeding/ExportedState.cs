using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Emulator.Seeding;

/// <summary>
/// Converts between snapshots and exported states. It names each table, because the released format has no uniform place for rows and
/// indexes: they can be nested, derived or left out. SchemasTests checks that the document has every table.
/// </summary>
internal static class ExportedState
{
    /// <summary>Exports a snapshot.</summary>
    /// <param name="snapshot">The state.</param>
    /// <param name="withSecrets">Whether to include the secrets of nodes and tokens.</param>
    public static StateDocument ToDocument(Snapshot snapshot, bool withSecrets)
    {
        var document = ToDocument(snapshot);
        return withSecrets ? document : ExportedStateSecrets.Without(document);
    }

    private static StateDocument ToDocument(Snapshot snapshot) => new()
    {
        Index = snapshot.Index,
        Identity = new() { ServerID = snapshot.Identity.ServerId, SigningKeyID = snapshot.Identity.SigningKeyId },
        TableIndexes = new()
        {
            Nodes = snapshot.Nodes.Index,
            NodePools = snapshot.NodePools.Index,
            Allocs = snapshot.Allocs.Index,
            Jobs = snapshot.Jobs.Index,
            JobSummaries = snapshot.JobSummaries.Index,
            Evals = snapshot.Evals.Index,
            Deployments = snapshot.Deployments.Index,
            Namespaces = snapshot.Namespaces.Index,
            Variables = snapshot.Variables.Index == 0 ? null : snapshot.Variables.Index,
            ScalingPolicies = snapshot.ScalingPolicies.Index == 0 ? null : snapshot.ScalingPolicies.Index,
            Services = snapshot.Services.Index == 0 ? null : snapshot.Services.Index,
            Plugins = snapshot.PluginsIndex == 0 ? null : snapshot.PluginsIndex,
        },
        NodePools = Tables.RecordsOf(snapshot.NodePools),
        Nodes = Tables.RecordsOf(snapshot.Nodes),
        Jobs = Tables.RecordsOf(snapshot.Jobs),
        JobSummaries = Tables.RecordsOf(snapshot.JobSummaries),
        JobHistories = RecordsOrNull(snapshot.JobHistories),
        JobSubmissions = RecordsOrNull(snapshot.JobSubmissions),
        ScalingPolicies = RecordsOrNull(snapshot.ScalingPolicies),
        ScalingEvents = RecordsOrNull(snapshot.ScalingEvents),
        Services = RecordsOrNull(snapshot.Services),
        Allocs = Tables.RecordsOf(snapshot.Allocs),
        Evals = Tables.RecordsOf(snapshot.Evals),
        Deployments = Tables.RecordsOf(snapshot.Deployments),
        Namespaces = Tables.RecordsOf(snapshot.Namespaces),
        SchedulerConfiguration = snapshot.Scheduling,
        AutopilotConfiguration = Tables.RecordsOf(snapshot.AutopilotConfig)[0],
        Variables = snapshot.Variables.Index == 0 ? null : Tables.RecordsOf(snapshot.Variables),
        ACL = ToDocument(snapshot.Acl),
    };

    /// <summary>Creates a snapshot.</summary>
    /// <param name="document">The exported state, which must be valid (<see cref="ExportedStateValidation"/>).</param>
    public static Snapshot ToSnapshot(StateDocument document)
    {
        var indexes = document.TableIndexes!;
        var shared = new SharedJobs();
        var tables = FreshState.Tables
            .With(Schemas.Nodes, document.Nodes, indexes.Nodes)
            .With(Schemas.NodePools, document.NodePools, indexes.NodePools)
            .With(Schemas.Jobs, [.. (document.Jobs ?? []).Select(shared.Add)], indexes.Jobs)
            .With(Schemas.JobSummaries, document.JobSummaries, indexes.JobSummaries)
            .With(Schemas.JobHistories, document.JobHistories, LastIndex(document.JobHistories, one => one.ModifyIndex))
            .With(Schemas.JobSubmissions, document.JobSubmissions, LastIndex(document.JobSubmissions, one => one.ModifyIndex))
            .With(Schemas.ScalingPolicies, document.ScalingPolicies, indexes.ScalingPolicies)
            .With(Schemas.ScalingEvents, document.ScalingEvents, LastIndex(document.ScalingEvents, one => one.ModifyIndex))
            .With(Schemas.Services, document.Services, indexes.Services)
            .With(Schemas.Allocs, [.. (document.Allocs ?? []).Select(shared.Share)], indexes.Allocs)
            .With(Schemas.Evals, document.Evals, indexes.Evals)
            .With(Schemas.Deployments, document.Deployments, indexes.Deployments)
            .With(Schemas.Variables, document.Variables, indexes.Variables);
        if (document.Namespaces is { } namespaces)
        {
            tables = tables.With(Schemas.Namespaces, namespaces, indexes.Namespaces);
        }

        if (document.SchedulerConfiguration is { } scheduler)
        {
            tables = tables.With(Schemas.SchedulerConfig, [scheduler], scheduler.ModifyIndex);
        }

        if (document.AutopilotConfiguration is { } autopilot)
        {
            tables = tables.With(Schemas.AutopilotConfig, [autopilot], autopilot.ModifyIndex);
        }

        if (document.ACL is { } acl)
        {
            tables = WithAcl(tables, acl);
        }

        return new()
        {
            Index = document.Index!.Value,
            Identity = new ClusterIdentity(document.Identity!.ServerID, document.Identity.SigningKeyID),
            Tables = tables,
            PluginsIndex = indexes.Plugins ?? 0,
            Acl = AclState.Of(tables, document.ACL?.BootstrapIndex ?? 0),
        };
    }

    private static ulong LastIndex<T>(IReadOnlyList<T>? records, Func<T, ulong> indexOf) =>
        (records ?? []).Select(indexOf).DefaultIfEmpty().Max();

    private static IReadOnlyList<T>? RecordsOrNull<TKey, T>(Table<TKey, T> table)
        where TKey : struct, IComparable<TKey>
        where T : class => table.Count > 0 ? Tables.RecordsOf(table) : null;

    /// <summary>One-time tokens are left out, because they are secrets that are valid only for minutes.</summary>
    private static StateAcl? ToDocument(AclState acl)
    {
        if (acl.Policies.Index + acl.Tokens.Index + acl.Roles.Index + acl.AuthMethods.Index == 0)
        {
            return null;
        }

        return new()
        {
            BootstrapIndex = acl.BootstrapIndex,
            PoliciesIndex = acl.Policies.Index,
            TokensIndex = acl.Tokens.Index,
            RolesIndex = acl.Roles.Index,
            Policies = Tables.RecordsOf(acl.Policies),
            Tokens = Tables.RecordsOf(acl.Tokens),
            Roles = Tables.RecordsOf(acl.Roles),
            AuthMethodsIndex = acl.AuthMethods.Index,
            BindingRulesIndex = acl.BindingRules.Index,
            AuthMethods = acl.AuthMethods.Index == 0 ? null : Tables.RecordsOf(acl.AuthMethods),
            BindingRules = acl.BindingRules.Index == 0 ? null : Tables.RecordsOf(acl.BindingRules),
        };
    }

    private static TableSet WithAcl(TableSet tables, StateAcl acl) => tables
        .With(Schemas.AclPolicies, acl.Policies, acl.PoliciesIndex)
        .With(Schemas.AclTokens, acl.Tokens, acl.TokensIndex)
        .With(Schemas.AclRoles, acl.Roles, acl.RolesIndex)
        .With(Schemas.AclAuthMethods, acl.AuthMethods, acl.AuthMethodsIndex)
        .With(Schemas.AclBindingRules, acl.BindingRules, acl.BindingRulesIndex);
}
