using System.Text.Json;
using NomadNodes.Allocations;
using NomadNodes.Emulator.Binding;
using NomadNodes.Emulator.Seeding;
using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Clutter;

/// <summary>Stores the jobs of clutter with their allocations, inside a write.</summary>
internal sealed class ClutterJobs(WriteTransaction write, string pool, string region, TimeSpan maxKillTimeout, Func<Guid> newId)
{
    private const string OtherNamespace = "clutter";
    private const string UsualDriver = "docker";
    private const long KillTimeout = 30_000_000_000;

    public List<ClutterJob> Added { get; } = [];

    /// <summary>Gets whether an allocation is work of the test that a drain waits for.</summary>
    public static bool CanMove(Allocation alloc) =>
        !alloc.IsTerminal && !DrainPlanner.StopsLast(alloc.Job) && ClutterMarks.KindOf(alloc.Job) is null;

    public bool Exists(string kind) => kind is ClutterKind.OtherNamespace
        ? Exists(OtherNamespace, IdOf(kind)) || AllJobs().Any(job => job.NodePool == pool && ClutterMarks.KindOf(job) == kind)
        : Exists(Namespace.Default, IdOf(kind));

    /// <summary>Adds the job also without nodes, because it starts on those that join.</summary>
    public void AddSystemJob(List<Node> nodes) =>
        Store(Create(ClutterKind.SystemJob, JobType.System, count: 1, nodes), nodes.Select(node => On(node, AllocClientStatus.Running)));

    public void AddLongBatch(string kind, List<Node> nodes)
    {
        if (nodes.Count > 0)
        {
            var job = Create(kind, JobType.Batch, nodes.Count, nodes, runFor: "87600h", killAfter: "25s");
            Store(job, nodes.Select(node => On(node, AllocClientStatus.Running)));
        }
    }

    public void AddEndedWork(List<Node> nodes)
    {
        if (nodes.Count > 0)
        {
            Store(
                Create(ClutterKind.EndedWork, JobType.Batch, 2 * nodes.Count, nodes, runFor: "1s"),
                nodes.SelectMany(node => new[] { On(node, AllocClientStatus.Complete), On(node, AllocClientStatus.Failed) }));
        }
    }

    /// <summary>Adds a system job, which holds up no drain. Its allocations differ in size, because the nodes do.</summary>
    public void AddFullDisk(List<Node> nodes, Func<Node, long> spaceOn)
    {
        if (nodes.Count > 0)
        {
            var job = Create(ClutterKind.FullDisk, JobType.System, count: 1, nodes);
            Store(job, nodes.Select(node => Occupying(node, WithDisk(job.TaskGroups![0], spaceOn(node)))));
        }
    }

    /// <summary>Adds a service in another namespace. It has the ID of a job of the test, if there is one.</summary>
    public void AddOtherNamespace(List<Node> nodes)
    {
        if (nodes.Count == 0)
        {
            return;
        }

        if (write.Namespaces.Find(new TextKey(OtherNamespace)) is null)
        {
            var index = write.NextIndex();
            write.Namespaces.Put(new Namespace { Name = OtherNamespace, CreateIndex = index, ModifyIndex = index }.WithHash(), index);
        }

        var namesake = AllJobs()
            .Where(job => ClutterMarks.KindOf(job) is null && job.ParentID.Length == 0 && !Exists(OtherNamespace, job.ID))
            .MinBy(job => (job.NodePool != pool, job.Stop, job.CreateIndex));
        var service = Create(ClutterKind.OtherNamespace, JobType.Service, nodes.Count, nodes);
        var id = namesake?.ID ?? service.ID;
        // A drain moves an allocation only if the health of the others is known.
        var health = new AllocDeploymentStatus { Healthy = true };
        Store(
            service with { Namespace = OtherNamespace, ID = id, Name = id },
            nodes.Select(node => On(node, AllocClientStatus.Running) with { DeploymentStatus = health }));
    }

    /// <summary>Adds a batch job, because the garbage collection keeps its allocation longest, and it needs no replacement.</summary>
    /// <param name="living">The nodes whose driver the job uses.</param>
    public void AddLostWork(Node node, List<Node> living)
    {
        var lost = On(node, AllocClientStatus.Lost) with
        {
            DesiredStatus = AllocDesiredStatus.Stop,
            DesiredDescription = Descriptions.AllocLost,
        };
        Store(Create(ClutterKind.PurgedNode, JobType.Batch, count: 1, living, runFor: "1s"), [lost]);
    }

    private static Allocation On(Node node, string status) => new() { NodeID = node.ID, ClientStatus = status };

    private static TaskGroup WithDisk(TaskGroup group, long size) =>
        group with { EphemeralDisk = group.EphemeralDisk! with { SizeMB = size } };

    private static string DriverOf(List<Node> nodes) =>
        nodes.SelectMany(Drivers.On).Contains(UsualDriver) ? UsualDriver : nodes.SelectMany(Drivers.On).FirstOrDefault(UsualDriver);

    private Allocation Occupying(Node node, TaskGroup group)
    {
        var ports = new NodePorts(node, write.AllocsOnNode(UuidKey.Of(node.ID)));
        return new NominalResources(node, ports).AssignTo(On(node, AllocClientStatus.Running), group);
    }

    private IEnumerable<Job> AllJobs() => write.Jobs.Rows().Records();

    private bool Exists(string ns, string id) => write.Jobs.Find(new JobKey(ns, id)) is not null;

    private string IdOf(string kind) => $"clutter-{pool}-{kind}";

    private Job Create(string kind, string type, int count, List<Node> nodes, string? runFor = null, string? killAfter = null)
    {
        var config = new Dictionary<string, string?> { ["image"] = "clutter", ["run_for"] = runFor, ["kill_after"] = killAfter }
            .Where(pair => pair.Value is not null)
            .ToDictionary();
        var task = new { Name = kind, Driver = DriverOf(nodes), Config = config, KillTimeout };
        var sent = new
        {
            ID = IdOf(kind),
            Type = type,
            NodePool = pool,
            Meta = ClutterMarks.MetaOf(kind),
            TaskGroups = new[] { new { Name = kind, Count = count, ReschedulePolicy = new { Attempts = 0 }, Tasks = new[] { task } } },
        };
        var job = DocumentJob.Read(JsonSerializer.SerializeToElement(sent, ControlJson.Options), region, place: "", [])!;

        // The jobs of a test can fill their nodes exactly, so clutter takes none of the room. It has no deployments, either.
        var group = WithDisk(job.TaskGroups![0], size: 0);
        var weightless = group.Tasks![0] with { Resources = Resources.Empty };
        return job with { Update = UpdateStrategy.Empty, TaskGroups = [group with { Tasks = [weightless], Update = null }] };
    }

    private void Store(Job job, IEnumerable<Allocation> allocs)
    {
        write.NextIndex();
        JobRegistration.StoreUnevaluated(write, job);
        new DirectPlacement(write, newId, maxKillTimeout).Place([.. allocs.Select(alloc => new RequestedAllocation(alloc, job))]);
        Added.Add(new ClutterJob(job.ID, job.Namespace, ClutterMarks.KindOf(job)!));
    }
}

internal sealed record ClutterJob(string ID, string Namespace, string Kind);
