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
    /// Lets time pass until the task of a service has ended. The clock advances to the next event only while the service waits: its
    /// requests are answered or blocked, and its watchers have seen the last change. The clock must be manual, or follow a provider with a
    /// method <c>Advance</c>, such as FakeTimeProvider.
    /// </summary>
    /// <param name="service">The running work of the service.</param>
    /// <param name="atMost">The longest advance, or null for one day.</param>
    /// <param name="pause">
    /// The real time that the service gets where the server cannot see whether it is at work between two requests. The default is 50 ms.
    /// </param>
    /// <param name="cancellationToken">A token that cancels the call. The clock keeps the time that it has reached.</param>
    /// <exception cref="NomadAssertionException">The task has failed. Its exception is the inner exception.</exception>
    /// <exception cref="NomadTimeoutException">The task has not ended after the longest advance, or the service does not wait.</exception>
    public async Task RunAsync(Task service, TimeSpan? atMost = null, TimeSpan? pause = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(service);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var steps = new ServiceRun(_link, "the service", Longest(atMost), pause)
            .RunAsync(() => Task.FromResult(service.IsCompleted), ending.Token);
        await Task.WhenAny(service, steps);
        await ending.CancelAsync();
        await steps.ConfigureAwait(service.IsCompleted ? ConfigureAwaitOptions.SuppressThrowing : ConfigureAwaitOptions.None);
        if (service.Exception?.InnerException is { } failure)
        {
            var request = await DescribeLastErrorAsync(cancellationToken);
            throw new NomadAssertionException($"The service has failed: {failure.Message}{request}", failure);
        }

        await service;
    }

    /// <summary>
    /// Lets time pass in the same way as <see cref="RunAsync"/> until a condition is met, for a service that runs in the background. A
    /// service that neither watches nor polls counts as waiting when it has sent no request for a second.
    /// </summary>
    /// <param name="condition">The condition, which is checked before each step.</param>
    /// <param name="atMost">The longest advance, or null for one day.</param>
    /// <param name="pause">
    /// The real time that the service gets where the server cannot see whether it is at work between two requests. The default is 50 ms.
    /// </param>
    /// <param name="cancellationToken">A token that cancels the call. The clock keeps the time that it has reached.</param>
    /// <exception cref="NomadTimeoutException">The condition is not met after the longest advance.</exception>
    public Task RunUntilAsync(
        Func<Task<bool>> condition, TimeSpan? atMost = null, TimeSpan? pause = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(condition);
        return new ServiceRun(_link, "the condition", Longest(atMost), pause) { Silence = TimeSpan.FromSeconds(1) }
            .RunAsync(condition, cancellationToken);
    }

    /// <summary>
    /// Advances the clock from one event to the next until a condition is met, as fast as possible. If the condition depends on a running
    /// service, use <see cref="RunUntilAsync"/>.
    /// </summary>
    /// <param name="condition">The condition, which is checked at the present time and after each event.</param>
    /// <param name="atMost">The longest advance, or null for one day.</param>
    /// <param name="cancellationToken">A token that cancels the call. The clock keeps the time that it has reached.</param>
    /// <exception cref="NomadTimeoutException">The condition is not met after the longest advance.</exception>
    public async Task<NomadClock> AdvanceUntilAsync(
        Func<Task<bool>> condition, TimeSpan? atMost = null, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(condition);
        var longest = Longest(atMost);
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

            clock = await AdvanceToNextAsync(clock, end, cancellationToken);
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

    private static TimeSpan Longest(TimeSpan? atMost)
    {
        var longest = atMost ?? TimeSpan.FromDays(1);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(longest, TimeSpan.Zero, nameof(atMost));
        return longest;
    }

    private async Task<NomadClock> AdvanceToNextAsync(NomadClock clock, DateTimeOffset end, CancellationToken cancellationToken)
    {
        if (clock.Mode != "provider" || SharedTime.AdvanceOf(_link.TimeProvider) is not { } advance)
        {
            var body = new JsonObject { ["By"] = GoDurationText.Of(end - clock.Now), ["To"] = "next" };
            return await _link.PostAsync<NomadClock>(Path + "/advance", body, cancellationToken);
        }

        var due = await _link.GetAsync<Due>(Path, cancellationToken);
        var target = due.Next < end ? due.Next.Value : end;
        advance(target > due.Now ? target - due.Now : TimeSpan.Zero);
        return await SettleAsync(cancellationToken);
    }

    private async Task<string> DescribeLastErrorAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await new RequestsHandle(_link).ListAsync(null, cancellationToken) is [.., { Status: 0 or >= 400 } last]
                ? $"{Environment.NewLine}It gave up after the request {last}"
                : "";
        }
        catch (NomadControlException)
        {
            // The journal is off. The failure of the service is reported without the request.
            return "";
        }
    }

    private sealed record Due(DateTimeOffset Now, DateTimeOffset? Next);
}
