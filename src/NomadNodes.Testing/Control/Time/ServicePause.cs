using System.Diagnostics;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Finds the moment at which a service with timers or holds waits. After each timer, response and hold, the service gets one pause in
/// which none of its requests is in progress and none of its code runs. If nothing has woken it since then, it still waits.
/// </summary>
/// <param name="link">The connection to the server.</param>
/// <param name="pause">The length of the pause.</param>
/// <param name="silence">Its length for a service without timers, watchers and polls, or null if such a service is at work.</param>
internal sealed class ServicePause(ServerLink link, TimeSpan pause, TimeSpan? silence)
{
    private const int LooksInAPause = 10;

    // A service that polls without a delay is never idle.
    private const double ShareOfBusyPolling = 0.25;

    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(1);

    private readonly ServiceClock _clock = link.Clock;
    private readonly TimeSpan _interval = TimeSpan.FromMilliseconds(Math.Clamp(pause.TotalMilliseconds / LooksInAPause, 1, 50));
    private readonly Stopwatch _sinceActivity = Stopwatch.StartNew();
    private (int WakeUps, long Activity, ulong Index)? _seen;
    private TimeSpan _idle;

    /// <summary>Gets whether the server can say what the service does, which it cannot with a running clock.</summary>
    public required bool AsksServer { get; init; }

    /// <summary>Gets whether a request that stays in progress, such as one that a fault rule delays, keeps the clock still.</summary>
    public required bool WaitsForSlowRequests { get; init; }

    /// <summary>Begins a new pause, because something that is not visible may have woken the service.</summary>
    public void Restart() => _seen = null;

    /// <summary>Returns when the service waits, or after a while with the reason why it does not.</summary>
    public async Task<ServiceStep> WaitAsync(CancellationToken cancellationToken)
    {
        var (waited, slept) = (Stopwatch.StartNew(), TimeSpan.Zero);
        while (true)
        {
            var step = Judge(await LookAsync(cancellationToken), slept);
            if (step.Waiting || waited.Elapsed > LongestWait + pause + (silence ?? TimeSpan.Zero))
            {
                return step;
            }

            // A late timer shows that the process had no CPU. The service has had none either.
            var start = Stopwatch.GetTimestamp();
            await Task.Delay(_interval, cancellationToken);
            slept = TimeSpan.FromTicks(Math.Min(Stopwatch.GetElapsedTime(start).Ticks, 2 * _interval.Ticks));
        }
    }

    private async Task<ServiceStep> LookAsync(CancellationToken cancellationToken)
    {
        var none = TimeSpan.Zero;
        return AsksServer
            ? await link.PostAsync<ServiceStep>(
                ServiceStep.Path, LinkJson.NodeOf(new { By = none, Timeout = none, Pause = none, Silence = none }), cancellationToken)
            : ServiceStep.Of(await ClockReading.TakeAsync(link, cancellationToken));
    }

    private ServiceStep Judge(ServiceStep look, TimeSpan slept)
    {
        var timers = _clock.Provider?.Timers;
        var work = WorkOf(look, timers);
        // The server does not count the waits of handles. Any write can end one.
        var waits = _clock.OpenWaits;
        look = look with { Watchers = look.Watchers + waits };
        // A running clock can fire timers more often than once in a pause.
        var wakeUps = AsksServer ? _clock.Gate.Releases + _clock.EndedWaits + (timers?.Fired ?? 0) : 0;
        if (_seen?.WakeUps != wakeUps || (_seen?.Activity != look.Activity && !look.Polling) || (waits > 0 && _seen?.Index != look.Index))
        {
            _idle = TimeSpan.Zero;
            _sinceActivity.Restart();
        }
        else
        {
            _idle += work is null ? slept : look.Polling ? slept * ShareOfBusyPolling : TimeSpan.Zero;
        }

        _seen = (wakeUps, look.Activity, look.Index);
        var needed = look.IsSilent && timers?.Next is null ? silence : pause;
        return work is not null ? look.NotWaiting(work)
            : needed is null ? look.NotWaiting("The service has no timer, blocking query or event stream, and does not poll.")
            : _idle < needed || _idle < pause ? look.NotWaiting("The service may be at work between two requests.")
            : look with { Waiting = true };
    }

    private string? WorkOf(ServiceStep look, ServiceTimers? timers) =>
        _clock.Gate.Holders is [_, ..] holders ? $"It is held by Clock.Hold() at {string.Join(" and at ", holders)}. Dispose the hold."
        : !look.Waiting && (WaitsForSlowRequests || _sinceActivity.Elapsed < LongestWait) ? look.Reason
        : timers?.IsFiring is true ? "The callback of a timer has not returned, or a timer is due again and again."
        // A fake cloud registers its machines through the handles, whose requests the server does not count.
        : link.IsCalling ? "A call of a handle is in progress."
        : _clock.Threads.IsAnyRunning ? "Code of the service keeps running."
        : null;
}
