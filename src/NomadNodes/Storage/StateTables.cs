namespace NomadNodes.Storage;

/// <summary>The names of the tables with records.</summary>
internal static class StateTables
{
    internal const string Nodes = "nodes";
    internal const string NodePools = "node_pools";
    internal const string Jobs = "jobs";
    internal const string JobSummaries = "job_summaries";
    internal const string JobHistories = "job_histories";
    internal const string Allocs = "allocs";
    internal const string Evals = "evals";
    internal const string Deployments = "deployments";
    internal const string Namespaces = "namespaces";
    internal const string AclPolicies = "acl_policies";
    internal const string AclTokens = "acl_tokens";
    internal const string AclRoles = "acl_roles";
    internal const string AclAuthMethods = "acl_auth_methods";
    internal const string AclBindingRules = "acl_binding_rules";
    internal const string AclOneTimeTokens = "acl_one_time_tokens";
    internal const string SchedulerConfig = "scheduler_config";
    internal const string AutopilotConfig = "autopilot_config";
    internal const string Variables = "variables";
    internal const string ScalingPolicies = "scaling_policies";
    internal const string ScalingEvents = "scaling_events";
    internal const string Services = "service_registrations";
    internal const string JobSubmissions = "job_submissions";

    /// <summary>Gets all names. Storage cannot use the schemas of State, so SchemasTests checks that both have the same tables.</summary>
    internal static IReadOnlyList<string> All { get; } =
    [
        Nodes, NodePools, Jobs, JobSummaries, JobHistories, Allocs, Evals, Deployments, Namespaces,
        AclPolicies, AclTokens, AclRoles, AclAuthMethods, AclBindingRules, AclOneTimeTokens,
        SchedulerConfig, AutopilotConfig, Variables, ScalingPolicies, ScalingEvents, Services, JobSubmissions,
    ];
}
