using System.Text;
using NomadNodes.Http;
using NomadNodes.Model;

namespace NomadNodes.Jobs;

/// <summary>Examples for the API document: a job and the objects that the scheduler creates for it.</summary>
internal static class JobExamples
{
    public const string NodeId = "f7476465-4d6e-c0de-26d0-e383c49be941";

    // The demo cluster has this job and this allocation, so requests for them succeed there.
    public const string JobId = "webapp";
    public const string AllocationId = "bc1e3ac1-c27d-b4ec-f72c-2c2678629522";

    public const string EvaluationId = "5456bd7a-9fc0-c0dd-6131-cbee77f57578";
    public const string DeploymentId = "5456bd7a-9fc0-c0dd-6131-cbee77f57579";

    private const string Namespace = "default";
    private const string GroupName = "cache";
    private const long Time = 1_800_000_000_000_000_000;

    private static readonly Job SampleJob = new()
    {
        Region = "global",
        Namespace = Namespace,
        ID = JobId,
        Name = JobId,
        Type = JobType.Service,
        Priority = 50,
        Datacenters = ["dc1"],
        NodePool = "default",
        TaskGroups =
        [
            new TaskGroup
            {
                Name = GroupName,
                Count = 1,
                Tasks = [new JobTask { Name = "redis", Driver = "docker", Resources = new() { CPU = 100, MemoryMB = 64 } }],
            },
        ],
        Status = JobStatus.Running,
        SubmitTime = Time,
        CreateIndex = 10,
        ModifyIndex = 11,
        JobModifyIndex = 10,
    };

    private static readonly JobSummary SampleSummary = new()
    {
        JobID = JobId,
        Namespace = Namespace,
        Summary = new Dictionary<string, TaskGroupSummary> { [GroupName] = new() { Running = 1 } },
        Children = JobChildrenSummary.Empty,
        CreateIndex = 10,
        ModifyIndex = 13,
    };

    private static readonly Allocation SampleAllocation = new()
    {
        ID = AllocationId,
        Namespace = Namespace,
        EvalID = EvaluationId,
        Name = "webapp.cache[0]",
        NodeID = NodeId,
        NodeName = "nomad-4",
        JobID = JobId,
        Job = SampleJob,
        TaskGroup = GroupName,
        DesiredStatus = AllocDesiredStatus.Run,
        ClientStatus = AllocClientStatus.Running,
        DeploymentID = DeploymentId,
        CreateIndex = 11,
        ModifyIndex = 13,
        AllocModifyIndex = 11,
        CreateTime = Time,
        ModifyTime = Time,
    };

    private static readonly Evaluation SampleEvaluation = new()
    {
        ID = EvaluationId,
        Namespace = Namespace,
        Priority = 50,
        Type = JobType.Service,
        TriggeredBy = EvalTrigger.JobRegister,
        JobID = JobId,
        JobModifyIndex = 10,
        Status = EvalStatus.Complete,
        QueuedAllocations = new Dictionary<string, long> { [GroupName] = 0 },
        SnapshotIndex = 10,
        CreateIndex = 10,
        ModifyIndex = 12,
        CreateTime = Time,
        ModifyTime = Time,
    };

    private static readonly Deployment SampleDeployment = new()
    {
        ID = DeploymentId,
        Namespace = Namespace,
        JobID = JobId,
        JobModifyIndex = 10,
        JobSpecModifyIndex = 10,
        JobCreateIndex = 10,
        TaskGroups = new Dictionary<string, DeploymentState> { [GroupName] = new() { DesiredTotal = 1, PlacedAllocs = 1 } },
        Status = "running",
        StatusDescription = "Deployment is running",
        EvalPriority = 50,
        CreateIndex = 11,
        ModifyIndex = 11,
        CreateTime = Time,
        ModifyTime = Time,
    };

    public static Example Job { get; } = Text(SampleJob);

    public static Example Summary { get; } = Text(SampleSummary);

    public static Example Allocation { get; } = Text(SampleAllocation);

    public static Example Evaluation { get; } = Text(SampleEvaluation);

    public static Example Deployment { get; } = Text(SampleDeployment);

    public static Example JobList { get; } =
        Text(static w => JobListStub.Write(w, SampleJob, SampleSummary, withMeta: true), typeof(JobListStub), "JobListStub").AsList();

    public static Example AllocationList { get; } =
        Text(
            static w => AllocListStub.Write(w, SampleAllocation, AllocListFields.Resources | AllocListFields.TaskStates),
            typeof(AllocListStub),
            "AllocationListStub").AsList();

    public static Example RegisterResponse { get; } =
        Text(new JobRegisterResponse("6def11bb-dc42-fe67-cd72-bb0134f0ee8d", 42, 42, "", 42));

    public static Example DeregisterResponse { get; } =
        Text(new JobDeregisterResponse("6def11bb-dc42-fe67-cd72-bb0134f0ee8d", 42, 42, 42));

    private static Example Text(IWireForm record) => Text(record.WriteTo, record.GetType());

    private static Example Text(Action<GoWriter> write, Type type, string? name = null) =>
        new(Encoding.UTF8.GetString(WireBytes.Of(write, static (w, write) => write(w))), type, name);
}
