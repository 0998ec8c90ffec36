using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Evaluations;

/// <summary>Writes the evaluations that changes of nodes have caused as an older version does. All others stay as they are.</summary>
internal sealed class OlderEvaluations(StateStore store) : IElementWriter<Evaluation>
{
    public ReadOnlyMemory<byte> Write(Evaluation record) => ToJson(record);

    public byte[] ToJson(Evaluation eval) => WireBytes.Of(eval.TriggeredBy == EvalTrigger.NodeUpdate ? WithoutPlanDetails(eval) : eval);

    // Nomad: system jobs have no deployments, and a stopped one has no groups that could be queued.
    private Evaluation WithoutPlanDetails(Evaluation eval) => eval.Type is JobType.System or JobType.Sysbatch
        ? eval with { PlanAnnotations = null, DeploymentID = "", QueuedAllocations = WasStopped(eval) ? null : eval.QueuedAllocations }
        : eval with { PlanAnnotations = null };

    private bool WasStopped(Evaluation eval) =>
        store.Current.Jobs.Find(new JobKey(eval.Namespace, eval.JobID))?.Record is { Stop: true } job
        && job.JobModifyIndex <= eval.SnapshotIndex;
}
