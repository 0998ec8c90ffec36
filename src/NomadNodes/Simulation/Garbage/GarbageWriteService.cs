using Microsoft.Extensions.Logging;
using NomadNodes.Errors;
using NomadNodes.Nodes;
using NomadNodes.Scheduling;
using NomadNodes.Settings;
using NomadNodes.State;

namespace NomadNodes.Simulation;

/// <summary>Runs the garbage collection.</summary>
internal sealed class GarbageWriteService(StateStore store, NodeEvaluations evaluations, NodeAgentStates agents, CurrentMode mode)
{
    /// <summary>
    /// Runs the garbage collection as one write with several indexes. Nomad: dead jobs are removed first with all their objects, then
    /// evaluations and allocations, deployments, expired tokens, and nodes that are down. With this order, one run removes everything.
    /// Returns the last index, or 0 if nothing was removed.
    /// </summary>
    public Task<ulong> CollectAsync(GarbageThresholds thresholds, GarbageKinds kinds = GarbageKinds.All) => store.WriteAsync(write =>
    {
        var before = write.Index;
        var run = new GarbageRun(write, thresholds, evaluations);
        if (kinds.HasFlag(GarbageKinds.Jobs))
        {
            run.CollectJobs();
        }

        if (kinds.HasFlag(GarbageKinds.Others))
        {
            run.CollectEvaluations();
            run.CollectDeployments();
            run.CollectTokens();
            run.CollectOneTimeTokens();
            run.CollectNodes(agents, mode);
        }

        return write.Index == before ? 0ul : write.Index;
    });
}

/// <summary>Specifies what a run collects. Nomad: jobs have a separate interval.</summary>
[Flags]
internal enum GarbageKinds
{
    None = 0,
    Jobs = 1,
    Others = 2,
    All = Jobs | Others,
}

/// <summary>Runs requested garbage collections. Nomad: the request does not wait for the result.</summary>
internal sealed partial class GarbageRequests(GarbageWriteService garbage, ILogger<GarbageRequests> logger)
{
    public void Begin() => _ = CollectAsync();

    private async Task CollectAsync()
    {
        try
        {
            await garbage.CollectAsync(GarbageThresholds.Forced);
        }
        catch (WaitFailedException)
        {
            // A reset has replaced the state before the collection could run.
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // No caller waits for the result, so the exception is logged.
            LogFailed(logger, error);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "A requested garbage collection failed")]
    private static partial void LogFailed(ILogger logger, Exception error);
}
