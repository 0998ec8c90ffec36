using System.Text.Json.Nodes;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Control;

/// <summary>Advances the cluster's clock to its next event, which can be a timer of the service.</summary>
internal static class ClockSteps
{
    public const string AdvancePath = ClockReading.Path + "/advance";

    /// <summary>Advances by at most a limit. If the clock has been held in the meantime, it stays.</summary>
    /// <param name="link">The connection to the server.</param>
    /// <param name="step">The last look at the service.</param>
    /// <param name="limit">The longest advance.</param>
    /// <param name="stopsAtClusterEvents">Whether the events of the cluster end the advance, or only the timers.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    public static async Task<ServiceStep> AdvanceAsync(
        ServerLink link, ServiceStep step, TimeSpan limit, bool stopsAtClusterEvents, CancellationToken cancellationToken)
    {
        await link.Clock.TryAdvanceAsync(async () =>
        {
            // No timer can be set during the change.
            var by = link.Clock.Provider?.UntilNextTimer is { } timer && timer < limit ? timer : limit;
            var body = new JsonObject { ["By"] = GoDurationText.Of(by > TimeSpan.Zero ? by : TimeSpan.Zero) };
            if (stopsAtClusterEvents)
            {
                body["To"] = "next";
            }

            // An advance to the next event is short. If it were cancelled, the server could complete it after the next reading.
            var stop = stopsAtClusterEvents ? CancellationToken.None : cancellationToken;
            step = step with { Now = (await link.PostAsync<NomadClock>(AdvancePath, body, stop)).Now };
        });
        return step;
    }
}
