namespace NomadNodes.Testing;

/// <summary>
/// The exception that is thrown when a condition is not met in time. The message contains the last state and the server's explanation:
/// failed and open requests, the jobs and drains that wait, and the warnings.
/// </summary>
public sealed class NomadTimeoutException : TimeoutException
{
    internal NomadTimeoutException(string message, string? lastSeen, string? explanation)
        : base(explanation is null ? message : $"{message}{Environment.NewLine}{explanation}") => LastSeen = lastSeen;

    /// <summary>Gets the last response of the server, or null if there was none.</summary>
    public string? LastSeen { get; }
}
