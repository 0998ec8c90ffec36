using System.Text.Json.Nodes;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Control;

/// <summary>Advances the clock to its next event, which can be a timer of the service.</summary>
/// <param name="link">The connection to the server.</param>
/// <param name="advanceProvider">Advances the provider of the test if the cluster follows it; otherwise null.</param>
internal sealed class ClockSteps(ServerLink link, Action<TimeSpan>? advanceProvider)
{
    public const string AdvancePath = ClockReading.Path + "/advance";

    // The timers of the test's provider are not visible. Short steps hit near ones closely, and growing steps reach far ones soon.
    private static readonly TimeSpan FirstStride = TimeSpan.FromSeconds(1);

    private TimeSpan _stride;
    private long _requests = -1;

    /// <summary>Advances by at most a limit. If the clock has been held in the meantime, it stays.</summary>
    /// <param name="step">The last look at the service.</param>
    /// <param name="limit">The longest advance.</param>
    /// <param name="stopsAtClusterEvents">Whether the events of the cluster end the advance, or only the timers.</param>
    /// <param name="cancellationToken">A token that cancels the call.</param>
    public async Task<ServiceStep> AdvanceAsync(
        ServiceStep step, TimeSpan limit, bool stopsAtClusterEvents, CancellationToken cancellationToken)
    {
        if (advanceProvider is not null)
        {
            var by = stopsAtClusterEvents && step.Next - step.Now < limit ? step.Next!.Value - step.Now : limit;
            advanceProvider(by > TimeSpan.Zero ? by : TimeSpan.Zero);
            return step with { Now = step.Now + by };
        }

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

    /// <summary>Gets the longest advance of the test's provider while a service may sleep on it.</summary>
    public TimeSpan NextStride(ServiceStep step, TimeSpan limit)
    {
        _stride = step.Requests != _requests ? FirstStride : _stride < limit ? 2 * _stride : _stride;
        _requests = step.Requests;
        return _stride < limit ? _stride : limit;
    }
}
