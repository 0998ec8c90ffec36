namespace NomadNodes.Testing;

/// <summary>
/// The exception that is thrown when a condition is not met in time. The message contains the last state and the probable reason.
/// </summary>
public sealed class NomadTimeoutException : TimeoutException
{
    internal NomadTimeoutException(string what, string time, string? lastSeen, string? state, string? hint)
        : base(
            $"Waited {time} for {what}. "
                + $"{(lastSeen is null ? "The server did not respond." : state)}{(hint is null ? "" : $"{Environment.NewLine}{hint}")}") =>
        LastSeen = lastSeen;

    internal NomadTimeoutException(string what, TimeSpan timeout, string? lastSeen, string? state, string? hint)
        : this(what, $"{timeout.TotalSeconds:0.###} s", lastSeen, state, hint)
    {
    }

    /// <summary>Gets the last response of the server, or null if there was none.</summary>
    public string? LastSeen { get; }
}
