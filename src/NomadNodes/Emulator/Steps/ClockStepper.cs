using NomadNodes.Emulator.Requests;
using NomadNodes.Emulator.Warnings;
using NomadNodes.Errors;
using NomadNodes.Simulation;

namespace NomadNodes.Emulator.Steps;

/// <summary>Advances the clock by one step, after <see cref="WaitDetector"/> has found that the service waits.</summary>
internal sealed class ClockStepper(OpenRequests requests, LoopWarnings loops, ClockDriver driver)
{
    /// <summary>Advances to the next time at which something is due. Returns the time that was reached.</summary>
    /// <param name="longest">The longest advance.</param>
    /// <param name="cancellation">A token that stops the advance.</param>
    public Task<Outcome<DateTimeOffset>> AdvanceAsync(TimeSpan longest, CancellationToken cancellation)
    {
        // A step holds new requests, so it does not wait for real time.
        var by = driver.Clock.Pace.Allowed is { } allowed && allowed < longest ? allowed : longest;
        Task<Outcome<DateTimeOffset>> ToNextAsync() => driver.AdvanceAsync(by, cancellation, toNext: true);
        return requests.HoldDuringAsync(() => requests.IsPolling ? loops.IgnoreStepAsync(ToNextAsync) : ToNextAsync());
    }
}
