using NomadNodes.Testing.Handles;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Control;

/// <summary>Finds the probable reasons for a timeout, such as a job that does not fit, a stuck drain or a manual clock.</summary>
internal static class TimeoutHints
{
    private const int MaxDrains = 5;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(5);

    /// <param name="link">The connection to the server.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <param name="explain">Finds a reason that belongs to the object of the wait, or returns null if there is none.</param>
    /// <param name="node">The ID of the only node whose drain can be the reason, or null for all nodes.</param>
    /// <param name="isAdvancing">Whether the wait has advanced the clock itself.</param>
    public static async Task<string?> FindAsync(
        ServerLink link,
        CancellationToken cancellationToken,
        Func<CancellationToken, Task<string?>>? explain = null,
        string? node = null,
        bool isAdvancing = false)
    {
        using var brief = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        brief.CancelAfter(Patience);
        try
        {
            var reason = explain is null ? null : await explain(brief.Token);
            var drains = (await new NodesHandle(link).DrainsAsync(brief.Token))
                .Where(drain => node is null || drain.ID.Equals(node, StringComparison.OrdinalIgnoreCase))
                .OrderByDescending(drain => drain.Stuck)
                .Take(MaxDrains)
                .ToList();
            var isExplained = reason is not null || drains is [{ Stuck: true }, ..];
            var mode = isExplained ? null : OfMode(await link.GetAsync<ServerStatus>("/_emulator", brief.Token), isAdvancing);
            string?[] hints = [reason, .. drains.Select(drain => drain.ToString()), mode];
            return string.Join(Environment.NewLine, hints.OfType<string>()) is { Length: > 0 } text ? text : null;
        }
        catch (Exception error) when (error is NomadControlException or OperationCanceledException)
        {
            // The hint is optional. The caller reports the timeout without it.
            return null;
        }
    }

    private static string? OfMode(ServerStatus status, bool isAdvancing) => status switch
    {
        { Clock.Mode: "manual" } when !isAdvancing =>
            $"The cluster has a manual clock, which is at {status.Clock.Now:O}. Advance it with Clock.AdvanceAsync, "
            + "or with Clock.RunAsync while a service runs.",
        { Clock.Mode: "provider" } when !isAdvancing =>
            $"The cluster's clock follows the TimeProvider of the test, which is at {status.Clock.Now:O}. "
            + "Advance it, for example with FakeTimeProvider.Advance.",
        { Simulation: "manual" } =>
            "The simulation is in manual mode, so nodes and clients do nothing by themselves. "
            + "Call Allocations.RunAsync or Nodes.ExpireAsync, for example.",
        _ => null,
    };
}
