namespace NomadNodes.Testing.Control;

/// <summary>
/// Decides whether a service with timers or holds waits. After everything that can wake it, the service gets one pause in which it shows
/// no sign of work. The rule reads no clock and keeps no state.
/// </summary>
/// <param name="Pause">The length of the pause.</param>
/// <param name="Silence">Its length for a service without timers, watchers and polls, or null if such a service is at work.</param>
internal sealed record PauseRule(TimeSpan Pause, TimeSpan? Silence)
{
    /// <summary>The reason for a service that shows no sign of work, and whose pause is not over.</summary>
    public const string InPause = "The service may be at work between two requests.";

    // A service that polls without a delay is hardly ever idle, so a part of its busy time counts.
    private const double ShareOfBusyPolling = 0.25;

    /// <summary>Gets how much of the pause is over after a look.</summary>
    /// <param name="idle">The result for the previous look.</param>
    /// <param name="previous">The previous look, or null if a new pause begins.</param>
    /// <param name="seen">The present look.</param>
    /// <param name="passed">The real time between the two looks.</param>
    public static TimeSpan IdleAfter(TimeSpan idle, ActivitySample? previous, ActivitySample seen, TimeSpan passed)
    {
        if (previous is null || MayHaveWoken(previous, seen))
        {
            return TimeSpan.Zero;
        }

        if (WorkOf(seen) is null)
        {
            return idle + passed;
        }

        return seen.IsPolling ? idle + (passed * ShareOfBusyPolling) : idle;
    }

    public static bool MayHaveWoken(ActivitySample previous, ActivitySample seen) =>
        seen.WakeUps != previous.WakeUps
        || seen.Activity != previous.Activity
        // The service has sent a blocking query, and may go on.
        || (seen.Watchers != previous.Watchers && !seen.IsPolling)
        // An empty line has no news, but the service may set a watchdog again.
        || (seen.EmptyLines != previous.EmptyLines && (previous.HasTimer || seen.HasTimer))
        // The server does not count the waits of handles, and any write can end one.
        || (seen.HandleWaits > 0 && seen.Index != previous.Index);

    /// <summary>Returns why the service does not wait, or null if it does.</summary>
    /// <param name="seen">The present look.</param>
    /// <param name="idle">The result of <see cref="IdleAfter"/>.</param>
    public string? Judge(ActivitySample seen, TimeSpan idle)
    {
        if (WorkOf(seen) is { } work)
        {
            return work;
        }

        var isSilent = seen is { HasTimer: false, Watchers: 0, HandleWaits: 0, IsPolling: false, IsInRealTime: false };
        if (isSilent && Silence is null)
        {
            return "The service has no timer, blocking query or event stream, and does not poll.";
        }

        return idle < Pause || (isSilent && idle < Silence) ? InPause : null;
    }

    private static string? WorkOf(ActivitySample seen) => seen switch
    {
        { Holders: [_, ..] } => $"It is held by Clock.Hold() at {string.Join(" and at ", seen.Holders)}. Dispose the hold.",
        { RequestInProgress: { } reason } => reason,
        { IsInCallback: true } => "The callback of a timer has not returned, or a timer is due again and again.",
        { IsComputing: true } => "Code of the service keeps running.",
        { IsCallingHandle: true } => "A call of a handle is in progress.",
        { IsCallingOthers: true } => "A call to another server is in progress.",
        _ => null,
    };
}

/// <summary>The signs of work and of waiting that the fixture sees in one look.</summary>
internal sealed record ActivitySample
{
    /// <summary>Gets the places in the source code that hold the clock.</summary>
    public IReadOnlyList<string> Holders { get; init; } = [];

    /// <summary>Gets the server's text for a request that is neither finished nor blocked, or null if there is none.</summary>
    public string? RequestInProgress { get; init; }

    public bool IsInCallback { get; init; }

    /// <summary>Gets whether a handle sends a request, which the server does not count. A fake cloud registers machines this way.</summary>
    public bool IsCallingHandle { get; init; }

    /// <summary>Gets whether the clock waits for one of the <see cref="ServiceCalls"/>.</summary>
    public bool IsCallingOthers { get; init; }

    public bool IsComputing { get; init; }

    public bool HasTimer { get; init; }

    /// <summary>Gets the number of requests that wait for the cluster.</summary>
    public int Watchers { get; init; }

    /// <summary>Gets the number of open waits of handles.</summary>
    public int HandleWaits { get; init; }

    public bool IsPolling { get; init; }

    /// <summary>Gets whether the clock keeps to real time, in which a silent service may sleep.</summary>
    public bool IsInRealTime { get; init; }

    /// <summary>Gets a number that changes when a timer fires, a hold or the wait of a handle ends, or a call begins or ends.</summary>
    public int WakeUps { get; init; }

    /// <inheritdoc cref="ServiceStep.Activity"/>
    public long Activity { get; init; }

    /// <inheritdoc cref="ServiceStep.EmptyLines"/>
    public long EmptyLines { get; init; }

    /// <summary>Gets the cluster's index.</summary>
    public ulong Index { get; init; }
}
