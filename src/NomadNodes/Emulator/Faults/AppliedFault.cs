using NomadNodes.Emulator.Journal;

namespace NomadNodes.Emulator.Faults;

/// <summary>A fault rule that applies to a request. It counts only when it has had its effect.</summary>
/// <param name="rule">The rule.</param>
/// <param name="delay">The delay including the random time.</param>
/// <param name="removed">Completes when the rule is removed, which ends the delay.</param>
/// <param name="time">The real time.</param>
/// <param name="count">Receives, once, whether the rule has had its effect. It is null if the request is not counted.</param>
internal sealed class AppliedFault(FaultRule rule, TimeSpan delay, Task removed, TimeProvider time, Action<bool>? count)
{
    private Action<bool>? _count = count;

    public FaultRule Rule => rule;

    public TimeSpan Delay => delay;

    public Task Removed => removed;

    public TimeProvider Time => time;

    /// <summary>Gets or sets the entry in the journal, or null if the journal is disabled.</summary>
    public JournalEntry? Entry { get; set; }

    /// <summary>Gets whether the rule has had no effect on the request.</summary>
    public bool IsWithdrawn { get; private set; }

    /// <summary>Gets or sets whether the break of a stream closes the connection in place of the response's end.</summary>
    public bool IsCutOff { get; set; }

    /// <summary>Counts the effect. Call it before the client can see the effect.</summary>
    public void Confirm() => Interlocked.Exchange(ref _count, null)?.Invoke(true);

    /// <summary>Leaves the rule to the next request, unless it has had its effect. Call it before the client has its response.</summary>
    public void Withdraw()
    {
        if (Interlocked.Exchange(ref _count, null) is { } counted)
        {
            IsWithdrawn = true;
            Entry?.Fault = null;
            counted(false);
        }
    }

    /// <summary>Waits for the delay in real time. Returns false if the client has closed the connection.</summary>
    public async Task<bool> DelayAsync(CancellationToken gone)
    {
        await WaitAsync(delay, gone);
        return !gone.IsCancellationRequested;
    }

    /// <summary>Waits for the delay of the response in real time.</summary>
    public Task DelayResponseAsync(CancellationToken gone) => WaitAsync(rule.ResponseDelay, gone);

    /// <summary>Waits for a time, or until the rule is removed or the client has closed the connection.</summary>
    public async Task WaitAsync(TimeSpan duration, CancellationToken gone)
    {
        if (duration > TimeSpan.Zero)
        {
            await removed.WaitAsync(duration, time, gone).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
