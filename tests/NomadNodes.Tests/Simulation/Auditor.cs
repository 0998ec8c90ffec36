using System.Globalization;
using NomadNodes.Model;
using NomadNodes.Scheduling;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Tests.Simulation;

/// <summary>Checks the rules after every commit of a history, and counts the reports of clients.</summary>
internal sealed class Auditor : ISimulationComponent
{
    private readonly Dictionary<JobKey, Dictionary<UuidKey, string>> _statuses = [];
    private Snapshot? _before;

    public string Name => "auditor";

    public List<string> Errors { get; } = [];

    public int Placements { get; private set; }

    /// <summary>Gets the number of placements that have evicted other allocations.</summary>
    public int Preemptions { get; private set; }

    /// <summary>Gets the number of allocations that have become unknown on a disconnected node.</summary>
    public int Disconnections { get; private set; }

    public void OnReplaced(Snapshot snapshot) => _before = snapshot;

    public void OnCommitted(Snapshot snapshot, IReadOnlyList<StateChange> changes)
    {
        if (snapshot.Index <= _before!.Index)
        {
            Errors.Add($"index {snapshot.Index} follows {_before.Index}");
        }

        var changed = changes.IdsIn(StateTable.Allocs).Distinct().ToList();
        foreach (var id in changed)
        {
            LookAt(snapshot, id);
        }

        foreach (var node in changed.Select(id => snapshot.Allocs.Find(id)?.Record.NodeID).OfType<string>().Distinct())
        {
            CheckCapacity(snapshot, UuidKey.Of(node));
        }

        foreach (var job in _statuses.Keys.Where(job => snapshot.Jobs.Find(job) is null).ToList())
        {
            _statuses.Remove(job);
        }

        _before = snapshot;
    }

    public ValueTask<StepResult> StepAsync(SimulationContext context) => new(StepResult.Idle);

    /// <summary>
    /// How many allocations of the job are, or when they were last seen were, of each status. Nomad: the end of an allocation that is
    /// forgotten still counts.
    /// </summary>
    public TaskGroupSummary Count(JobKey job)
    {
        long Of(string status) => _statuses.GetValueOrDefault(job)?.Values.LongCount(one => one == status) ?? 0;
        return new TaskGroupSummary
        {
            Starting = Of(AllocClientStatus.Pending),
            Running = Of(AllocClientStatus.Running),
            Complete = Of(AllocClientStatus.Complete),
            Failed = Of(AllocClientStatus.Failed),
            Lost = Of(AllocClientStatus.Lost),
            Unknown = Of(AllocClientStatus.Unknown),
        };
    }

    private void LookAt(Snapshot snapshot, UuidKey id)
    {
        var before = _before!.Allocs.Find(id)?.Record;
        if (snapshot.Allocs.Find(id)?.Record is not { } alloc)
        {
            // Nomad: summaries keep only what has ended.
            if (before is { IsClientTerminal: false } && _statuses.TryGetValue(new JobKey(before.Namespace, before.JobID), out var known))
            {
                known.Remove(id);
            }

            return;
        }

        if (before is null)
        {
            LookAtPlacement(snapshot, alloc);
        }
        else if (before.IsOverForClient && before.ClientStatus != alloc.ClientStatus)
        {
            Errors.Add($"{id}: {before.ClientStatus} became {alloc.ClientStatus}");
        }
        else if (before.IsServerTerminal && !alloc.IsServerTerminal)
        {
            Errors.Add($"{id} shall run again");
        }

        if (before?.ClientStatus != AllocClientStatus.Unknown
            && alloc.ClientStatus == AllocClientStatus.Unknown
            && snapshot.Nodes.Find(UuidKey.Of(alloc.NodeID))?.Record.Status == NodeStatus.Disconnected)
        {
            Disconnections++;
        }

        var job = new JobKey(alloc.Namespace, alloc.JobID);
        if (!_statuses.TryGetValue(job, out var statuses))
        {
            _statuses.Add(job, statuses = []);
        }

        statuses[id] = alloc.ClientStatus;
    }

    private void LookAtPlacement(Snapshot snapshot, Allocation alloc)
    {
        Placements++;
        Preemptions += alloc.PreemptedAllocations is { Count: > 0 } ? 1 : 0;
        var node = snapshot.Nodes.Find(UuidKey.Of(alloc.NodeID))?.Record;
        if (node is not { Status: NodeStatus.Ready, DrainStrategy: null, SchedulingEligibility: NodeEligibility.Eligible })
        {
            Errors.Add($"{alloc.ID}: node is {node?.Status} {node?.SchedulingEligibility}");
        }
        else if (alloc.Job!.NodePool != NodePool.All && alloc.Job.NodePool != node.NodePool)
        {
            Errors.Add($"{alloc.ID}: in pool {node.NodePool}");
        }
        else if (alloc.Job.Datacenters![0] is not "*" and var datacenter && datacenter != node.Datacenter)
        {
            Errors.Add($"{alloc.ID}: in datacenter {node.Datacenter}");
        }
        else if (alloc.Job.Constraints is [{ LTarget: "${meta.rack}" } constraint, ..]
            && !IsKept(constraint, snapshot, alloc, node.Meta!["rack"]))
        {
            Errors.Add($"{alloc.ID}: in rack {node.Meta["rack"]}, against {constraint.Operand} {constraint.RTarget}");
        }
    }

    private static bool IsKept(Constraint constraint, Snapshot snapshot, Allocation placed, string rack) =>
        constraint.Operand == Operators.DistinctProperty
            ? snapshot.AllocsOfJob(new JobKey(placed.Namespace, placed.JobID))
                // The same plan can later replace an allocation of an older version, which has other constraints.
                .Where(alloc => alloc.CreateIndex != placed.CreateIndex || alloc.Job!.Version == placed.Job!.Version)
                .Count(alloc => !alloc.IsTerminal && snapshot.Nodes.Find(UuidKey.Of(alloc.NodeID))?.Record.Meta!["rack"] == rack)
                <= int.Parse(constraint.RTarget, CultureInfo.InvariantCulture)
            : rack == constraint.RTarget;

    private void CheckCapacity(Snapshot snapshot, UuidKey id)
    {
        if (snapshot.Nodes.Find(id)?.Record is not { } node)
        {
            return;
        }

        List<Allocation> allocs = [.. snapshot.AllocsOnNode(id).Where(alloc => !alloc.IsClientTerminal)];
        CheckCapacity(node, allocs.FindAll(alloc => !alloc.IsServerTerminal));
        // Nomad: an allocation uses its resources until its client reports the end, but a plan that stops or evicts it can use them.
        if (allocs.Exists(alloc => alloc.CreateIndex > _before!.Index))
        {
            var evicted = allocs.Where(alloc => alloc.CreateIndex > _before!.Index).SelectMany(alloc => alloc.PreemptedAllocations ?? []);
            CheckCapacity(node, allocs.FindAll(alloc => !alloc.IsServerTerminal || (WasStopping(alloc) && !evicted.Contains(alloc.ID))));
        }
    }

    private bool WasStopping(Allocation alloc) => _before!.Allocs.Find(UuidKey.Of(alloc.ID)) is { Record.IsServerTerminal: true };

    private void CheckCapacity(Node node, List<Allocation> allocs)
    {
        if (SettledState.OverloadOf(node, allocs) is { } overload)
        {
            Errors.Add(overload);
        }

        // A stopping allocation shares its resources with the one to which an earlier plan has passed them.
        Errors.AddRange(
            from alloc in allocs
            from resource in ExclusiveResourcesOf(alloc)
            group alloc by resource into holders
            where holders.Count() > 1 && holders.Any(alloc => alloc.CreateIndex > _before!.Index)
            select $"{node.ID}: {holders.Key} is held by {string.Join(" and ", holders.Select(alloc => alloc.Name))}");
    }

    private static IEnumerable<string> ExclusiveResourcesOf(Allocation alloc)
    {
        var tasks = alloc.AllocatedResources!.Tasks!.Values;
        return
        [
            .. (alloc.AllocatedResources.Shared.Ports ?? []).Select(port => $"port {port.Value}"),
            .. tasks.SelectMany(task => task.Cpu.ReservedCores ?? []).Select(core => $"core {core}"),
            .. tasks.SelectMany(task => task.Devices ?? []).SelectMany(kind => kind.DeviceIDs!).Select(id => $"device {id}"),
        ];
    }
}
