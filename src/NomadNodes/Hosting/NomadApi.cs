using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using NomadNodes.Acl;
using NomadNodes.Agent;
using NomadNodes.Allocations;
using NomadNodes.Deployments;
using NomadNodes.Evaluations;
using NomadNodes.Events;
using NomadNodes.Http;
using NomadNodes.Jobs;
using NomadNodes.Namespaces;
using NomadNodes.NodePools;
using NomadNodes.Nodes;
using NomadNodes.ServiceDiscovery;
using NomadNodes.Variables;

namespace NomadNodes.Hosting;

/// <summary>Maps all endpoints of Nomad's API.</summary>
internal static class NomadApi
{
    public static void MapNomad(this IEndpointRouteBuilder app, ClusterServices cluster, RequestCounters counters)
    {
        new NodeEndpoints(cluster.Nodes.Reads, cluster.Nodes.Writes).Map(Subject("Nodes"));
        new NodePoolEndpoints(cluster.NodePools, cluster.NodePoolWrites).Map(Subject("Node pools"));
        new JobEndpoints(cluster.Jobs.Reads, cluster.Jobs.Statuses).Map(Subject("Jobs"));
        new JobRegistrationEndpoints(cluster.Jobs.Writes, cluster.Jobs.Plans, cluster.Region.Own, counters).Map(Subject("Jobs"));
        new JobActionEndpoints(cluster.Jobs.Actions).Map(Subject("Jobs"));
        new JobVersionEndpoints(cluster.Jobs.Reads, cluster.Jobs.VersionTags, cluster.Jobs.Reverts).Map(Subject("Jobs"));
        new JobLaunchEndpoints(cluster.Jobs.Dispatches, cluster.Jobs.PeriodicLaunches).Map(Subject("Jobs"));
        new ScalingEndpoints(cluster.Jobs.ScalingReads, cluster.Jobs.Scaling).Map(Subject("Scaling"));
        new ServiceEndpoints(cluster.Services).Map(Subject("Services"));
        new AllocationEndpoints(cluster.Allocations.Reads, cluster.Allocations.Stops).Map(Subject("Allocations"));
        new EvaluationEndpoints(cluster.Evaluations, cluster.Allocations.Reads, cluster.EvaluationDeletes).Map(Subject("Evaluations"));
        new DeploymentEndpoints(cluster.Deployments.Reads, cluster.Deployments.Health, cluster.Deployments.Actions)
            .Map(Subject("Deployments"));
        new AclTokenEndpoints(cluster.Acls).Map(Subject("ACL tokens"));
        new AclPolicyEndpoints(cluster.Acls.Reads, cluster.Acls.PolicyWrites).Map(Subject("ACL policies"));
        new AclRoleEndpoints(cluster.Acls.Reads, cluster.Acls.RoleWrites).Map(Subject("ACL roles"));
        new AclAuthMethodEndpoints(cluster.Acls.Reads, cluster.Acls.AuthMethodWrites).Map(Subject("ACL auth methods"));
        new AclBindingRuleEndpoints(cluster.Acls.Reads, cluster.Acls.BindingRuleWrites).Map(Subject("ACL binding rules"));
        new NamespaceEndpoints(cluster.Namespaces, cluster.NamespaceWrites).Map(Subject("Namespaces"));
        new VariableEndpoints(cluster.Variables, cluster.VariableWrites).Map(Subject("Variables"));
        new StatusEndpoints(cluster.Agent.Self).Map(Subject("Status"));
        new AgentEndpoints(cluster.Agent.Self, cluster.Agent.Schedulers, cluster.Agent.Targets).Map(Subject("Agent"));
        new ProfileEndpoints(cluster.Agent.Self, cluster.Agent.Targets).Map(Subject("Agent"));
        new MonitorEndpoints(app.ServiceProvider.GetRequiredService<LogTap>(), cluster.Agent.Targets, cluster.Ending).Map(Subject("Agent"));
        new OperatorEndpoints(cluster.Agent.Configurations, cluster.Agent.Self).Map(Subject("Operator"));
        new SearchEndpoints(cluster.Agent.Search).Map(Subject("Search"));
        new NodeClientEndpoints(cluster.NodeClients).Map(Subject("Clients"));
        new FileSystemEndpoints(cluster.NodeClients.Finder).Map(Subject("Clients"));
        new EmptyListEndpoints(() => cluster.Store.Current.PluginsIndex).Map(Subject("Empty"));
        new MetricsEndpoints(cluster.Agent.Metrics, counters).Map(Subject("Metrics"));
        new SystemEndpoints(cluster.GarbageRequests, cluster.Store).Map(Subject("System"));
        new KeyEndpoints(cluster.Agent.SigningKey).Map(Subject("Keys"));
        EnterpriseEndpoints.Map(Subject("Enterprise"));
        new UnservedEndpoints(counters).Map(Subject("Unserved"));
        new EventStreamEndpoints(cluster.Events).Map(Subject("Events"));

        EndpointMap Subject(string name) => new(app, cluster.Access, name);
    }
}
