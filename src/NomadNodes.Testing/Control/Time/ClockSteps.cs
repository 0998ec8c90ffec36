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
        var clock = link.Clock;
        await clock.ChangeAsync(async () =>
        {
            if (clock.Provider is { } provider)
            {
                await AnnounceAndAdvanceAsync(provider);
            }
            else if (clock.Holds.Places is [])
            {
                await SendAsync(limit);
            }
        });
        return step;

        async Task AnnounceAndAdvanceAsync(ClusterTimeProvider provider)
        {
            // The condition of the run may have caused an earlier event since the last look.
            await provider.RenewAsync();
            if (clock.Holds.UnlessHeld(() => provider.AnnounceAdvance(limit, stopsAtClusterEvents)) is not var (from, to))
            {
                return;
            }

            await SendAsync(to - from);
            // An event that is even newer has ended the advance early, but the service may already have read the announced time.
            while (step.Now >= from && step.Now < to)
            {
                await SendAsync(to - step.Now);
            }
        }

        async Task SendAsync(TimeSpan by)
        {
            var body = new JsonObject { ["By"] = GoDurationText.Of(by) };
            if (stopsAtClusterEvents)
            {
                body["To"] = "next";
            }

            // An advance to the next event is short. If it were cancelled, the server could complete it after the next reading.
            var stop = stopsAtClusterEvents ? CancellationToken.None : cancellationToken;
            step = step with { Now = (await link.PostAsync<NomadClock>(AdvancePath, body, stop)).Now };
        }
    }
}
