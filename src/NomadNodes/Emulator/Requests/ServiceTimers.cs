using NomadNodes.State;

namespace NomadNodes.Emulator.Requests;

/// <summary>What the test has said about the timers of its service, which the server cannot see.</summary>
internal sealed class ServiceTimers : IStatefulService
{
    /// <summary>Gets or sets whether the service has no timers in real time.</summary>
    public bool AllFollowClock { get; set; }

    /// <summary>After a reset, the next test may have another service.</summary>
    public void OnReplaced(Replacement replacement) => AllFollowClock &= replacement.Kind is not ReplacementKind.Reset;
}
