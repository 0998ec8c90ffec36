namespace NomadNodes.Testing;

/// <summary>The failures that <see cref="NomadSweep"/> injects at a point. Their times pass on the cluster's clock.</summary>
public static class SweepFailures
{
    /// <summary>The request gets status 500, and has no effect.</summary>
    public const string Error = "error";

    /// <summary>All requests of this shape get status 500 for a minute.</summary>
    public const string Errors = "errors";

    /// <summary>The write takes effect, and the connection closes without a response.</summary>
    public const string Lost = "lost";

    /// <summary>The request takes effect, and its response comes 45 s later.</summary>
    public const string Slow = "slow";

    /// <summary>An election begins.</summary>
    public const string Election = "election";

    /// <summary>The cluster has no quorum for a minute.</summary>
    public const string NoQuorum = "no-quorum";

    /// <summary>Stale reads and event streams stand still for a minute.</summary>
    public const string Lag = "lag";

    /// <summary>The service is cancelled before its write takes effect, and is started again 20 s later.</summary>
    public const string CrashBefore = "crash-before";

    /// <summary>The service is cancelled after its write has taken effect, and is started again 20 s later.</summary>
    public const string CrashAfter = "crash-after";

    /// <summary>An event stream sends one line of new events and half of the next, and its connection closes.</summary>
    public const string Cut = "cut";

    /// <summary>An event stream ends in an orderly way after its first line of new events.</summary>
    public const string Closed = "closed";

    /// <summary>
    /// An event stream sends no events for a minute from its first new line on, and then closes. No later stream has any event up to then,
    /// so the test must compare only state.
    /// </summary>
    public const string Gap = "gap";

    /// <summary>Stands for all failures except <see cref="Cut"/>, <see cref="Closed"/> and <see cref="Gap"/>.</summary>
    public const string Default = "default";

    internal static IReadOnlyList<string> Usual { get; } = [Error, Errors, Lost, Slow, Election, NoQuorum, Lag, CrashBefore, CrashAfter];

    internal static IReadOnlyList<string> Names { get; } = [.. Usual, Cut, Closed, Gap, Default];

    /// <summary>Replaces <see cref="Default"/>, which has no crashes for the server.</summary>
    internal static IEnumerable<string> Expand(IEnumerable<string> names) => names.SelectMany(name => name == Default ? Usual : [name]);
}
