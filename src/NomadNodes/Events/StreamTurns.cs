using System.Runtime.CompilerServices;

namespace NomadNodes.Events;

/// <summary>
/// Lets event streams write their lines in turns, on a part of the thread pool. Otherwise, thousands of streams would write at once after a
/// commit, and every other request would wait until all of them are done.
/// </summary>
internal readonly struct StreamTurns : ICriticalNotifyCompletion
{
    // After this many lines, a thread first runs other work that has waited in the meantime.
    private const int LinesAtOnce = 16;

    // All clusters of the process share this scheduler, as they share the thread pool.
    private static readonly TaskScheduler Turns = new ConcurrentExclusiveSchedulerPair(
        TaskScheduler.Default, Math.Max(1, Environment.ProcessorCount / 2), LinesAtOnce).ConcurrentScheduler;

    /// <summary>Waits for the next turn: <c>await StreamTurns.Next;</c>.</summary>
    public static StreamTurns Next => default;

    public bool IsCompleted => false;

    public StreamTurns GetAwaiter() => this;

    public void GetResult()
    {
    }

    public void OnCompleted(Action continuation) => UnsafeOnCompleted(continuation);

    public void UnsafeOnCompleted(Action continuation) =>
        Task.Factory.StartNew(continuation, CancellationToken.None, TaskCreationOptions.DenyChildAttach, Turns);
}
