using NomadNodes.Http;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>The API document of the endpoints that read jobs.</summary>
internal static class JobDocs
{
    public static readonly EndpointDoc List = new("List jobs")
    {
        Description = "The stubs of jobs with their summaries, ordered by namespace and ID. The token of a page has the form namespace.ID. "
            + "With index, the request waits for a change of a job in the list or of its summary.",
        Parameters =
        [
            ParameterDoc.Text("prefix", "The beginning of the job ID.", "web"),
            Meta, .. CommonDocs.Page, CommonDocs.Namespaces,
        ],
        Responses =
        [
            ResponseDoc.Read("The jobs.", JobExamples.JobList, HeaderDoc.NextToken),
            CommonDocs.Error("meta is not a boolean", ListErrors.BadBool("Failed to parse value of \"meta\" (x) as a bool: …")),
            .. CommonDocs.PageErrors,
        ],
    };

    public static readonly EndpointDoc Find = new("Read a job")
    {
        Description = "The latest version of the job.",
        Parameters = [Id, CommonDocs.Namespace],
        Responses = [ResponseDoc.Read("The job.", JobExamples.Job), Missing],
    };

    public static readonly EndpointDoc Summary = new("Read a job's summary")
    {
        Description = "The number of allocations of each group by state.",
        Parameters = [Id, CommonDocs.Namespace],
        Responses = [ResponseDoc.Read("The summary.", JobExamples.Summary), Missing],
    };

    public static readonly EndpointDoc Actions = new("List a job's actions")
    {
        Description = "The actions of all tasks. They cannot be run.",
        Parameters = [Id with { Example = "web" }, CommonDocs.Namespace],
        Responses =
        [
            ResponseDoc.Read(
                "The actions.", """[{"Name": "hi", "Command": "/bin/echo", "Args": ["hi"], "TaskName": "t", "TaskGroupName": "g"}]"""),
            CommonDocs.Error("The job does not exist", JobErrors.Unknown("web")),
        ],
    };

    public static readonly EndpointDoc Allocations = new("List a job's allocations")
    {
        Description = "The stubs of the allocations, ordered by ID. For a job that does not exist, the list is empty. "
            + "With index, the request waits for a change of an allocation of the job.",
        Parameters = [Id, All, CommonDocs.Namespace],
        Responses = [ResponseDoc.Read("The allocations.", JobExamples.AllocationList)],
    };

    public static readonly EndpointDoc Evaluations = new("List a job's evaluations")
    {
        Description = "The whole evaluations, ordered by ID. For a job that does not exist, the list is empty.",
        Parameters = [Id, CommonDocs.Namespace],
        Responses = [ResponseDoc.Read("The evaluations.", JobExamples.Evaluation.AsList())],
    };

    public static readonly EndpointDoc Deployments = new("List a job's deployments")
    {
        Description = "The whole deployments, ordered by ID. For a job that does not exist, the list is empty.",
        Parameters = [Id, All, CommonDocs.Namespace],
        Responses = [ResponseDoc.Read("The deployments.", JobExamples.Deployment.AsList())],
    };

    public static readonly EndpointDoc Deployment = new("Read a job's latest deployment")
    {
        Description = "The response is null if the job has no deployment.",
        Parameters = [Id, CommonDocs.Namespace],
        Responses = [ResponseDoc.Read("The deployment.", JobExamples.Deployment with { CanBeNull = true })],
    };

    public static readonly EndpointDoc Statuses = new("List jobs with their allocations and deployments")
    {
        Description = "The latest change first. The token of a page is the ModifyIndex of its first job. "
            + "With index, the request waits for a change of what the page shows.",
        Parameters =
        [
            ParameterDoc.Switch("include_children", "Show the launches of periodic and parameterized jobs, too.", "true"),
            .. CommonDocs.Page,
            CommonDocs.Namespaces,
        ],
        Responses =
        [
            ResponseDoc.Read(
                "The jobs.",
                new Example("""[{"ID": "web", "Namespace": "default", "Name": "web", "Type": "service", "NodePool": "default", "Datacenters": ["dc1"], "Priority": 50, "Version": 0, "SubmitTime": 1795311890585302414, "ModifyIndex": 14, "Allocs": [{"ID": "554510e5-0b1f-8f3a-9d7c-2f6f1f3f9a01", "Group": "g", "ClientStatus": "running", "NodeID": "f7476465-4d6e-c0de-26d0-e383c49be941", "DeploymentStatus": {"Canary": false, "Healthy": true}, "JobVersion": 0, "FollowupEvalID": "", "HasPausedTask": false}], "GroupCountSum": 1, "ChildStatuses": null, "ParentID": "", "LatestDeployment": null, "Stop": false, "IsPack": false, "Status": "running"}]""")
                {
                    Members = new Dictionary<string, Type> { ["Healthy"] = typeof(bool?) },
                },
                HeaderDoc.NextToken),
            CommonDocs.Error(
                "include_children is not a bool",
                JobErrors.BadStatusesParameter("Failed to parse value of \"include_children\" (x) as a bool: …")),
        ],
    };

    public static readonly EndpointDoc StatusesOfJobs = Statuses with
    {
        Summary = "List certain jobs with their allocations and deployments",
        Body = new(
            "The jobs. Without a body, the list has all jobs.",
            """{"jobs": [{"id": "webapp", "namespace": "default"}], "IncludeChildren": false}""",
            Required: false),
        Responses =
        [
            .. Statuses.Responses,
            CommonDocs.Error("The body names no job", JobErrors.NoJobsInRequest),
            CommonDocs.Error("The body cannot be read", JobErrors.UnreadableStatusesRequest("unexpected EOF")),
        ],
    };

    public static ParameterDoc Meta => ParameterDoc.Switch("meta", "Include the Meta of the jobs.", "true");

    private static ParameterDoc Id => ParameterDoc.Path("id", "The ID of the job. It can contain slashes.", JobExamples.JobId);

    private static ParameterDoc All => ParameterDoc.Switch("all", "Include objects of a purged job that had the same ID.", "true");

    private static ResponseDoc Missing =>
        CommonDocs.Error("The job does not exist", JobErrors.NotFound) with { Headers = HeaderDoc.ReadMeta };
}
