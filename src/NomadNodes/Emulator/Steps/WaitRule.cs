using NomadNodes.Emulator.Requests;

namespace NomadNodes.Emulator.Steps;

/// <summary>Decides whether the service under test waits. It reads no clock and keeps no state.</summary>
internal static class WaitRule
{
    // With a pause for each sleep, an hour of polls would take minutes. The pauses of these sleeps give other threads five seconds.
    private const int SleepsWithAPause = 100;

    // The server cannot tell a thread that works from one that has ended, or that waits for another thread.
    private static readonly TimeSpan LongPause = TimeSpan.FromSeconds(1);

    // This limits the cost of threads that end. It is longer than the time in which a poll is found.
    private static readonly TimeSpan AllLongPauses = TimeSpan.FromSeconds(15);

    /// <param name="seen">What the server sees of the service.</param>
    /// <param name="pause">The real time that the service gets when it may be at work between two requests.</param>
    /// <param name="silence">The real time after which a silent service waits, or null if such a service is at work.</param>
    public static WaitVerdict Judge(ServiceObservation seen, TimeSpan pause, TimeSpan? silence)
    {
        // A service that polls with a new connection each time is hardly ever without a handshake.
        var isRequestOnItsWay = seen.IsConnecting && !seen.IsPolling;
        if (isRequestOnItsWay || seen.HasChangedMeanwhile || seen.Open > seen.Look.Waiting.Total)
        {
            return WaitVerdict.RequestInProgress;
        }

        if (seen.IsSending)
        {
            return WaitVerdict.ResponseOnItsWay;
        }

        var isSilent = seen.Look.Waiting.Total == 0 && !seen.IsPolling;
        if (isSilent && (silence is null || seen.SinceRequest < silence))
        {
            return WaitVerdict.Silent;
        }

        if (MissesAThread(seen) && MayComeBack(seen))
        {
            return WaitVerdict.Pausing;
        }

        return NeedsPause(seen, isSilent) && !HasPaused(seen, pause) ? WaitVerdict.Pausing : WaitVerdict.Waits;
    }

    /// <summary>Gets whether a thread has woken and does not wait again, or the number of threads is not yet known.</summary>
    public static bool MissesAThread(ServiceObservation seen) =>
        seen.CountsThreads && (seen.LastWait is not { } last || seen.Look.Waiting.Total < last.Waiting.Total);

    private static bool MayComeBack(ServiceObservation seen)
    {
        var withoutWork = seen.IsPolling ? seen.SincePauseBegan : seen.SinceRequest;
        return withoutWork < LongPause && seen.PausedInVain + seen.SincePauseBegan < AllLongPauses;
    }

    private static bool NeedsPause(ServiceObservation seen, bool isSilent)
    {
        var look = seen.Look;
        if (seen.LastWait is not { } last)
        {
            return true;
        }

        // A watcher that was answered has not come back, or further ones may be on their way.
        if (look.Waiting.Total != last.Waiting.Total)
        {
            return true;
        }

        // The server cannot see when the service has processed an event.
        if (look.Waiting.Streams > 0 && look.Events != last.Events)
        {
            return true;
        }

        // A thread has woken and sleeps again, as it has many times without an effect.
        var sleepsAgain = look.Waiting.Sleeps > 0 && look.Waiting == last.Waiting && look.BegunSleeps > last.BegunSleeps;
        if (sleepsAgain && seen.SleepsSinceChange > SleepsWithAPause * look.Waiting.Sleeps)
        {
            return false;
        }

        // A sleep can be the test's own, and another thread can be at work beside it, so it does not show that the service waits.
        // Without the pause at an unchanged index, a day of garbage collections would pass in milliseconds while the service is at work.
        return look.Moment != last.Moment && (isSilent || seen.HasSlept || look.Moment.Index == last.Moment.Index);
    }

    // A request shows that the service is at work, unless the service polls.
    private static bool HasPaused(ServiceObservation seen, TimeSpan pause) =>
        seen.SincePauseBegan >= pause && (seen.IsPolling || seen.SinceRequest >= pause);
}

internal enum WaitVerdict
{
    Waits,

    /// <summary>A request of the service is neither finished nor blocked.</summary>
    RequestInProgress,

    /// <summary>A stream has yet to write its events, or the operating system has not sent all of a response.</summary>
    ResponseOnItsWay,

    /// <summary>The service has no waiting request, and does not poll.</summary>
    Silent,

    /// <summary>The service may be at work between two requests, and its pause is not over.</summary>
    Pausing,
}

/// <summary>The facts from which <see cref="WaitRule"/> decides.</summary>
/// <param name="Look">The present look at the service.</param>
/// <param name="LastWait">The look at which the service last waited, or null if it has not waited yet.</param>
internal sealed record ServiceObservation(RequestSample Look, RequestSample? LastWait)
{
    /// <summary>Gets the number of requests that have not ended, including those that wait.</summary>
    public long Open { get; init; }

    /// <summary>Gets whether a request began, ended or woke during the look, so that its counts do not fit together.</summary>
    public bool HasChangedMeanwhile { get; init; }

    /// <summary>Gets whether a TLS handshake is in progress.</summary>
    public bool IsConnecting { get; init; }

    /// <summary>Gets whether a stream or the operating system holds back data that the service is ready to receive.</summary>
    public bool IsSending { get; init; }

    /// <summary>Gets whether the service has repeated a request without an effect since the last change.</summary>
    public bool IsPolling { get; init; }

    /// <summary>Gets whether the service has slept on the cluster's clock since the last reset.</summary>
    public bool HasSlept { get; init; }

    /// <summary>Gets whether the service has slept on the cluster's clock, and the step does not turn off WaitForThreads.</summary>
    public bool CountsThreads { get; init; }

    /// <summary>Gets the real time of the pauses that ended with a missing thread, since the last change of a node or a job.</summary>
    public TimeSpan PausedInVain { get; init; }

    /// <summary>Gets the number of sleeps that have begun since the last change of a node or a job.</summary>
    public long SleepsSinceChange { get; init; }

    /// <summary>Gets the real time since a request began or ended, or a response was on its way.</summary>
    public TimeSpan SinceRequest { get; init; }

    /// <summary>Gets the real time since the first verdict <see cref="WaitVerdict.Pausing"/> after the last wait, or zero.</summary>
    public TimeSpan SincePauseBegan { get; init; }
}

/// <summary>The requests of the service at one moment of the cluster.</summary>
/// <param name="Events">A number that grows when a stream has an event to send.</param>
internal sealed record RequestSample(Moment Moment, WaitingRequests Waiting, long Events)
{
    public long BegunSleeps { get; init; }
}

/// <summary>The numbers of open requests that only a change of the cluster, or of its time, can end.</summary>
internal readonly record struct WaitingRequests
{
    /// <summary>Gets the number of blocking queries that have seen the last change.</summary>
    public int Queries { get; init; }

    public int Streams { get; init; }

    /// <summary>Gets the number of requests that wait for a leader.</summary>
    public int ForLeader { get; init; }

    /// <summary>Gets the number of requests that a fault rule delays on the cluster's clock.</summary>
    public int Delayed { get; init; }

    /// <summary>Gets the number of sleeps on the cluster's clock.</summary>
    public int Sleeps { get; init; }

    public int Total => Queries + Streams + ForLeader + Delayed + Sleeps;
}
