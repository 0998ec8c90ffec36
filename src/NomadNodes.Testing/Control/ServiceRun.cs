using System.Diagnostics;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Control;

/// <summary>Advances the cluster's clock step by step, each time when the service under test waits.</summary>
/// <param name="link">The connection to the server.</param>
/// <param name="what">What the run waits for, for the exception message.</param>
/// <param name="atMost">The longest advance.</param>
/// <param name="pause">The real time that the service gets in unclear cases, or null for the server's default.</param>
internal sealed class ServiceRun(ServerLink link, string what, TimeSpan atMost, TimeSpan? pause)
{
    private const string Path = "/_emulator/clock/step";

    private static readonly TimeSpan UsualPause = TimeSpan.FromMilliseconds(50);

    // The timers of a provider are not visible. Short steps hit near ones closely, and growing steps reach far ones soon.
    private static readonly TimeSpan FirstStride = TimeSpan.FromSeconds(1);

    private readonly Action<TimeSpan>? _advanceProvider = SharedTime.AdvanceOf(link.TimeProvider);
    private TimeSpan _stride;
    private long _requests = -1;

    /// <summary>Gets the time without requests after which the service counts as waiting, or null if it is then at work.</summary>
    public TimeSpan? Silence { get; init; }

    /// <exception cref="NomadTimeoutException">The service has not waited in time, or the longest advance is over.</exception>
    public async Task RunAsync(Func<Task<bool>> isDone, CancellationToken cancellationToken)
    {
        var clock = await link.GetAsync<NomadClock>("/_emulator/clock", cancellationToken);
        var isShared = clock.Mode == "provider" && _advanceProvider is not null;
        var (now, end, sinceAdvance) = (clock.Now, clock.Now + atMost, Stopwatch.StartNew());
        while (true)
        {
            // The condition is checked after the service has reacted, and before time goes on.
            var step = await StepAsync(TimeSpan.Zero, isShared, cancellationToken);
            if (await isDone())
            {
                return;
            }

            if (step.Waiting && step.Now >= end)
            {
                throw await TimeoutAsync($"{atMost} of the cluster's time", $"The clock is at {step.Now:O}.", cancellationToken);
            }

            if (step.Waiting)
            {
                step = isShared ? AdvanceProvider(step, end) : await StepAsync(end - step.Now, isShared, cancellationToken);
            }

            if (step.Now != now)
            {
                now = step.Now;
                sinceAdvance.Restart();
            }
            else if (sinceAdvance.Elapsed > link.Patience + (pause ?? TimeSpan.Zero))
            {
                var state = $"The clock has stayed at {now:O}. {step.Reason}";
                throw await TimeoutAsync($"{link.Patience.TotalSeconds:0.###} s", state, cancellationToken);
            }
        }
    }

    // A service that sleeps on the shared provider is silent, too.
    private Task<Step> StepAsync(TimeSpan by, bool isShared, CancellationToken cancellationToken) => link.PostAsync<Step>(
        Path,
        LinkJson.NodeOf(new { By = by, Pause = pause, Silence = isShared ? pause ?? UsualPause : Silence }),
        cancellationToken);

    private Step AdvanceProvider(Step step, DateTimeOffset end)
    {
        var limit = (step.Next < end ? step.Next.Value : end) - step.Now;
        _stride = step.Requests != _requests ? FirstStride : _stride < atMost ? 2 * _stride : _stride;
        _requests = step.Requests;
        var by = _stride < limit ? _stride : limit;
        _advanceProvider!(by);
        return step with { Now = step.Now + by };
    }

    private async Task<NomadTimeoutException> TimeoutAsync(string time, string state, CancellationToken cancellationToken) =>
        new(what, time, "", state, await TimeoutHints.FindAsync(link, cancellationToken, isAdvancing: true));

    private sealed record Step(bool Waiting, string Reason, DateTimeOffset Now, DateTimeOffset? Next, long Requests);
}
