using NomadNodes.Model;
using NomadNodes.State;

namespace NomadNodes.Jobs;

/// <summary>Publishes the events of a job and its evaluation. Nomad: these are two batches with the same index.</summary>
internal static class JobEvents
{
    public static void Record(WriteTransaction write, string type, Job job, Evaluation? eval, bool deleted = false)
    {
        write.Events.Job(type, job, deleted);
        if (eval is null)
        {
            return;
        }

        write.Events.StartBatch();
        write.Events.Evaluation(type, eval);
    }
}
