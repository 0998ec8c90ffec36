using NomadNodes.Jobs;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.State;

namespace NomadNodes.Allocations;

/// <summary>Creates allocations without the scheduler, in one write at one index, and updates their jobs.</summary>
internal sealed class DirectPlacement(WriteTransaction write, Func<Guid> newId, TimeSpan maxKillTimeout)
{
    private readonly JobEffects _effects = new(write);
    private readonly Dictionary<(JobKey Job, string Group, string? NodeId), NameIndex> _names = [];
    private readonly Dictionary<UuidKey, NodePorts> _ports = [];
    private readonly Dictionary<JobKey, string> _evals = [];

    /// <summary>Creates the allocations.</summary>
    /// <param name="requests">Valid requests (<see cref="RequestedAllocationRules"/>).</param>
    public IReadOnlyList<Allocation> Place(IReadOnlyList<RequestedAllocation> requests)
    {
        write.NextIndex();
        // A job can exist if it came with an allocation that another server has exported. It does not change.
        foreach (var job in requests
            .Select(request => request.Job)
            .OfType<Job>()
            .Where(job => write.Jobs.Find(new JobKey(job.Namespace, job.ID)) is null))
        {
            JobRegistration.StoreUnevaluated(write, job);
        }

        List<Allocation> placed = [.. requests.Select(Place)];
        _effects.Store(EventType.PlanResult);
        return placed;
    }

    private Allocation Place(RequestedAllocation request)
    {
        var current = write.Jobs.Find(request.Key) ?? throw new InvalidOperationException($"There is no job '{request.Key.ID}'.");
        var job = request.VersionOf(current);
        var group = request.GroupOf(job) ?? throw new InvalidOperationException($"'{job.ID}' has no such group.");
        // A seed can have work that has ended on a node that is gone.
        var node = write.Nodes.Find(UuidKey.Of(request.Given.NodeID))
            ?? new Node { ID = request.Given.NodeID, Name = request.Given.NodeName };
        var alloc = WithResources(Completed(request.Given, job, group, node), group, node);
        alloc = request.Given.TaskStates is null ? Reported(alloc) : alloc;
        alloc = job.Type is JobType.Batch or JobType.Sysbatch && !alloc.IsClientTerminal ? StartedNow(alloc) : alloc;
        write.Allocs.Put(alloc, write.Index);
        write.Events.Allocation(EventType.PlanResult, alloc);
        _effects.Placed(alloc);
        if (alloc.ClientStatus == AllocClientStatus.Running)
        {
            ServiceRegistrations.Put(write, alloc, node);
        }

        return alloc;
    }

    private Allocation Completed(Allocation given, Job job, TaskGroup group, Node node)
    {
        var key = new JobKey(job.Namespace, job.ID);
        var now = write.Now.ToUnixNanoseconds();
        return given with
        {
            ID = Or(given.ID, () => newId().ToString()),
            Namespace = job.Namespace,
            JobID = job.ID,
            Job = job,
            TaskGroup = group.Name,
            NodeName = node.Name,
            Name = Or(given.Name, () => NameOf(key, job, group, node)),
            EvalID = EvalOf(key, job, given.EvalID),
            Metrics = given.Metrics ?? MetricsOf(node),
            DesiredStatus = Or(given.DesiredStatus, () => AllocDesiredStatus.Run),
            ClientStatus = Or(given.ClientStatus, () => AllocClientStatus.Pending),
            DeploymentStatus = given.DeploymentStatus is { } health ? health with { ModifyIndex = write.Index } : null,
            NetworkStatus = given.NetworkStatus ?? (given.ClientStatus == AllocClientStatus.Running ? AllocNetworkStatus.OfHost : null),
            SigningKeyID = write.Identity.SigningKeyId,
            CreateIndex = write.Index,
            ModifyIndex = write.Index,
            AllocModifyIndex = write.Index,
            CreateTime = given.CreateTime > 0 ? given.CreateTime : now,
            ModifyTime = given.ModifyTime > 0 ? given.ModifyTime : now,
        };
    }

    private static string Or(string given, Func<string> make) => given.Length > 0 ? given : make();

    /// <summary>Nomad: the indexes of a system or sysbatch job begin with 0 on each node.</summary>
    private string NameOf(JobKey key, Job job, TaskGroup group, Node node) => job.Type switch
    {
        JobType.Sysbatch when group.Count > 1 => NamesOf(key, group.Name, node.ID).TakeFree(),
        JobType.System or JobType.Sysbatch => NameIndex.Name(job.ID, group.Name, 0),
        _ => NamesOf(key, group.Name, nodeId: null).TakeFree(),
    };

    private NameIndex NamesOf(JobKey job, string group, string? nodeId)
    {
        if (_names.TryGetValue((job, group, nodeId), out var known))
        {
            return known;
        }

        var names = new NameIndex(job.ID, group);
        IEnumerable<Allocation> allocs = nodeId is null ? write.AllocsOfJob(job) : write.AllocsOnNode(UuidKey.Of(nodeId));
        foreach (var alloc in allocs)
        {
            if (new JobKey(alloc.Namespace, alloc.JobID) == job && alloc.TaskGroup == group && !alloc.IsTerminal)
            {
                names.Use(alloc.Name);
            }
        }

        return _names[(job, group, nodeId)] = names;
    }

    /// <summary>
    /// Every allocation needs a completed evaluation. If the request names none, the allocations of a job share a generated one.
    /// </summary>
    private string EvalOf(JobKey key, Job job, string given)
    {
        if (given.Length == 0 && _evals.TryGetValue(key, out var known))
        {
            return known;
        }

        var id = Or(given, () => _evals[key] = newId().ToString());
        if (write.Evals.Find(UuidKey.Of(id)) is not null)
        {
            return id;
        }

        var eval = NewEvaluation.Of(id, job, EvalTrigger.JobRegister, write.Index, write.Now) with
        {
            Status = EvalStatus.Complete,
            JobModifyIndex = job.JobModifyIndex,
            QueuedAllocations = (job.TaskGroups ?? []).ToDictionary(group => group.Name, _ => 0L, StringComparer.Ordinal),
        };
        write.Evals.Put(eval, write.Index);
        write.Events.Evaluation(EventType.PlanResult, eval);
        return id;
    }

    private static AllocMetric MetricsOf(Node node) => new()
    {
        NodesEvaluated = 1,
        NodesInPool = 1,
        NodePool = node.NodePool,
        NodesAvailable = new Dictionary<string, long> { [node.Datacenter] = 1 },
    };

    private Allocation WithResources(Allocation alloc, TaskGroup group, Node node)
    {
        if (alloc.AllocatedResources is { } allocated)
        {
            return SavedResources.Complete(alloc, allocated);
        }

        var key = UuidKey.Of(node.ID);
        if (!_ports.TryGetValue(key, out var ports))
        {
            _ports.Add(key, ports = new NodePorts(node, write.AllocsOnNode(key)));
        }

        return new NominalResources(node, ports).AssignTo(alloc, group);
    }

    /// <summary>Adds what the client would have reported.</summary>
    private Allocation Reported(Allocation alloc) => alloc with
    {
        TaskStates = StatesOf(alloc),
        ClientDescription = alloc.ClientDescription.Length > 0 ? alloc.ClientDescription : ClientTasks.DescriptionOf(alloc.ClientStatus),
        DeploymentStatus = alloc.DeploymentStatus is { Healthy: not null, Timestamp.IsZero: true } health
            ? health with { Timestamp = Timestamp.FromUnixNanoseconds(alloc.CreateTime) }
            : alloc.DeploymentStatus,
    };

    /// <summary>Tasks that end by themselves count their time from their start. With a saved start, they would end at once.</summary>
    private Allocation StartedNow(Allocation alloc) => alloc with
    {
        // The same holds for max_run_duration, which counts from the creation.
        CreateTime = alloc.Group?.MaxRunDuration > 0 ? write.Now.ToUnixNanoseconds() : alloc.CreateTime,
        ModifyTime = alloc.Group?.MaxRunDuration > 0 ? write.Now.ToUnixNanoseconds() : alloc.ModifyTime,
        TaskStates = (alloc.TaskStates is { Count: 0 } ? StatesOf(alloc) : alloc.TaskStates)?.ToDictionary(
            task => task.Key,
            task => task.Value.State == ClientTasks.Running ? task.Value with { StartedAt = write.Now } : task.Value,
            StringComparer.Ordinal),
    };

    private IReadOnlyDictionary<string, TaskState>? StatesOf(Allocation alloc)
    {
        if (alloc.ClientStatus == AllocClientStatus.Pending)
        {
            return null;
        }

        var started = alloc with { TaskStates = ClientTasks.Started(alloc, Timestamp.FromUnixNanoseconds(alloc.CreateTime)) };
        var end = Timestamp.FromUnixNanoseconds(alloc.ModifyTime);
        return alloc.ClientStatus switch
        {
            AllocClientStatus.Complete => ClientTasks.Ended(started, end, exitCode: 0, maxKillTimeout),
            AllocClientStatus.Failed => ClientTasks.Ended(started, end, exitCode: 1, maxKillTimeout),
            _ => started.TaskStates,
        };
    }
}
