using NomadNodes.Model;
using NomadNodes.Nodes;
using NomadNodes.Settings;
using NomadNodes.Simulation;
using NomadNodes.State;

namespace NomadNodes.Emulator;

/// <summary>Advances the clock of a new cluster until its jobs run, and its local client has joined.</summary>
internal sealed class SeedStart(ClockDriver driver, StateStore store, ServerSettings settings)
{
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(10);

    public async Task CompleteAsync()
    {
        var (clock, mode) = (driver.Clock, driver.Clock.Mode);
        // A running clock could complete the start between a look and its step, which would then go too far.
        clock.Change(ClockMode.Manual, clock.Scale);
        var end = clock.GetUtcNow() + Longest;
        var step = await driver.AdvanceAsync(TimeSpan.Zero, CancellationToken.None);
        while (step.Succeeded(out _, out _) && clock.NextDue <= end && (IsClientJoining(store.Current) || AreJobsStarting(store.Current)))
        {
            step = await driver.AdvanceAsync(Longest, CancellationToken.None, toNext: true);
        }

        clock.Change(mode, clock.Scale);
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

        // Batch work could end during the wait for deployments.
        return !allocs.Exists(alloc => alloc.Job?.Type == JobType.Batch)
            && allocs.Exists(alloc => alloc.DeploymentID.Length > 0 && alloc.DeploymentStatus?.Healthy is null);
    }
}
