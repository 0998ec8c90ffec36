namespace NomadNodes.Testing.Control;

/// <summary>What a method of the clock runs for.</summary>
/// <param name="Kind">What is known of the service.</param>
/// <param name="Span">The longest advance.</param>
/// <param name="What">What the run waits for, for the exception message.</param>
internal sealed record RunGoal(RunKind Kind, TimeSpan Span, string What)
{
    /// <summary>Gets what ends the run, or null if it ends after the longest advance.</summary>
    public Func<Task<bool>>? IsDone { get; init; }

    /// <summary>Gets whether the run also ends if no node or job changes for a long time, because the test has set no limit.</summary>
    public bool NeedsChanges { get; init; }

    /// <summary>Gets the real time that the service gets in unclear cases, or null for the default.</summary>
    public TimeSpan? Pause { get; init; }
}

/// <summary>What the test has asked for.</summary>
internal enum RunKind
{
    /// <summary>The task of a service is running. If it does not wait for anything, it is at work.</summary>
    Foreground,

    /// <summary>A service runs in the background, and may have nothing to do.</summary>
    Background,

    /// <summary>The test wants time to pass, whether there is a service or not.</summary>
    Advance,
}
