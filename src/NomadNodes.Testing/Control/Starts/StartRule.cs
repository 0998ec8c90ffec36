namespace NomadNodes.Testing.Control;

/// <summary>How far a host has come with its start.</summary>
internal enum StartPhase
{
    /// <summary>The host is not starting, and none of its workers can still be preparing.</summary>
    None,

    /// <summary>The host is starting. A timer or a blocking query can be a timeout, or can belong to a service that already runs.</summary>
    Starts,

    /// <summary>The start of the host has called Nomad, and nothing else runs. So it waits for its timers and blocking queries.</summary>
    WorksInItsStart,

    /// <summary>The host has started, and its workers have yet to send a request or to set a timer.</summary>
    Prepares,
}

/// <summary>Decides whether a clock run waits for a new host, although the service shows no sign of work.</summary>
internal static class StartRule
{
    public const string Starting = "A host is still starting.";

    /// <summary>Returns why the clock must not advance, or null if it can.</summary>
    /// <param name="phase">The phase of the host.</param>
    /// <param name="isSilent">Whether the service has no timer, and neither watches nor polls.</param>
    public static string? Judge(StartPhase phase, bool isSilent) => phase switch
    {
        StartPhase.Starts => Starting,
        StartPhase.WorksInItsStart when isSilent => Starting,
        StartPhase.Prepares when isSilent => "The worker of a host has yet to send its first request, or to set its first timer.",
        _ => null,
    };
}
