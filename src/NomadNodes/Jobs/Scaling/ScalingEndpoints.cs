using NomadNodes.Authentication;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>The endpoints that scale jobs. See https://developer.hashicorp.com/nomad/api-docs/scaling-policies.</summary>
internal sealed class ScalingEndpoints(ScalingReads reads, JobScaling scaling)
{
    // Nomad: the permission to list and to read jobs is as good.
    private const NamespaceCapability Jobs = NamespaceCapability.ListJobs | NamespaceCapability.ReadJob;

    public void Map(EndpointMap map)
    {
        map.Read("/v1/scaling/policies", ListAsync, () => ScalingDocs.List);
        map.Read("/v1/scaling/policy/{id}", FindAsync, () => ScalingDocs.Find);
        map.Read("/v1/job/{id}/scale", StatusAsync, () => ScalingDocs.Status);
        map.Write("/v1/job/{id}/scale", ScaleAsync, () => ScalingDocs.Scale);
    }

    private async ValueTask<Response> ListAsync(ReadRequest request)
    {
        if (!request.Authenticate(out var caller, out var error))
        {
            return error;
        }

        var ns = request.Namespace;
        if (!CanRead(caller.Permissions, ns, NamespaceCapability.ListScalingPolicies))
        {
            // Nomad: a list of all namespaces is open to every caller; without a permission in any, the table is not read.
            return ns == Permission.AllNamespaces ? Response.Read(0, "[]"u8.ToArray()) : AclErrors.PermissionDenied;
        }

        var (job, type) = (request.Query.Get("job"), request.Query.Get("type"));
        return await reads.ListPoliciesAsync(IsWanted, isByJob: ns != Permission.AllNamespaces, request.Options, request.Aborted);

        bool IsWanted(ScalingPolicy policy) =>
            (ns == Permission.AllNamespaces
                ? CanRead(caller.Permissions, policy.Namespace, NamespaceCapability.ListScalingPolicies)
                : policy.Namespace == ns)
            && (job.Length == 0 || policy.JobID == job)
            && (type.Length == 0 || policy.Type == type);
    }

    private async ValueTask<Response> FindAsync(ReadRequest request)
    {
        if (!request.Authenticate(out var caller, out var error))
        {
            return error;
        }

        return CanRead(caller.Permissions, reads.NamespaceOfPolicy(request.Id) ?? request.Namespace, NamespaceCapability.ReadScalingPolicy)
            ? Response.Find(await reads.FindPolicyAsync(request.Id, request.Options, request.Aborted), ScalingErrors.PolicyNotFound)
            : AclErrors.PermissionDenied;
    }

    private async ValueTask<Response> StatusAsync(ReadRequest request) =>
        request.Authorize(
            Permission.OneInNamespace(request.Namespace, NamespaceCapability.ReadJob | NamespaceCapability.ReadJobScaling),
            out var error)
            ? Response.Find(await reads.FindScaleAsync(request.Namespace, request.Id, request.Options, request.Aborted), JobErrors.NotFound)
            : error;

    private async ValueTask<Response> ScaleAsync(WriteRequest request)
    {
        if (!(await request.ReadBodyAsync(JobScaleRequest.Form)).Succeeded(out var body, out var error))
        {
            return error;
        }

        if (body.Target?.GetValueOrDefault("Job") is { Length: > 0 } job && job != request.Id)
        {
            return ScalingErrors.JobMismatch;
        }

        if (body.Target?.GetValueOrDefault("Namespace") is { Length: > 0 } ns && ns != request.Namespace)
        {
            return ScalingErrors.NamespaceMismatch;
        }

        if (!request.Authorize(
            Permission.OneInNamespace(request.Namespace, NamespaceCapability.ScaleJob | NamespaceCapability.SubmitJob),
            out error))
        {
            return error;
        }

        return Response.Written(
            await scaling.ScaleAsync(request.Namespace, request.Id, body, request.Allows(Permission.Management)),
            static response => response.Index);
    }

    private static bool CanRead(Permissions permissions, string ns, NamespaceCapability capability) =>
        permissions.Allow(Permission.Namespace(ns, capability)) || permissions.Allow(Permission.Namespace(ns, Jobs));
}

/// <summary>The endpoints of scaling in the API document.</summary>
internal static class ScalingDocs
{
    private const string Stub = """{"ID": "50591761-f100-c874-77a2-7773d0207f2b", "Enabled": true, "Type": "horizontal", "Target": {"Namespace": "default", "Job": "web", "Group": "g"}, "CreateIndex": 10, "ModifyIndex": 10}""";

    public static readonly EndpointDoc List = new("List scaling policies")
    {
        Description = "The policies of the task groups that have a scaling block.",
        Parameters =
        [
            ParameterDoc.Text("job", "The policies of this job only.", "web"),
            ParameterDoc.Text("type", "The policies of this type only.", "horizontal"),
            CommonDocs.Namespaces,
        ],
        Responses = [ResponseDoc.Read("The policies.", $"[{Stub}]")],
    };

    public static readonly EndpointDoc Find = new("Read a scaling policy")
    {
        Parameters = [ParameterDoc.Path("id", "The policy's ID.", "50591761-f100-c874-77a2-7773d0207f2b")],
        Responses =
        [
            ResponseDoc.Read(
                "The policy.",
                """{"ID": "50591761-f100-c874-77a2-7773d0207f2b", "Type": "horizontal", "Target": {"Namespace": "default", "Job": "web", "Group": "g"}, "Policy": null, "Min": 1, "Max": 5, "Enabled": true, "CreateIndex": 10, "ModifyIndex": 10}"""),
            CommonDocs.Error("The policy does not exist", ScalingErrors.PolicyNotFound) with { Headers = HeaderDoc.ReadMeta },
        ],
    };

    public static readonly EndpointDoc Status = new("Read the scale of a job")
    {
        Description = "The desired and the actual number of allocations of each task group, with its last 20 scaling events.",
        Parameters = [Id, CommonDocs.Namespace],
        Responses =
        [
            ResponseDoc.Read(
                "The scale.",
                """{"JobID": "web", "Namespace": "default", "JobCreateIndex": 10, "JobModifyIndex": 14, "JobStopped": false, "TaskGroups": {"g": {"Desired": 3, "Placed": 3, "Running": 3, "Healthy": 3, "Unhealthy": 0, "Events": null}}}"""),
            CommonDocs.Error("The job does not exist", JobErrors.NotFound) with { Headers = HeaderDoc.ReadMeta },
        ],
    };

    public static readonly EndpointDoc Scale = new("Scale a task group")
    {
        Description = "With Count, the job gets a new version and an evaluation. Without it, only a scaling event is stored, as a note.",
        Parameters = [Id, ParameterDoc.Text("namespace", "The job's namespace.", "default")],
        Body = new(
            "The group and its new count.",
            new Example("""{"Target": {"Group": "g"}, "Count": 3, "Message": "more load"}""", typeof(JobScaleRequest))),
        Responses =
        [
            ResponseDoc.Written(
                "Done.",
                """{"EvalID": "33fc8593-9545-9c17-ef7c-e3cefee5fe03", "EvalCreateIndex": 15, "JobModifyIndex": 14, "Warnings": "", "Index": 16, "LastContact": 0, "KnownLeader": true, "NextToken": ""}"""),
            CommonDocs.Error("The job does not exist", ScalingErrors.NoJob("web")),
            CommonDocs.Error("The body names no group", ScalingErrors.GroupMissing),
            CommonDocs.Error("The job has no such group", ScalingErrors.NoGroup("g")),
            CommonDocs.Error("The count is outside the group's scaling policy", ScalingErrors.AboveMaximum(6, 5)),
            CommonDocs.Error("A deployment of the job is running", ScalingErrors.DeploymentIsActive),
            .. CommonDocs.BodyErrors,
        ],
    };

    private static ParameterDoc Id => ParameterDoc.Path("id", "The ID of the job. It can contain slashes.", "web");
}
