namespace NomadNodes.Testing.Control;

/// <summary>The goal of a method that lets time pass.</summary>
/// <param name="Kind">The kind of method that the test has called.</param>
/// <param name="Span">The longest advance.</param>
/// <param name="What">The name of the goal in exception messages.</param>
internal sealed record RunGoal(RunKind Kind, TimeSpan Span, string What)
{
    /// <summary>Gets what ends the run, or null if it ends after the longest advance.</summary>
    public Func<Task<bool>>? IsDone { get; init; }

    /// <summary>Gets whether the run also ends if no node or job changes for a long time, because the test has set no limit.</summary>
    public bool NeedsChanges { get; init; }

    /// <summary>Gets what can end a run before its longest advance, which is no timeout then, or null.</summary>
    public Func<bool>? EndsEarly { get; init; }

    /// <summary>Gets the work of the service, or null if the test has passed none.</summary>
    public Task? Service { get; init; }

    /// <summary>Gets the host of the service, or null if the test has passed none.</summary>
    public ServiceHost? Host { get; init; }

    /// <summary>Gets the real time that the service gets in unclear cases, or null for the default.</summary>
    public TimeSpan? Pause { get; init; }
}

/// <summary>The kind of method that the test has called.</summary>
internal enum RunKind
{
    /// <summary>The task of a service is running. If it does not wait for anything, it is at work.</summary>
    Foreground,

    /// <summary>A service runs in the background, and may have nothing to do.</summary>
    Background,

    /// <summary>Time must pass, whether there is a service or not.</summary>
    Advance,
}
