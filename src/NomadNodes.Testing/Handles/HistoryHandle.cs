using System.Globalization;
using System.Net;
using NomadNodes.Testing.Control;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Handles;

/// <summary>
/// Checks what has happened over time. The server follows every write, so no moment is missed. A failed check shows the part of the history
/// that broke the rule.
/// </summary>
public sealed class HistoryHandle
{
    private const string Path = "/_emulator/history";

    private readonly ServerLink _link;

    internal HistoryHandle(ServerLink link) => _link = link;

    /// <summary>Gets what has happened since the start, the last reset or <see cref="ClearAsync"/>.</summary>
    public Task<NomadHistory> GetAsync(CancellationToken cancellationToken = default) =>
        _link.GetAsync<NomadHistory>(Path, cancellationToken);

    /// <summary>Begins the history again with the present state, for example after the test has arranged the cluster.</summary>
    public Task ClearAsync(CancellationToken cancellationToken = default) =>
        _link.SendAsync(HttpMethod.Delete, Path, null, cancellationToken);

    /// <summary>Checks that at most a number of nodes drained at a time.</summary>
    /// <param name="count">The highest number that is allowed.</param>
    /// <param name="pool">Counts only the nodes of this node pool. With <c>*</c>, the limit applies to each pool.</param>
    /// <param name="datacenter">Counts only the nodes of this datacenter. With <c>*</c>, the limit applies to each datacenter.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">More nodes drained at once, or no node is in the pool or datacenter.</exception>
    public Task ShouldHaveDrainedAtMostAsync(
        int count, string? pool = null, string? datacenter = null, CancellationToken cancellationToken = default) =>
        CheckNodesAsync("drained-at-most", count, pool, datacenter, cancellationToken);

    /// <summary>
    /// Checks that at most a number of nodes were unavailable at a time. A node counts while it drains, is ineligible or is not ready,
    /// while its machine is off, and while a driver has failed and has not recovered. It does not count during its first boot, and
    /// after its removal.
    /// </summary>
    /// <param name="count">The highest number that is allowed.</param>
    /// <param name="pool">Counts only the nodes of this node pool. With <c>*</c>, the limit applies to each pool.</param>
    /// <param name="datacenter">Counts only the nodes of this datacenter. With <c>*</c>, the limit applies to each datacenter.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">More nodes were unavailable at once, or no node is in the pool or datacenter.</exception>
    public Task ShouldHaveBeenUnavailableAtMostAsync(
        int count, string? pool = null, string? datacenter = null, CancellationToken cancellationToken = default) =>
        CheckNodesAsync("unavailable-at-most", count, pool, datacenter, cancellationToken);

    /// <summary>
    /// Checks that at least a number of nodes were always available, since the first time that there were so many. A node counts while it
    /// is ready and eligible, its machine runs, and it has no failed driver.
    /// </summary>
    /// <param name="count">The lowest number that is allowed.</param>
    /// <param name="pool">Counts only the nodes of this node pool. With <c>*</c>, the limit applies to each pool.</param>
    /// <param name="datacenter">Counts only the nodes of this datacenter. With <c>*</c>, the limit applies to each datacenter.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">Fewer nodes were available, or there have never been so many.</exception>
    public Task ShouldHaveBeenAvailableAtLeastAsync(
        int count, string? pool = null, string? datacenter = null, CancellationToken cancellationToken = default) =>
        CheckNodesAsync("available-at-least", count, pool, datacenter, cancellationToken);

    /// <summary>Checks that a job never ran fewer than a number of allocations, since the first time that all were running.</summary>
    /// <param name="job">The ID of the job.</param>
    /// <param name="count">The lowest number that is allowed in each group.</param>
    /// <param name="group">The name of one task group, or null for all groups.</param>
    /// <param name="namespace">The namespace of the job.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">Fewer allocations ran, or the job has never run complete.</exception>
    public async Task ShouldHaveRunAtLeastAsync(
        string job, int count, string? group = null, string @namespace = "default", CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(job);
        await CheckAsync(
            "run-at-least",
            [("job", job), ("count", TextOf(Math.Max(count, 0))), ("group", group), ("namespace", @namespace)],
            cancellationToken);
    }

    /// <summary>
    /// Checks for how long a job ran fewer allocations than its count, since the first time that all were running. Lost batch work counts
    /// as missing until it is replaced. Other allocations of batch and system jobs that wait for a node do not.
    /// </summary>
    /// <param name="job">The ID of the job.</param>
    /// <param name="time">The longest time on the cluster's clock that is allowed for each group, in total.</param>
    /// <param name="group">The name of one task group, or null for all groups.</param>
    /// <param name="namespace">The namespace of the job.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">Allocations were missing for longer, or the job has never run complete.</exception>
    public async Task ShouldHaveBeenBelowAtMostAsync(
        string job, TimeSpan time, string? group = null, string @namespace = "default", CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(job);
        ArgumentOutOfRangeException.ThrowIfLessThan(time, TimeSpan.Zero);
        await CheckAsync(
            "below-at-most",
            [("job", job), ("time", GoDurationText.Of(time)), ("group", group), ("namespace", @namespace)],
            cancellationToken);
    }

    /// <summary>Checks that nodes were removed, and that their last drain was complete before.</summary>
    /// <param name="id">The ID of one node, or null for all nodes that were removed.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">
    /// A node was removed too early, none was removed, or the history has dropped changes that could change the result.
    /// </exception>
    public Task ShouldHaveDrainedBeforeRemovalAsync(string? id = null, CancellationToken cancellationToken = default) =>
        CheckAsync("drained-before-removal", [("node", id)], cancellationToken);

    /// <summary>Checks that drains were completed, and that no deadline and no force ended one of them.</summary>
    /// <param name="id">The ID of one node, or null for all nodes.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">
    /// A deadline or force ended a drain, no drain has completed, or the history has dropped changes that could change the result.
    /// </exception>
    public Task ShouldHaveDrainedWithoutForceAsync(string? id = null, CancellationToken cancellationToken = default) =>
        CheckAsync("drained-without-force", [("node", id)], cancellationToken);

    /// <summary>Checks that a node had some changes in an order, each in a later write. Other changes can come in between.</summary>
    /// <param name="id">The ID of the node.</param>
    /// <param name="changes">Values of <see cref="HistoryChange.Change"/>, such as <c>["drain-completed", "eligible"]</c>.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    /// <exception cref="NomadAssertionException">A change is missing or came too early.</exception>
    public async Task ShouldHaveInOrderAsync(string id, IReadOnlyList<string> changes, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(id);
        ArgumentNullException.ThrowIfNull(changes);
        try
        {
            await CheckAsync("in-order", [("node", id), ("changes", string.Join(',', changes))], cancellationToken);
        }
        catch (NomadControlException error) when (error.StatusCode is HttpStatusCode.BadRequest)
        {
            throw new ArgumentException(string.Join(' ', error.Errors), nameof(changes), error);
        }
    }

    private static string TextOf(int count) => count.ToString(CultureInfo.InvariantCulture);

    private async Task CheckNodesAsync(string rule, int count, string? pool, string? datacenter, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(count);
        if (pool is not null && datacenter is not null)
        {
            throw new ArgumentException("Set either the pool or the datacenter.", nameof(datacenter));
        }

        await CheckAsync(rule, [("count", TextOf(count)), ("pool", pool), ("datacenter", datacenter)], cancellationToken);
    }

    private Task<LinkResponse> CheckAsync(string rule, (string, string?)[] parameters, CancellationToken cancellationToken) =>
        _link.CheckAsync(LinkPath.WithQuery($"{Path}/check/{rule}", parameters), cancellationToken);
}
