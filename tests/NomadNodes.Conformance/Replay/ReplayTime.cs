using Microsoft.Extensions.Time.Testing;

namespace NomadNodes.Conformance.Replay;

/// <summary>
/// The time of a replay. Some responses were recorded a few milliseconds after the step before them, before the real scheduler had acted. A
/// busy machine would miss that moment, so the time of a server in this process passes only in steps that wait.
/// </summary>
/// <param name="time">The server's source of real time.</param>
/// <param name="settle">Waits until the server has done the work that is due.</param>
internal sealed class ReplayTime(TimeProvider time, Func<CancellationToken, Task> settle)
{
    /// <summary>The longest time that passes at once, and the time between two looks at something that a step waits for.</summary>
    public static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(50);

    /// <summary>Gets the time of a server that cannot be held.</summary>
    public static ReplayTime Real { get; } = new(TimeProvider.System, _ => Task.CompletedTask);

    public DateTimeOffset Now => time.GetUtcNow();

    /// <summary>Waits for the work that needs no time to pass. On a busy machine, the next step could overtake it.</summary>
    public Task SettleAsync(CancellationToken stop) => settle(stop);

    /// <summary>Lets time pass. It also takes that long in real time, in which requests and responses can arrive.</summary>
    public async Task PassAsync(TimeSpan span, CancellationToken stop)
    {
        for (var left = span; left > TimeSpan.Zero; left -= Poll)
        {
            var step = left < Poll ? left : Poll;
            await Task.Delay(step, stop);
            await AdvanceAsync(step, stop);
        }
    }

    /// <summary>Lets time pass until a task has completed, or at most for the given time.</summary>
    public async Task PassUntilAsync(Task task, TimeSpan within, CancellationToken stop)
    {
        var end = Now + within;
        while (await Task.WhenAny(task, Task.Delay(Poll, stop)) != task && Now < end)
        {
            await AdvanceAsync(Poll, stop);
        }
    }

    private Task AdvanceAsync(TimeSpan step, CancellationToken stop)
    {
        stop.ThrowIfCancellationRequested();
        (time as FakeTimeProvider)?.Advance(step);
        return settle(stop);
    }
}
