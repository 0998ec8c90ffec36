using System.Text.Json;
using NomadNodes.Testing.Records;

namespace NomadNodes.Testing.Control;

/// <summary>
/// Limits the wait for a response. An advance of a large cluster can take minutes, so the limit applies only to the time in which the
/// server shows no progress.
/// </summary>
/// <param name="http">The client of the fixture.</param>
/// <param name="patience">The value of <see cref="NomadServerOptions.Patience"/>.</param>
/// <param name="time">The source of real time.</param>
internal sealed class ServerProgress(HttpClient http, TimeSpan patience, TimeProvider time)
{
    // A large import shows no progress until it ends. It needs several intervals on a busy machine, also with a short patience.
    private const int MaxIdleIntervals = 4;
    private static readonly TimeSpan ShortestInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LongestInterval = TimeSpan.FromDays(1);

    private readonly TimeSpan _interval = TimeSpan.FromTicks(Math.Clamp(patience.Ticks, ShortestInterval.Ticks, LongestInterval.Ticks));

    /// <summary>Waits until a call has ended.</summary>
    /// <param name="call">The task of the call.</param>
    /// <param name="kind">What counts as progress.</param>
    /// <param name="name">The method and the path of the call.</param>
    /// <exception cref="NomadTimeoutException">The server has made no progress.</exception>
    public async Task WaitAsync(Task call, CallKind kind, string name)
    {
        using var ended = new CancellationTokenSource();
        ServerStatus? last = null;
        Task<ServerStatus?>? reading = null;
        try
        {
            for (var idleIntervals = 1; ; idleIntervals++)
            {
                await call.WaitAsync(_interval, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (call.IsCompleted)
                {
                    return;
                }

                if (reading is { IsCompleted: true } && await reading is { } status)
                {
                    if (HasProgressed(kind, last, status))
                    {
                        idleIntervals = 0;
                    }

                    last = status;
                }

                if (idleIntervals >= MaxIdleIntervals)
                {
                    throw NoProgress(name);
                }

                if (reading is null or { IsCompleted: true })
                {
                    reading = ReadStatusAsync(ended.Token);
                }
            }
        }
        finally
        {
            await ended.CancelAsync();
        }
    }

    private static bool HasProgressed(CallKind kind, ServerStatus? last, ServerStatus status)
    {
        if (kind is CallKind.Wait)
        {
            return true;
        }

        return last is not null && (status.Index != last.Index || (kind is CallKind.Advance && status.Clock.Now != last.Clock.Now));
    }

    private NomadTimeoutException NoProgress(string name) => new(
        $"{name} got no response, and the server at {http.BaseAddress} has made no progress for {MaxIdleIntervals * _interval}. "
            + "GET /_emulator/health and the server's log can show why. If the call needs more time, raise Patience.",
        lastSeen: null,
        explanation: null);

    private async Task<ServerStatus?> ReadStatusAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await http.GetFromJsonAsync<ServerStatus>("/_emulator", LinkJson.Options, cancellationToken);
        }
        catch (Exception error)
            when (error is HttpRequestException or OperationCanceledException or ObjectDisposedException or JsonException)
        {
            // The status could not be read, which counts as no progress.
            return null;
        }
    }
}

/// <summary>The kinds of calls, by what shows that the server still works on them.</summary>
internal enum CallKind
{
    /// <summary>The index changes.</summary>
    Plain,

    /// <summary>The index or the cluster's time changes.</summary>
    Advance,

    /// <summary>The call has a time limit, so it is enough that the server responds to other calls.</summary>
    Wait,
}
