using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator.Scripts;

/// <summary>Advances the clock of a new cluster until its jobs are deployed, and its local client has joined.</summary>
internal sealed class SeedStart(ClockDriver driver, StateStore store, ServerSettings settings)
{
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(10);

    // A deployment completes a second after its last allocation is healthy, unless something prevents that, as a paused broker does.
    private static readonly TimeSpan LongestCompletion = TimeSpan.FromSeconds(5);

    public async Task CompleteAsync()
    {
        var (clock, mode) = (driver.Clock, driver.Clock.Mode);
        // A running clock could complete the start between a look and its step, which would then go too far.
        clock.Change(ClockMode.Manual, clock.Scale);
        await AdvanceWhileAsync(state => IsClientJoining(state) || AreJobsStarting(state), Longest);
        await AdvanceWhileAsync(AreDeploymentsCompleting, LongestCompletion);
        clock.Change(mode, clock.Scale);
    }

    private async Task AdvanceWhileAsync(Func<Snapshot, bool> isWaiting, TimeSpan longest)
    {
        var end = driver.Clock.GetUtcNow() + longest;
        var step = await driver.AdvanceAsync(TimeSpan.Zero, CancellationToken.None);
        while (step.Succeeded(out _, out _) && driver.Clock.NextDue <= end && isWaiting(store.Current))
        {
            step = await driver.AdvanceAsync(longest, CancellationToken.None, toNext: true);
        }
    }

    private bool IsClientJoining(Snapshot state) =>
        settings.Client.Enabled && state.Nodes.Find(LocalClients.IdOf(state.Identity.ServerId)) is null;

    private static bool AreJobsStarting(Snapshot state)
    {
        var allocs = Tables.RecordsOf(state.Allocs).Where(alloc => !alloc.IsTerminal).ToList();
        if (allocs.Exists(alloc => alloc.ClientStatus == AllocClientStatus.Pending)
            || Tables.RecordsOf(state.Evals).Any(eval => eval is { Status: EvalStatus.Pending, WaitUntil.IsZero: true }))
        {
            return true;
        }

        return !HasBatchWork(state) && allocs.Exists(alloc => alloc.DeploymentID.Length > 0 && alloc.DeploymentStatus?.Healthy is null);
    }

    private static bool AreDeploymentsCompleting(Snapshot state) =>
        !HasBatchWork(state)
        && Tables.RecordsOf(state.Deployments).Any(deployment =>
            deployment is { Status: DeploymentStatus.Running, TaskGroups: { } groups }
            && groups.Values.All(group => group.HealthyAllocs >= group.DesiredTotal && !group.AwaitsPromotion));

    // Batch work could end during the wait for deployments.
    private static bool HasBatchWork(Snapshot state) =>
        Tables.RecordsOf(state.Allocs).Any(alloc => alloc is { IsTerminal: false, Job.Type: JobType.Batch });
}
