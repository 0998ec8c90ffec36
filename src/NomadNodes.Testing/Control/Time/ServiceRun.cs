using System.Diagnostics;
using System.Net;

namespace NomadNodes.Testing.Control;

/// <summary>Advances the cluster's clock step by step, each time when the service under test waits. An instance runs once.</summary>
/// <param name="link">The connection to the server.</param>
/// <param name="kind">What is known of the service.</param>
/// <param name="span">The longest advance.</param>
/// <param name="pause">The real time that the service gets in unclear cases, or null for the default.</param>
internal sealed class ServiceRun(ServerLink link, RunKind kind, TimeSpan span, TimeSpan? pause = null)
{
    // Each costs a pause, so further timers of the same time fire together.
    private const int MostTimersInTurn = 20;

    // The end of a hold gives the service its patience again, unless it keeps taking holds and never waits.
    private const int MostHoldsAtOneTime = 100;

    private static readonly TimeSpan UsualPause = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan BackgroundSilence = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(10);

    private readonly ServiceClock _clock = link.Clock;
    private readonly Stopwatch _sinceAdvance = Stopwatch.StartNew();
    private Parts? _parts;
    private bool _knowsTime;
    private int _turnsAtThisTime;
    private int _holdsAtThisTime;
    private DateTimeOffset _now;
    private TimeSpan _passed;

    /// <summary>Gets what the run waits for, for the exception message.</summary>
    public required string What { get; init; }

    /// <summary>Gets what ends the run, or null if it ends after the longest advance.</summary>
    public Func<Task<bool>>? IsDone { get; init; }

    private TimeSpan Left => span - _passed;

    private bool IsOverdue => _sinceAdvance.Elapsed > link.Patience + (pause ?? TimeSpan.Zero);

    /// <exception cref="NomadTimeoutException">The service has not waited in time, or the longest advance is over.</exception>
    /// <exception cref="NomadAssertionException">The callback of a timer has failed.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        ServiceThreads.Unmark();
        try
        {
            while (!await TryStepAsync(cancellationToken))
            {
            }
        }
        finally
        {
            _clock.Provider?.FireDue();
        }
    }

    private async Task<bool> TryStepAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (!_knowsTime)
            {
                await _clock.RenewAsync();
                _knowsTime = true;
            }

            return await StepAsync(_parts ??= await BeginAsync(cancellationToken), cancellationToken);
        }
        catch (NomadControlException error) when (error.StatusCode is null or HttpStatusCode.ServiceUnavailable
            && (_clock.IsRestarting || (_parts is not null && !IsOverdue)))
        {
            // The server restarts. That ends the requests of the service.
            if (_clock.IsRestarting)
            {
                _sinceAdvance.Restart();
            }

            _knowsTime = false;
            _parts?.Pause.Restart();
            await Task.Delay(RetryDelay, cancellationToken);
            return false;
        }
    }

    private async Task<Parts> BeginAsync(CancellationToken cancellationToken)
    {
        var clock = await ClockReading.TakeAsync(link, cancellationToken);
        var advanceProvider = clock.Mode == "provider" ? SharedTime.AdvanceOf(link.TimeProvider) : null;
        // A service that sleeps on the test's provider is silent, too.
        var silence = advanceProvider is not null || kind is RunKind.Advance ? pause ?? UsualPause
            : kind is RunKind.Background ? BackgroundSilence
            : (TimeSpan?)null;
        _now = clock.Now;
        var servicePause = new ServicePause(link, pause ?? UsualPause, silence)
        {
            AsksServer = clock.Speed == 0 || kind is not RunKind.Advance,
            WaitsForSlowRequests = kind is not RunKind.Advance,
        };
        return new Parts(servicePause, new ClockSteps(link, advanceProvider), advanceProvider is not null, silence);
    }

    /// <returns>Whether the run is over.</returns>
    private async Task<bool> StepAsync(Parts parts, CancellationToken cancellationToken)
    {
        var releases = _clock.Gate.Releases;
        var step = await WaitAsync(parts, cancellationToken);
        Follow(step);
        _clock.ThrowIfTimerHasFailed();
        _holdsAtThisTime += _clock.Gate.Releases - releases;
        if (_clock.Gate.Releases != releases && _holdsAtThisTime <= MostHoldsAtOneTime)
        {
            _sinceAdvance.Restart();
        }

        // A timer fires when the service has reacted to the cluster's events, and to the earlier timers, of its time.
        if (step.Waiting && parts.Pause.AsksServer && _clock.Provider?.FireDue(onlyFirst: ++_turnsAtThisTime < MostTimersInTurn) is true)
        {
            if (_turnsAtThisTime <= MostTimersInTurn)
            {
                _sinceAdvance.Restart();
            }

            step = step.NotWaiting("A timer of the service is due again and again.");
        }
        else if (IsDone is null ? step.Waiting && Left <= TimeSpan.Zero : await IsDone())
        {
            return true;
        }

        if (step.Waiting && Left <= TimeSpan.Zero)
        {
            throw await TimeoutAsync($"{span} of the cluster's time", $"The clock is at {step.Now:O}.", cancellationToken);
        }

        step = step.Waiting ? await AdvanceAsync(parts, step, cancellationToken) : step;
        Follow(step);
        if (IsOverdue)
        {
            var state = $"The clock has stayed at {_now:O}. {step.Reason}";
            throw await TimeoutAsync($"{link.Patience.TotalSeconds:0.###} s", state, cancellationToken);
        }

        return false;
    }

    private async Task<ServiceStep> WaitAsync(Parts parts, CancellationToken cancellationToken)
    {
        if (_clock.IsInUse && !parts.Pause.AsksServer)
        {
            _clock.Provider?.FireDue();
            parts.Pause.Restart();
        }

        if (_clock.IsInUse)
        {
            return await parts.Pause.WaitAsync(cancellationToken);
        }

        if (kind is not RunKind.Advance)
        {
            return await AskForStepAsync(parts, TimeSpan.Zero, cancellationToken);
        }

        // Every advance settles, so only the first look must.
        if (_passed == TimeSpan.Zero)
        {
            await link.SendAsync(HttpMethod.Post, ClockSteps.AdvancePath, LinkJson.NodeOf(new { By = TimeSpan.Zero }), cancellationToken);
        }

        return ServiceStep.Of(await ClockReading.TakeAsync(link, cancellationToken));
    }

    private async Task<ServiceStep> AdvanceAsync(Parts parts, ServiceStep step, CancellationToken cancellationToken)
    {
        var hasEvent = step.Next is not null || _clock.Provider?.UntilNextTimer is not null;
        if (kind is RunKind.Advance || (IsDone is null && !hasEvent && !parts.IsShared))
        {
            return await parts.Steps.AdvanceAsync(step, Left, IsDone is not null || !step.IsSilent, cancellationToken);
        }

        if (parts.IsShared)
        {
            parts.Pause.Restart();
            return await parts.Steps.AdvanceAsync(step, parts.Steps.NextStride(step, Left), stopsAtClusterEvents: true, cancellationToken);
        }

        if (_clock.IsInUse && hasEvent)
        {
            return await parts.Steps.AdvanceAsync(step, Left, stopsAtClusterEvents: true, cancellationToken);
        }

        if (_clock.IsInUse)
        {
            await Task.Delay(RetryDelay, cancellationToken);
            return step.NotWaiting("Nothing is due on the cluster's clock.");
        }

        // The server looks at the service once more before it advances.
        await _clock.TryAdvanceAsync(async () => step = await AskForStepAsync(parts, Left, cancellationToken));
        return step;
    }

    private Task<ServiceStep> AskForStepAsync(Parts parts, TimeSpan by, CancellationToken cancellationToken) =>
        link.PostAsync<ServiceStep>(ServiceStep.Path, LinkJson.NodeOf(new { By = by, Pause = pause, parts.Silence }), cancellationToken);

    // A reset or a restore can set the date back, which gives the run no further time.
    private void Follow(ServiceStep step)
    {
        if (step.Waiting && step.Now != _now)
        {
            (_passed, _now) = (step.Now > _now ? _passed + (step.Now - _now) : _passed, step.Now);
            (_turnsAtThisTime, _holdsAtThisTime) = (0, 0);
            _sinceAdvance.Restart();
        }
    }

    private Task<NomadTimeoutException> TimeoutAsync(string time, string state, CancellationToken cancellationToken) =>
        link.TimeoutAsync($"Waited {time} for {What}. {state}", cancellationToken);

    /// <param name="Pause">Finds the moment at which a service with timers or holds waits.</param>
    /// <param name="Steps">Advances the clock.</param>
    /// <param name="IsShared">Whether the cluster follows a provider of the test that can be advanced.</param>
    /// <param name="Silence">The time without requests after which the service counts as waiting, or null if it is then at work.</param>
    private sealed record Parts(ServicePause Pause, ClockSteps Steps, bool IsShared, TimeSpan? Silence);
}

internal enum RunKind
{
    /// <summary>The task of a service is running. If it does not wait for anything, it is at work.</summary>
    Foreground,

    /// <summary>A service runs in the background, and may have nothing to do.</summary>
    Background,

    /// <summary>The test wants time to pass, whether there is a service or not.</summary>
    Advance,
}
