using NomadNodes.Model;

namespace NomadNodes.Scheduling;

/// <summary>Creates the allocation for a selected node, with all resources that it uses.</summary>
internal static class AllocationMaker
{
    /// <summary>Evicts the allocations that the selection names first, because the new one can take their ports and devices.</summary>
    internal static Allocation Make(EvaluationRun run, PlacementRequest request, GroupResources resources, Selection selection)
    {
        var (id, node, victims) = (run.Inputs.NewIdText(), selection.Node!, selection.Eviction?.Victims);
        foreach (var victim in victims ?? [])
        {
            run.Evict(victim, id, request.Group.Name);
        }

        var job = request.OldJob ?? run.Job!;
        var configuration = run.ContextOf(request.OldJob).Configuration;
        var offer = ResourceOffer.Make(request.Group, resources, node, run.Inputs.Random, configuration.MemoryOversubscription);
        return new Allocation
        {
            ID = id,
            Namespace = job.Namespace,
            EvalID = run.Eval.ID,
            Name = request.Name,
            NodeID = node.Node.ID,
            NodeName = node.Node.Name,
            JobID = job.ID,
            Job = job,
            TaskGroup = request.Group.Name,
            Resources = offer.Sum(),
            SharedResources = offer.SharedResources,
            TaskResources = offer.TaskResources,
            AllocatedResources = offer.Allocated,
            Metrics = selection.Metrics,
            DesiredStatus = AllocDesiredStatus.Run,
            ClientStatus = AllocClientStatus.Pending,
            PreviousAllocation = request.Previous?.ID ?? "",
            DeploymentID = request.OldJob is null ? run.Deployment?.ID ?? "" : "",
            DeploymentStatus = request.IsCanary ? new AllocDeploymentStatus { Canary = true } : null,
            RescheduleTracker = Tracker(request, run.NowNanoseconds),
            PreemptedAllocations = victims?.Select(victim => victim.ID).ToList(),
            SigningKeyID = run.Inputs.SigningKeyId,
        };
    }

    private static RescheduleTracker? Tracker(PlacementRequest request, long now) =>
        request is { IsReschedule: true, Previous: { } previous }
            ? Rescheduling.Track(previous, request.Group.ReschedulePolicy, now)
            : null;
}
