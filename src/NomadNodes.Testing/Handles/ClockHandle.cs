using System.Text.Json.Nodes;
using NomadNodes.Settings;
using NomadNodes.Testing.Control;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Handles;

/// <summary>Controls the cluster's clock. Everything in the cluster that takes time uses this clock, in every mode.</summary>
public sealed class ClockHandle
{
    private const string Path = "/_emulator/clock";

    private readonly ServerLink _link;

    internal ClockHandle(ServerLink link) => _link = link;

    /// <summary>Gets the time and the mode of the clock.</summary>
    public Task<NomadClock> GetAsync(CancellationToken cancellationToken = default) => _link.GetAsync<NomadClock>(Path, cancellationToken);

    /// <summary>
    /// Advances the clock, in any mode. When the task completes, everything that was due by the new time is done, including its
    /// consequences. A running clock continues from the new time.
    /// </summary>
    /// <param name="by">The time to advance. Zero completes the work that is due now.</param>
    /// <param name="cancellationToken">A token that cancels the call. The clock stays at the time that it has reached.</param>
    public Task<NomadClock> AdvanceAsync(TimeSpan by, CancellationToken cancellationToken = default)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(by, TimeSpan.Zero);
        return _link.PostAsync<NomadClock>(Path + "/advance", new JsonObject { ["By"] = GoDurationText.Of(by) }, cancellationToken);
    }

    /// <summary>Completes the work that is due now. When the task completes, the consequences of earlier calls are visible.</summary>
    public Task<NomadClock> SettleAsync(CancellationToken cancellationToken = default) => AdvanceAsync(TimeSpan.Zero, cancellationToken);

    /// <summary>
    /// Advances the clock from one event to the next until a condition is met. If the condition depends on a service that watches the
    /// cluster, call <see cref="RequestsHandle.WaitForWatchersAsync"/> in it first.
    /// </summary>
    /// <param name="condition">The condition, which is checked at the present time and after each event.</param>
    /// <param name="atMost">The longest advance, or null for one day.</param>
    /// <param name="cancellationToken">A token that cancels the call. The clock keeps the time that it has reached.</param>
    /// <exception cref="NomadTimeoutException">The condition is not met after the longest advance.</exception>
    public async Task<NomadClock> AdvanceUntilAsync(
        Func<Task<bool>> condition, TimeSpan? atMost = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(condition);
        var longest = atMost ?? TimeSpan.FromDays(1);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(longest, TimeSpan.Zero, nameof(atMost));
        var clock = await SettleAsync(cancellationToken);
        var end = clock.Now + longest;
        while (!await condition())
        {
            if (clock.Now >= end)
            {
                var hint = await TimeoutHints.FindAsync(_link, cancellationToken, isAdvancing: true);
                throw new NomadTimeoutException(
                    "the condition", $"{longest} of the cluster's time", "", $"The clock is at {clock.Now:O}.", hint);
            }

            var body = new JsonObject { ["By"] = GoDurationText.Of(end - clock.Now), ["To"] = "next" };
            clock = await _link.PostAsync<NomadClock>(Path + "/advance", body, cancellationToken);
        }

        return clock;
    }

    /// <summary>Changes how time passes. A parameter that is null changes nothing.</summary>
    /// <param name="mode">The new mode of the clock.</param>
    /// <param name="scale">The speed of a scaled clock as a multiple of real time.</param>
    /// <param name="now">A later time to which the clock is advanced.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    public Task<NomadClock> SetAsync(
        ClockMode? mode = null, double? scale = null, DateTimeOffset? now = null, CancellationToken cancellationToken = default)
    {
        var change = new JsonObject();
        if (mode is not null)
        {
            change["Mode"] = LinkJson.NameOf(mode);
        }

        if (scale is not null)
        {
            change["Scale"] = scale;
        }

        if (now is { } time)
        {
            change["Now"] = LinkJson.TextOf(time);
        }

        return _link.PutAsync<NomadClock>(Path, change, cancellationToken);
    }
}
